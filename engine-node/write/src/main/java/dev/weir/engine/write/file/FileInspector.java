package dev.weir.engine.write.file;

import dev.weir.engine.write.file.FileStatistics.Statistics;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.NestedFieldPaths;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.types.Type.TypeID;
import org.duckdb.DuckDBConnection;

/**
 * Reads the metadata that DuckDB's writer does not return from the written files. Each query covers
 * all files, because a query costs more than writing a small file.
 */
record FileInspector(CancellableSqlRunner run, DuckDBConnection connection, TableLayout layout) {

  /** Returns the files in the same order, without partition values. */
  List<WrittenFile> complete(List<Statistics> files) throws SQLException, InterruptedException {
    Map<String, Map<Integer, FieldStatistics>> fields = new HashMap<>();
    files.forEach(file -> fields.put(file.file(), new HashMap<>(file.fields())));
    // A violation fails the whole write, so it does not matter which file reports it.
    fields
        .get(files.getFirst().file())
        .putAll(
            NestedNulls.find(
                run,
                connection,
                files.stream().map(file -> Path.of(file.file())).toList(),
                layout.schema()));
    for (String column :
        files.stream().flatMap(file -> file.missing().stream()).distinct().toList()) {
      addBounds(
          column, files.stream().filter(file -> file.missing().contains(column)).toList(), fields);
    }
    Map<String, List<Long>> offsets = rowGroupOffsets(files);
    return files.stream()
        .map(
            file ->
                new WrittenFile(
                    Path.of(file.file()),
                    file.rows(),
                    file.bytes(),
                    Map.copyOf(fields.get(file.file())),
                    List.copyOf(offsets.getOrDefault(file.file(), List.of())),
                    DataFileWriter.isUnordered(Path.of(file.file())) ? List.of() : layout.orderBy(),
                    layout.partitioning(),
                    null))
        .toList();
  }

  private Map<String, List<Long>> rowGroupOffsets(List<Statistics> files)
      throws SQLException, InterruptedException {
    return run.query(
        connection,
        "SELECT file_name, min(coalesce(dictionary_page_offset, data_page_offset))"
            + " FROM parquet_metadata("
            + paths(files)
            + ") GROUP BY file_name, row_group_id ORDER BY 2",
        rows -> {
          Map<String, List<Long>> offsets = new HashMap<>();
          while (rows.next()) {
            offsets.computeIfAbsent(rows.getString(1), _ -> new ArrayList<>()).add(rows.getLong(2));
          }
          return offsets;
        });
  }

  /** Computes the bounds of a column with very long strings, which DuckDB's writer omits. */
  private void addBounds(
      String column, List<Statistics> files, Map<String, Map<Integer, FieldStatistics>> fields)
      throws SQLException, InterruptedException {
    NestedFieldPaths.Leaf leaf = NestedFieldPaths.leaves(layout.schema()).get(column);
    String printer = leaf.field().type().typeId() == TypeID.STRING ? "" : "hex";
    run.query(
        connection,
        """
        SELECT %1$s, %2$s(min(%3$s)), %2$s(max(%3$s))
        FROM read_parquet(%4$s, filename = '%1$s', hive_partitioning = false) GROUP BY 1
        """
            .formatted(DataFileWriter.uniqueName(), printer, column, paths(files)),
        rows -> {
          while (rows.next()) {
            Object lower = FileStatistics.nullable(rows.getString(2), leaf);
            Object upper = FileStatistics.nullable(rows.getString(3), leaf);
            fields
                .get(rows.getString(1))
                .computeIfPresent(
                    leaf.field().fieldId(), (id, field) -> field.withBounds(lower, upper));
          }
          return true;
        });
  }

  private static String paths(List<Statistics> files) {
    return SqlText.strings(files.stream().map(Statistics::file).toList());
  }
}
