package dev.weir.engine.write;

import dev.weir.engine.execution.duckdb.FileRows;
import dev.weir.engine.execution.duckdb.FileRows.Source;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.DeleteFileSet;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Copy-on-write for rows with given keys: rewrites the data files that contain them, deleting or
 * replacing those rows. Files whose bounds exclude the keys are not read, and files without a
 * matching row are not rewritten. Thread-safe.
 */
final class KeyedRewrite {
  private final StoredFiles stored;

  KeyedRewrite(StoredFiles stored) {
    this.stored = stored;
  }

  /**
   * The keys of the rows to remove.
   *
   * @param relation SQL for a relation with one row per key, in columns weir_key_0, weir_key_1 and
   *     so on
   * @param range a predicate that matches every row with one of these keys
   * @param replacement a relation with those key columns and the table's columns, holding the
   *     replacement rows; null to only delete
   */
  record Keys(String relation, Expression range, @Nullable String replacement) {}

  /**
   * The files to remove from and add to the table.
   *
   * @param removed the replaced data files
   * @param deletes the delete files that apply only to the replaced data files
   * @param rows the number of rows that matched a key
   */
  record Outcome(
      List<DataFile> removed, DeleteFileSet deletes, List<WrittenFile> written, long rows) {
    static final Outcome EMPTY = new Outcome(List.of(), DeleteFileSet.create(), List.of(), 0);
  }

  static String keyName(int index) {
    return "weir_key_" + index;
  }

  /** Returns a select list that renames the key columns as {@link Keys} expects. */
  static String renamedKeys(List<String> key) {
    return IntStream.range(0, key.size())
        .mapToObj(i -> SqlText.name(key.get(i)) + " AS " + keyName(i))
        .collect(Collectors.joining(", "));
  }

  Outcome rewrite(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      Table table,
      long snapshotId,
      TableLayout layout,
      Keys keys,
      StagedWork work)
      throws SQLException, IOException, InterruptedException {
    Map<String, FileScanTask> files = new HashMap<>();
    List<FileScanTask> planned = StoredFiles.plan(table, snapshotId, keys.range());
    if (planned.isEmpty()) {
      return Outcome.EMPTY;
    }
    List<Source> sources = stored.fetch(table, planned, work);
    for (int i = 0; i < planned.size(); i++) {
      files.put(sources.get(i).paths().getFirst(), planned.get(i));
    }
    Map<String, Long> hits = countMatches(run, connection, table, sources, layout, keys);
    List<FileScanTask> removed = new ArrayList<>();
    List<WrittenFile> written = new ArrayList<>();
    TableLayout output = layout.withRowLineage(table);
    long rows = 0;
    for (Source source : sources) {
      String path = source.paths().getFirst();
      Long hit = hits.get(path);
      if (hit != null) {
        removed.add(Objects.requireNonNull(files.get(path)));
        rows += hit;
        if (keys.replacement() != null || hit < source.file().recordCount()) {
          String query = query(table, source, layout, output, keys);
          List<WrittenFile> rewritten =
              DataFileWriter.write(run, connection, query, output, work.newPath("rewritten"));
          written.addAll(
              PartitionSplitter.split(
                  run, connection, rewritten, output, work.newPath("partitions")));
        }
      }
    }
    return new Outcome(
        removed.stream().map(FileScanTask::file).toList(),
        StoredFiles.obsoleteDeletes(table, table.snapshot(snapshotId), removed),
        written,
        rows);
  }

  /** Counts the matching rows in each file, by path. Files without a match are omitted. */
  private static Map<String, Long> countMatches(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      Table table,
      List<Source> files,
      TableLayout layout,
      Keys keys)
      throws SQLException, InterruptedException {
    String query =
        "SELECT "
            + FileRows.FILE
            + ", count(*) FROM "
            + StoredFiles.relation(table, files, keyFields(layout), true)
            + " AS f SEMI JOIN "
            + keys.relation()
            + " AS k ON "
            + sameKey(layout)
            + " GROUP BY 1";
    return run.query(
        connection,
        query,
        rows -> {
          Map<String, Long> hits = new HashMap<>();
          while (rows.next()) {
            hits.put(rows.getString(1), rows.getLong(2));
          }
          return hits;
        });
  }

  private static List<Types.NestedField> keyFields(TableLayout layout) {
    return layout.identityColumns().stream().map(layout::column).toList();
  }

  private static String sameKey(TableLayout layout) {
    List<String> key = layout.identityColumns();
    // Without a primary key, the identifying columns may be NULL, and two NULLs must match.
    String same = layout.keyColumns().isEmpty() ? " IS NOT DISTINCT FROM k." : " = k.";
    return IntStream.range(0, key.size())
        .mapToObj(i -> "f." + SqlText.name(key.get(i)) + same + keyName(i))
        .collect(Collectors.joining(" AND "));
  }

  /**
   * Returns a query for a file's rows after the change.
   *
   * @param output the output layout: the table's columns, plus the row lineage columns if the table
   *     has them
   */
  private static String query(
      Table table, Source file, TableLayout layout, TableLayout output, Keys keys) {
    List<Types.NestedField> columns = output.schema().columns();
    String names = SqlText.names(columns.stream().map(Types.NestedField::name).toList());
    String unchanged =
        "SELECT "
            + names
            + " FROM "
            + StoredFiles.relation(table, List.of(file), columns, false)
            + " AS f ANTI JOIN "
            + keys.relation()
            + " AS k ON "
            + sameKey(layout);
    if (keys.replacement() == null) {
      return unchanged;
    }
    List<Types.NestedField> old = new ArrayList<>(keyFields(layout));
    columns.stream().filter(field -> isRowId(field)).forEach(old::add);
    return unchanged
        + " UNION ALL SELECT "
        + columns.stream()
            .map(field -> updatedValue(field, layout))
            .collect(Collectors.joining(", "))
        + " FROM "
        + keys.replacement()
        + " AS k JOIN "
        + StoredFiles.relation(table, List.of(file), old, false)
        + " AS f ON "
        + sameKey(layout);
  }

  private static boolean isRowId(Types.NestedField field) {
    return field.fieldId() == MetadataColumns.ROW_ID.fieldId();
  }

  /**
   * Returns the SQL expression for a column of an updated row. For Iceberg row lineage, the row
   * keeps its row ID and takes its sequence number from the commit that updates it.
   */
  private static String updatedValue(Types.NestedField field, TableLayout layout) {
    String name = SqlText.name(field.name());
    return layout.schema().findField(field.fieldId()) != null
        ? "k." + name
        : isRowId(field) ? "f." + name : "NULL";
  }
}
