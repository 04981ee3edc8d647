package dev.weir.engine.write.file;

import dev.weir.engine.write.file.FileStatistics.Statistics;
import dev.weir.engine.write.table.NestedFieldPaths;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type.TypeID;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;

/**
 * Writes the rows of a query as data files: sorted, ZSTD-compressed Parquet with field IDs, split
 * at the target file size. Statistics are collected while writing.
 */
public final class DataFileWriter {

  /**
   * Maximum number of files into which a write is split in sort order. For more files, DuckDB
   * splits the output itself while writing, which loses the sort order.
   */
  private static final int ORDERED_SPLITS_MAX = 64;

  /**
   * DuckDB's virtual column for a row's position in its file. A real column with this name hides
   * it.
   */
  private static final String ROW_NUMBER = "file_row_number";

  private DataFileWriter() {}

  /**
   * @param connection runs the query and must be allowed to write to {@code folder}
   * @param source a query whose columns have the names and types of the layout's schema
   * @param folder an empty or nonexistent directory
   * @return the files in row order; empty if there are no rows
   */
  public static List<WrittenFile> write(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      String source,
      TableLayout layout,
      Path folder)
      throws SQLException, InterruptedException {
    String order =
        layout.orderBy().isEmpty() ? "" : " ORDER BY " + String.join(", ", layout.orderBy());
    String columns = SqlText.names(names(layout.schema()));
    String rows = "SELECT " + columns + " FROM (" + source + "\n) AS weir_rows" + order;
    List<Statistics> files =
        copy(run, connection, rows, layout, newFolder(folder).resolve("part-0.parquet"), "");
    Statistics whole = files.getFirst();
    if (whole.rows() == 0) {
      return List.of();
    }
    long parts = Math.ceilDiv(whole.bytes(), layout.fileBytes());
    if (parts > 1 && whole.rows() > layout.rowGroupRows()) {
      files = split(run, connection, whole, columns, layout, folder, parts);
    }
    List<WrittenFile> written = new ArrayList<>();
    for (Statistics file : files) {
      written.add(complete(run, connection, file, layout));
    }
    return written;
  }

  private static Path newFolder(Path folder) {
    try {
      return Files.createDirectories(folder);
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  /**
   * Splits an oversized file into several files, in key order where possible. DuckDB's own
   * size-based splitting is only a fallback, because its threads write row groups in arbitrary
   * order.
   */
  private static List<Statistics> split(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      Statistics whole,
      String columns,
      TableLayout layout,
      Path folder,
      long parts)
      throws SQLException, InterruptedException {
    String rows = "SELECT " + columns + " FROM read_parquet(" + SqlText.string(whole.file()) + ")";
    List<Statistics> files = new ArrayList<>();
    boolean hidden = layout.schema().caseInsensitiveFindField(ROW_NUMBER) != null;
    if (parts > ORDERED_SPLITS_MAX || hidden) {
      String limit = ", FILE_SIZE_BYTES '" + layout.fileBytes() + "B', FILENAME_PATTERN 'part-{i}'";
      files.addAll(copy(run, connection, rows, layout, folder.resolve("parts"), limit));
      files.sort(Comparator.comparingInt(file -> partNumber(Path.of(file.file()))));
    } else {
      long groups = Math.ceilDiv(whole.rows(), layout.rowGroupRows());
      long step = Math.ceilDiv(groups, parts) * layout.rowGroupRows();
      for (long first = 0; first < whole.rows(); first += step) {
        Path file = folder.resolve("part-" + (files.size() + 1) + ".parquet");
        files.addAll(copy(run, connection, rows + between(first, step), layout, file, ""));
      }
    }
    try {
      Files.delete(Path.of(whole.file()));
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
    return files;
  }

  private static String between(long first, long rows) {
    return " WHERE " + ROW_NUMBER + " >= " + first + " AND " + ROW_NUMBER + " < " + (first + rows);
  }

  /** Writes the rows of a query to one file, preserving their order. */
  static Statistics stage(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      String rows,
      TableLayout layout,
      Path target)
      throws SQLException, InterruptedException {
    return copy(run, connection, rows, layout, target, "").getFirst();
  }

  /** Writes a contiguous range of rows from a staged file to a separate file. */
  static WrittenFile writeRange(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      Path staged,
      long first,
      long rows,
      TableLayout layout,
      Path target)
      throws SQLException, InterruptedException {
    String range =
        "SELECT "
            + SqlText.names(names(layout.schema()))
            + " FROM "
            + StoredFiles.writtenRelation(List.of(staged))
            + between(first, rows);
    Statistics file = copy(run, connection, range, layout, target, "").getFirst();
    return complete(run, connection, file, layout);
  }

  private static List<Statistics> copy(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      String rows,
      TableLayout layout,
      Path target,
      String limit)
      throws SQLException, InterruptedException {
    String copy =
        "COPY ("
            + rows
            + ") TO "
            + SqlText.string(target.toString())
            + " (FORMAT parquet, PARQUET_VERSION "
            + layout.pageVersion()
            + ", COMPRESSION zstd, ROW_GROUP_SIZE "
            + layout.rowGroupRows()
            + limit
            + ", RETURN_STATS, FIELD_IDS "
            + NestedFieldPaths.fieldIds(layout.schema())
            + ")";
    return run.query(
        connection,
        copy,
        result -> {
          List<Statistics> files = new ArrayList<>();
          while (result.next()) {
            files.add(FileStatistics.read(result, layout.schema()));
          }
          return files;
        });
  }

  private static List<String> names(Schema schema) {
    return schema.columns().stream().map(Types.NestedField::name).toList();
  }

  private static int partNumber(Path file) {
    String name = file.getFileName().toString();
    return Integer.parseInt(name.substring("part-".length(), name.indexOf('.')));
  }

  private static WrittenFile complete(
      CancellableSqlRunner run, DuckDBConnection connection, Statistics file, TableLayout layout)
      throws SQLException, InterruptedException {
    Map<Integer, FieldStatistics> fields = new HashMap<>(file.fields());
    fields.putAll(NestedNulls.find(run, connection, Path.of(file.file()), layout.schema()));
    if (!file.missing().isEmpty()) {
      addMissingBounds(run, connection, file, NestedFieldPaths.leaves(layout.schema()), fields);
    }
    List<Long> offsets =
        run.query(
            connection,
            "SELECT min(coalesce(dictionary_page_offset, data_page_offset)) FROM parquet_metadata("
                + SqlText.string(file.file())
                + ") GROUP BY row_group_id ORDER BY 1",
            DataFileWriter::longs);
    return new WrittenFile(
        Path.of(file.file()),
        file.rows(),
        file.bytes(),
        Map.copyOf(fields),
        offsets,
        layout.partitioning(),
        null);
  }

  private static List<Long> longs(ResultSet rows) throws SQLException {
    List<Long> values = new ArrayList<>();
    while (rows.next()) {
      values.add(rows.getLong(1));
    }
    return List.copyOf(values);
  }

  // DuckDB's writer omits bounds for very long strings, so compute them by reading the column
  // again.
  private static void addMissingBounds(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      Statistics file,
      Map<String, NestedFieldPaths.Leaf> leaves,
      Map<Integer, FieldStatistics> fields)
      throws SQLException, InterruptedException {
    String bounds =
        file.missing().stream()
            .map(path -> printed("min", path, leaves) + ", " + printed("max", path, leaves))
            .collect(Collectors.joining(", "));
    run.query(
        connection,
        "SELECT " + bounds + " FROM read_parquet(" + SqlText.string(file.file()) + ")",
        rows -> {
          rows.next();
          int column = 1;
          for (String path : file.missing()) {
            NestedFieldPaths.Leaf leaf = leaves.get(path);
            Object lower = FileStatistics.nullable(rows.getString(column++), leaf);
            Object upper = FileStatistics.nullable(rows.getString(column++), leaf);
            fields.computeIfPresent(
                leaf.field().fieldId(), (id, field) -> field.withBounds(lower, upper));
          }
          return true;
        });
  }

  private static String printed(
      String function, String path, Map<String, NestedFieldPaths.Leaf> leaves) {
    String value = function + "(" + path + ")";
    TypeID type = leaves.get(path).field().type().typeId();
    return type == TypeID.STRING ? value : "hex(" + value + ")";
  }
}
