package dev.weir.engine.write.dml;

import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.execution.scan.FileRows;
import dev.weir.engine.write.file.DataFileWriter;
import dev.weir.engine.write.file.KeyCheck;
import dev.weir.engine.write.file.KeyRange;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.RowLocator;
import dev.weir.engine.write.file.RowMatch;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.file.WrittenFile;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** The result of a {@link RowChanges} query, in temporary files. Immutable. */
final class StagedChanges {
  private static final String ACTION = "weir_action";

  /** The condition that a row of the query is inserted. */
  static final String IS_INSERT = ACTION + " = " + RowChanges.INSERT;

  private final TableLayout layout;
  private final List<WrittenFile> files;
  private final @Nullable Path inOrder;
  private final List<Types.NestedField> identity;

  /**
   * @param staged the layout of the files; see {@link #layoutOf}
   * @param files at least one file
   * @param inOrder the same rows in the order of the query; null unless they are returned
   */
  StagedChanges(
      TableLayout layout, TableLayout staged, List<WrittenFile> files, @Nullable Path inOrder) {
    this.inOrder = inOrder;
    this.layout = layout;
    this.files = files;
    this.identity = staged.schema().columns().subList(1, 1 + layout.identityColumns().size());
  }

  /** Returns the layout of the temporary files, whose columns are those of the query. */
  static TableLayout layoutOf(TableLayout layout, boolean withRows) {
    List<Types.NestedField> fields = new ArrayList<>();
    AtomicInteger id = new AtomicInteger(layout.schema().highestFieldId());
    fields.add(Types.NestedField.optional(id.incrementAndGet(), ACTION, Types.IntegerType.get()));
    List<String> identity = layout.identityColumns();
    for (int i = 0; i < identity.size(); i++) {
      Type type =
          TypeUtil.assignFreshIds(layout.column(identity.get(i)).type(), id::incrementAndGet);
      fields.add(Types.NestedField.optional(id.incrementAndGet(), RowLocator.keyName(i), type));
    }
    if (withRows) {
      fields.addAll(layout.schema().columns());
    }
    // Sorting by the old key makes duplicates adjacent.
    List<String> order =
        IntStream.range(0, layout.keyColumns().size())
            .mapToObj(RowLocator::keyName)
            .map(SqlText::name)
            .toList();
    return new TableLayout(
        new Schema(fields),
        PartitionSpec.unpartitioned(),
        List.of(),
        order,
        Long.MAX_VALUE / 2,
        layout.rowGroupRows(),
        layout.pageVersion(),
        ColumnDefaults.NONE,
        layout.types());
  }

  /** Returns the number of inserted, updated and deleted rows. */
  long rows() {
    return TableWriter.rowsOf(files);
  }

  /** Returns SQL for a relation with the identities of the updated and deleted rows. */
  String oldRows() {
    return where(ACTION + " <> " + RowChanges.INSERT);
  }

  long countOldRows(WriteScope scope) throws InterruptedException {
    return scope.sql(
        connection ->
            scope
                .run()
                .query(
                    connection,
                    "SELECT count(*) FROM " + oldRows(),
                    rows -> rows.next() ? rows.getLong(1) : 0));
  }

  /** Returns an old primary key that occurs twice, if any. */
  Optional<DuplicateKey> findRepeatedKey(WriteScope scope) throws InterruptedException {
    if (layout.keyColumns().isEmpty() || rows() == 1) {
      return Optional.empty();
    }
    List<String> names = identity.stream().map(Types.NestedField::name).toList();
    return scope
        .sql(connection -> KeyCheck.duplicateWithin(scope.run(), connection, files, names))
        .map(key -> new DuplicateKey(layout.keyColumns(), key.values()));
  }

  /** Returns a predicate over the table's columns that matches the updated and deleted rows. */
  Expression oldRange() {
    List<Types.NestedField> bounded = new ArrayList<>();
    for (int i = 0; i < identity.size(); i++) {
      Types.NestedField column = identity.get(i);
      if (!layout.keyColumns().isEmpty() || hasBounds(column)) {
        bounded.add(
            Types.NestedField.optional(
                column.fieldId(), layout.identityColumns().get(i), column.type()));
      }
    }
    return KeyRange.of(files, bounded);
  }

  /** Returns whether the column's minimum and maximum cover all its values. */
  private boolean hasBounds(Types.NestedField column) {
    return column.type().isPrimitiveType()
        && files.stream()
            .map(file -> file.fields().get(column.fieldId()))
            .allMatch(found -> found != null && found.nulls() == 0 && found.nans() == 0);
  }

  /**
   * Writes the inserted and updated rows as sorted, unpartitioned data files.
   *
   * @param changed the data files that contain the updated rows
   */
  List<WrittenFile> writeNewRows(WriteScope scope, List<LiveFile> changed)
      throws InterruptedException {
    TableLayout output = layout.withRowLineage(scope.table());
    if (output == layout || changed.isEmpty()) {
      String rows = "SELECT * FROM " + where(ACTION + " <> " + RowChanges.DELETE);
      return scope.sql(connection -> write(scope, connection, rows, layout));
    }
    RowMatch match = new RowMatch(scope, layout, layout.identityColumns(), oldRows());
    List<Types.NestedField> columns =
        new ArrayList<>(layout.identityColumns().stream().map(layout::column).toList());
    columns.add(MetadataColumns.ROW_ID);
    return scope.read(
        changed,
        columns,
        (connection, rows) ->
            write(scope, connection, withRowIds(match, match.rows(connection, rows)), output));
  }

  /**
   * Returns a query for the new rows with Iceberg's row lineage: an updated row keeps its ID, and
   * all other values are NULL, so that they are inherited from the commit. Identical rows of a
   * table without a key are paired in the order in which {@link RowMatch#copies} selects them.
   */
  private String withRowIds(RowMatch match, String stored) {
    List<String> columns = layout.identityColumns();
    String old =
        "SELECT *, row_number() OVER (PARTITION BY %s ORDER BY %s, %s) AS weir_copy FROM %s"
            .formatted(SqlText.names(columns), FileRows.FILE, FileRows.POSITION, stored);
    String changes =
        "SELECT *, row_number() OVER (PARTITION BY %s = %d, %s) AS weir_copy FROM %s"
            .formatted(
                ACTION,
                RowChanges.INSERT,
                RowLocator.keyNames(columns.size()),
                StoredFiles.writtenRelation(paths()));
    return "SELECT k.*, CASE WHEN k.%s = %d THEN f.%s END AS %s, NULL::BIGINT AS %s FROM (%s) AS k LEFT JOIN (%s) AS f ON %s AND f.weir_copy = k.weir_copy WHERE k.%s <> %d"
        .formatted(
            ACTION,
            RowChanges.UPDATE,
            MetadataColumns.ROW_ID.name(),
            MetadataColumns.ROW_ID.name(),
            MetadataColumns.LAST_UPDATED_SEQUENCE_NUMBER.name(),
            changes,
            old,
            match.condition(),
            ACTION,
            RowChanges.DELETE);
  }

  private static List<WrittenFile> write(
      WriteScope scope, DuckDBConnection connection, String rows, TableLayout output)
      throws SQLException, InterruptedException {
    return DataFileWriter.write(
        scope.run(), connection, rows, output, scope.work().newPath("files"));
  }

  /**
   * Stages the new values of the inserted and updated rows, followed by the deleted rows.
   *
   * @param changed the data files that contain the deleted rows
   */
  Path stageAffectedRows(WriteScope scope, boolean withRows, List<LiveFile> changed)
      throws InterruptedException {
    List<Types.NestedField> columns = layout.schema().columns();
    List<String> names = columns.stream().map(Types.NestedField::name).toList();
    String written =
        withRows
            ? "SELECT %s FROM %s WHERE %s <> %s UNION ALL "
                .formatted(
                    SqlText.names(names),
                    StoredFiles.writtenRelation(List.of(inOrder)),
                    ACTION,
                    RowChanges.DELETE)
            : "";
    String deleted = where(ACTION + " = " + RowChanges.DELETE);
    if (layout.keyColumns().isEmpty()) {
      String rows =
          "SELECT * FROM (SELECT %s FROM %s) AS weir_deleted(%s)"
              .formatted(RowLocator.keyNames(names.size()), deleted, SqlText.names(names));
      return scope.sql(connection -> scope.stage(connection, written + rows));
    }
    if (changed.isEmpty()) {
      return inOrder;
    }
    RowMatch match = new RowMatch(scope, layout, layout.keyColumns(), deleted);
    return scope.read(
        changed,
        columns,
        (connection, rows) ->
            scope.stage(
                connection,
                written
                    + "SELECT "
                    + SqlText.names(names)
                    + " FROM "
                    + match.rows(connection, rows)));
  }

  private String where(String condition) {
    return "(SELECT * FROM " + StoredFiles.writtenRelation(paths()) + " WHERE " + condition + ")";
  }

  private List<Path> paths() {
    return files.stream().map(WrittenFile::path).toList();
  }
}
