package dev.weir.engine.write.apply;

import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.commit.TombstoneHistory;
import dev.weir.engine.write.file.RowLocator;
import dev.weir.engine.write.file.StoredRows;
import dev.weir.sql.SqlText;
import dev.weir.storage.iceberg.StreamOptions;
import dev.weir.storage.iceberg.StreamStateFiles;
import dev.weir.storage.iceberg.StreamStateFiles.Entry;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/**
 * The keys that were deleted from a table with a version column, each with the version of its
 * delete. A tombstone shadows the upserts of its key that have a lower version. If the delete had a
 * row filter, it shadows only the upserts that pass that filter. Not thread-safe.
 */
final class Tombstones {
  private static final NestedField VERSION =
      NestedField.optional(StateFileSet.FIRST_FIELD_ID, "weir_version", Types.LongType.get());
  private static final NestedField FILTER =
      NestedField.optional(
          StateFileSet.FIRST_FIELD_ID + 1, "weir_row_filter", Types.StringType.get());
  private static final NestedField SEQUENCE =
      NestedField.optional(
          StateFileSet.FIRST_FIELD_ID + 2, "weir_snapshot_sequence", Types.LongType.get());

  private final ApplyScope scope;
  private final String columns;
  private final StateFileSet files;

  /** Opens the tombstones, without those that refer to another key or version column. */
  Tombstones(ApplyScope scope, StreamStateFiles state) {
    this.scope = scope;
    List<NestedField> fields = new ArrayList<>();
    for (NestedField key : scope.keyFields()) {
      fields.add(
          NestedField.optional(key.fieldId(), RowLocator.keyName(fields.size()), key.type()));
    }
    fields.addAll(List.of(VERSION, FILTER, SEQUENCE));
    this.columns = scope.version() == null ? "" : describe(scope);
    this.files =
        new StateFileSet(
            fields,
            VERSION,
            scope.keyNames(),
            columns.equals(state.tombstoneColumns()) ? state.tombstones() : List.of(),
            scope.nowMillis());
  }

  /** Describes the key and version columns in a form that renames and widening do not change. */
  private static String describe(ApplyScope scope) {
    return Stream.concat(scope.keyFields().stream(), Stream.of(scope.version()))
        .map(
            column -> {
              Type.TypeID type = column.type().typeId();
              return column.fieldId()
                  + ":"
                  + (type == Type.TypeID.INTEGER ? Type.TypeID.LONG : type);
            })
        .collect(Collectors.joining(","));
  }

  /** Returns the value of {@link StreamStateFiles#tombstoneColumns}. */
  String columns() {
    return files.entries().isEmpty() ? "" : columns;
  }

  StateFileSet files() {
    return files;
  }

  void clear() {
    files.removeIf(file -> true);
  }

  /**
   * Removes the shadowed upserts from the {@link ChangeTable}. Reads no file unless an upsert is
   * older than one of its tombstones.
   */
  void removeShadowed(ChangeSummary summary, SessionOpener sessions)
      throws SQLException, IOException, InterruptedException {
    List<Entry> newer =
        files.entries().stream().filter(file -> file.highest() > summary.lowestVersion()).toList();
    if (newer.isEmpty() || findShadowed(newer, summary) == 0) {
      return;
    }
    String remove =
        "DELETE FROM %s WHERE weir_seq IN (SELECT weir_seq FROM weir_shadowed WHERE weir_row_filter %s)";
    scope.execute(remove.formatted(ChangeTable.NAME, "IS NULL"));
    for (String json : listFilters()) {
      Optional<RowFilter> filter = RowFilter.fromJson(json);
      if (filter.isPresent() && filter.get().isUsable(scope, sessions)) {
        scope.execute(
            "%s AND weir_seq IN (%s)"
                .formatted(
                    remove.formatted(ChangeTable.NAME, "= " + SqlText.string(json)),
                    filter.get().passingChanges(scope.layout())));
      }
    }
  }

  private long findShadowed(List<Entry> newer, ChangeSummary summary)
      throws SQLException, IOException, InterruptedException {
    long highest = newer.stream().mapToLong(Entry::highest).max().orElseThrow();
    try (StoredRows stored = files.open(scope.write(), newer)) {
      // The mark join keeps DuckDB from building its hash table from the tombstones; see RowMatch.
      return scope.createTable(
          "weir_shadowed",
          """
          WITH weir_late AS (
            SELECT %1$s, weir_seq, weir_version FROM %2$s
            WHERE weir_reason IS NULL AND %3$s AND weir_version < %4$s)
          SELECT weir_seq, weir_row_filter FROM weir_late JOIN (
            %5$s AND weir_version > %6$s AND (hash(%7$s) IN (SELECT hash(%7$s) FROM weir_late)) IS TRUE
          ) AS weir_tombstones USING (%7$s)
          WHERE weir_late.weir_version < weir_tombstones.weir_version"""
              .formatted(
                  scope.asKeys(),
                  ChangeTable.NAME,
                  ChangeTable.IS_UPSERT,
                  highest,
                  files.unexpired(stored)
                      + " AND "
                      + TombstoneHistory.counts(
                          scope.write().table().properties(), SEQUENCE.name()),
                  summary.lowestVersion(),
                  scope.keyNames()));
    }
  }

  private List<String> listFilters() throws SQLException, InterruptedException {
    return scope.query(
        "SELECT DISTINCT weir_row_filter FROM weir_shadowed WHERE weir_row_filter IS NOT NULL",
        rows -> {
          List<String> filters = new ArrayList<>();
          while (rows.next()) {
            filters.add(rows.getString(1));
          }
          return filters;
        });
  }

  /**
   * @param query see {@link NetChanges#tombstones}
   */
  void add(String query) throws SQLException, IOException, InterruptedException {
    long sequence =
        ((HasTableOperations) scope.write().table()).operations().current().lastSequenceNumber()
            + 1;
    files.add(
        scope,
        "SELECT *, %s::BIGINT AS %s FROM (%s)".formatted(sequence, SEQUENCE.name(), query),
        StreamOptions.tombstoneRetention(scope.write().table().properties()).toMillis());
  }
}
