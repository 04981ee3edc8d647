package dev.weir.engine.write.file;

import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.table.RowConflictException;
import dev.weir.engine.write.table.TableLayout;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * The rows that an uncommitted write removes and adds, as of one version of the table. Immutable.
 *
 * @param range matches every removed row, and every row with one of the new keys
 * @param version the table's files within the range
 * @param removed live rows of {@code version}
 * @param newKeys a relation with the primary keys of the added rows, named by {@link
 *     RowLocator#keyName}; null if the write introduces no key
 * @param onNewKey what happens if a concurrent commit adds one of those keys
 */
public record PendingRows(
    TableLayout layout,
    Expression range,
    TableVersion version,
    RowPositions removed,
    @Nullable String newKeys,
    OnNewKey onNewKey) {
  /** The ways to handle a row that another writer committed with a key that this write adds. */
  public enum OnNewKey {
    /** Fail with PRIMARY_KEY_DUPLICATE. */
    FAIL,
    /** Report a conflict, so that the statement runs again. */
    CONFLICT,
    /** Replace the other writer's row, as for every row with one of the keys. */
    REPLACE
  }

  /** Checks that the new keys do not occur in the remaining rows of {@link #version}. */
  public void requireNewKeysAbsent(WriteScope scope) throws InterruptedException {
    Optional<DuplicateKey> found = findCollision(scope, version.all(), removed);
    if (found.isPresent()) {
      throw KeyCheck.duplicate(found.get(), true);
    }
  }

  /**
   * Returns the same change as of the table's current snapshot.
   *
   * @throws RowConflictException if a concurrent commit changed one of the rows, or changed the
   *     schema in a way that the written files do not satisfy
   */
  PendingRows rebase(WriteScope scope) throws InterruptedException {
    Table table = scope.table();
    requireCompatible(table.schema());
    if (version.isOf(table.currentSnapshot())) {
      return this;
    }
    TableVersion now = scope.version(table.currentSnapshot(), range);
    List<LiveFile> changed = now.changedSince(version);
    RowLocator locator = new RowLocator(scope, layout);
    if (onNewKey == OnNewKey.REPLACE) {
      RowPositions kept =
          removed.filter(location -> version.require(location).hasSameRows(now.find(location)));
      return at(now, kept.plus(locator.find(changed, Objects.requireNonNull(newKeys))));
    }
    RowPositions rows = follow(locator, now);
    Optional<DuplicateKey> found = findCollision(scope, changed, rows);
    if (found.isPresent()) {
      throw onNewKey == OnNewKey.FAIL
          ? KeyCheck.duplicate(found.get(), true)
          : new RowConflictException("added a row with the same key");
    }
    return at(now, rows);
  }

  /** Returns where the removed rows are now. A compaction or a rewrite may have moved them. */
  private RowPositions follow(RowLocator locator, TableVersion now) throws InterruptedException {
    RowPositions inPlace = removed.filter(location -> now.find(location) != null);
    for (String location : inPlace.files().keySet()) {
      LiveFile file = now.require(location);
      if (!file.hasSameRows(version.find(location)) && locator.isAnyDeleted(inPlace, file)) {
        throw new RowConflictException("changed the same row");
      }
    }
    RowPositions moved = removed.filter(location -> now.find(location) == null);
    if (moved.isEmpty()) {
      return inPlace;
    }
    RowPositions found = locator.findUnchanged(moved, version, now.addedSince(version));
    if (found.rows() != moved.rows()) {
      throw new RowConflictException("changed the same row");
    }
    return inPlace.plus(found);
  }

  private Optional<DuplicateKey> findCollision(
      WriteScope scope, List<LiveFile> files, RowPositions ignored) throws InterruptedException {
    return newKeys == null
        ? Optional.empty()
        : new RowLocator(scope, layout).findCollision(files, newKeys, ignored);
  }

  /** Only rows that were computed without reading the table survive a schema change. */
  private void requireCompatible(Schema now) {
    Schema written = layout.schema();
    if (now.sameSchema(written)) {
      return;
    }
    boolean blind = onNewKey == OnNewKey.REPLACE || removed.isEmpty();
    // A new column may have taken over the values of a dropped column, but not those of these rows.
    boolean replaced = hasOtherColumns(written, now) && hasOtherColumns(now, written);
    if (!blind
        || replaced
        || !now.identifierFieldIds().equals(written.identifierFieldIds())
        || !now.identifierFieldNames().equals(written.identifierFieldNames())
        || !now.columns().stream()
            .allMatch(column -> accepts(column, written.findField(column.fieldId())))) {
      throw new RowConflictException("changed the table's columns");
    }
  }

  private static boolean hasOtherColumns(Schema schema, Schema other) {
    return schema.columns().stream().anyMatch(column -> other.findField(column.fieldId()) == null);
  }

  /** Checks only the type; {@code ConstraintGuard} checks NOT NULL and defaults. */
  private static boolean accepts(Types.NestedField column, Types.@Nullable NestedField written) {
    return written == null
        || column.type().equals(written.type())
        || (column.type().isPrimitiveType()
            && TypeUtil.isPromotionAllowed(written.type(), column.type().asPrimitiveType()));
  }

  private PendingRows at(TableVersion now, RowPositions rows) {
    return new PendingRows(layout, range, now, rows, newKeys, onNewKey);
  }
}
