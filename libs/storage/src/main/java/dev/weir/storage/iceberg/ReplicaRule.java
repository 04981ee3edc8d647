package dev.weir.storage.iceberg;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.exceptions.BadRequestException;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Refuses the rows and columns of other engines in a replica, a table that a Stream keeps equal to
 * its source. It prevents mistakes and is no access control: a client can remove {@link #STREAM},
 * after which the Stream copies the table again. Stateless.
 */
public final class ReplicaRule {
  /** The table property with the name of the Stream. Only a replica has it. */
  public static final String STREAM = "weir.replica.stream";

  /** A table property that each commit of the Stream sets to a new value. */
  public static final String COMMIT = "weir.replica.commit";

  /** The table property with the epoch that set {@link #STREAM}. It outlasts a user's removal. */
  public static final String EPOCH = "weir.replica.epoch";

  /** The table property with the last epoch in which row retention deleted rows. */
  public static final String EXPIRED = "weir.replica.expired";

  private ReplicaRule() {}

  /** Returns the Stream that replicates a table with these properties. */
  public static Optional<String> findStream(Map<String, String> properties) {
    return Optional.ofNullable(properties.get(STREAM));
  }

  /** Returns whether a commit is marked as the Stream's own. */
  public static boolean isByStream(TableMetadata base, TableMetadata next) {
    String commit = next.properties().get(COMMIT);
    return commit != null && !commit.equals(base.properties().get(COMMIT));
  }

  /**
   * Returns whether a commit leaves the current snapshot alone or only adds snapshots with the same
   * rows.
   */
  public static boolean keepsRows(TableMetadata base, TableMetadata next) {
    Long before = base.currentSnapshot() == null ? null : base.currentSnapshot().snapshotId();
    Long id = next.currentSnapshot() == null ? null : next.currentSnapshot().snapshotId();
    // Any Iceberg client can write parent IDs, so they may form a cycle.
    for (int remaining = next.snapshots().size(); !Objects.equals(id, before); remaining--) {
      Snapshot added = id == null || base.snapshot(id) != null ? null : next.snapshot(id);
      if (remaining == 0 || added == null || !keepsRows(added)) {
        return false;
      }
      id = added.parentId();
    }
    return true;
  }

  /** CREATE TAG appends no files, to record the current columns. */
  private static boolean keepsRows(Snapshot snapshot) {
    return DataOperations.REPLACE.equals(snapshot.operation())
        || (DataOperations.APPEND.equals(snapshot.operation())
            && snapshot.summary().containsKey(SnapshotSummary.TOTAL_DATA_FILES_PROP)
            && snapshot.summary().getOrDefault(SnapshotSummary.ADDED_FILES_PROP, "0").equals("0"));
  }

  /** Compares everything but comments, which a replica accepts and which also need a new schema. */
  private static boolean keepsColumns(Schema base, Schema next) {
    return base.identifierFieldIds().equals(next.identifierFieldIds())
        && keepsType(base.asStruct(), next.asStruct());
  }

  private static boolean keepsType(Type base, Type next) {
    if (!base.isNestedType() || base.typeId() != next.typeId()) {
      return base.equals(next);
    }
    List<NestedField> before = base.asNestedType().fields();
    List<NestedField> after = next.asNestedType().fields();
    return before.size() == after.size()
        && IntStream.range(0, before.size()).allMatch(i -> keepsField(before.get(i), after.get(i)));
  }

  private static boolean keepsField(NestedField base, NestedField next) {
    return keepsType(base.type(), next.type())
        && base.equals(NestedField.from(next).ofType(base.type()).withDoc(base.doc()).build());
  }

  /**
   * Checks a commit.
   *
   * @throws BadRequestException if another writer than the Stream changes the rows or columns of a
   *     replica
   */
  public static void validate(TableMetadata base, TableMetadata next) {
    Optional<String> stream = findStream(base.properties());
    if (stream.isPresent()
        && !isByStream(base, next)
        && !(keepsRows(base, next) && keepsColumns(base.schema(), next.schema()))) {
      throw new BadRequestException(
          "The table is a replica, whose rows and columns come only from the stream %s: change the source, or remove the table from the stream",
          stream.get());
    }
  }
}
