package dev.weir.engine.write.file;

import dev.weir.engine.write.file.FileStatistics.Statistics;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.NestedFieldPaths;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;

/**
 * Writes the rows of a query as data files: sorted, ZSTD-compressed Parquet with field IDs, split
 * at the target file size. Statistics are collected while writing.
 */
public final class DataFileWriter {

  /**
   * Maximum number of files into which an unpartitioned write is split in sort order. For more
   * files, DuckDB splits the output itself while writing, which loses the sort order.
   */
  private static final int ORDERED_SPLITS_MAX = 64;

  /** The directory of the files that DuckDB split itself. */
  private static final String UNORDERED_FOLDER = "unordered";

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
   * @return the files, in row order unless {@link #isUnordered}; empty if there are no rows
   */
  public static List<WrittenFile> write(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      String source,
      TableLayout layout,
      Path folder)
      throws SQLException, InterruptedException {
    String rows = sorted(source, layout);
    Statistics whole =
        copy(run, connection, rows, layout, newFolder(folder).resolve("part-0.parquet"), "")
            .getFirst();
    if (whole.rows() == 0) {
      return List.of();
    }
    return new FileInspector(run, connection, layout)
        .complete(limitSize(run, connection, whole, layout, folder));
  }

  /** Returns a query for the layout's columns of {@code source}, in the layout's order. */
  static String sorted(String source, TableLayout layout) {
    String order =
        layout.orderBy().isEmpty() ? "" : " ORDER BY " + String.join(", ", layout.orderBy());
    String columns = SqlText.names(names(layout.schema()));
    return "SELECT " + columns + " FROM (" + source + "\n) AS weir_rows" + order;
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
   *
   * @return the new files in {@code folder}, or {@code whole} if it is small enough
   */
  static List<Statistics> limitSize(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      Statistics whole,
      TableLayout layout,
      Path folder)
      throws SQLException, InterruptedException {
    long parts = Math.ceilDiv(whole.bytes(), layout.fileBytes());
    if (parts <= 1 || whole.rows() <= layout.rowGroupRows()) {
      return List.of(whole);
    }
    newFolder(folder);
    String columns = SqlText.names(names(layout.schema()));
    String rows = "SELECT " + columns + " FROM read_parquet(" + SqlText.string(whole.file()) + ")";
    List<Statistics> files = new ArrayList<>();
    boolean hidden = layout.schema().caseInsensitiveFindField(ROW_NUMBER) != null;
    if (hidden || (parts > ORDERED_SPLITS_MAX && layout.partitioning().isUnpartitioned())) {
      String limit = ", FILE_SIZE_BYTES '" + layout.fileBytes() + "B', FILENAME_PATTERN 'part-{i}'";
      files.addAll(copy(run, connection, rows, layout, folder.resolve(UNORDERED_FOLDER), limit));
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

  /** Returns whether a file of {@link #write} may have its row groups out of order. */
  static boolean isUnordered(Path file) {
    return file.endsWith(Path.of(UNORDERED_FOLDER).resolve(file.getFileName()));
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

  /**
   * Writes one sorted file for each group of rows, in a single statement. Beyond DuckDB's {@code
   * partitioned_write_flush_threshold}, which the engine raises, a group would get several files.
   *
   * @param rows a query with the layout's columns, followed by {@code group}
   * @param group the unquoted name of an integer column, which is not written
   * @return the files by the value of that column
   */
  static Map<Integer, List<Statistics>> writeGroups(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      String rows,
      String group,
      TableLayout layout,
      Path folder)
      throws SQLException, InterruptedException {
    String order =
        layout.orderBy().isEmpty()
            ? ""
            : ", ORDER_BY (" + String.join(", ", layout.orderBy()) + ")";
    String options = ", PARTITION_BY (" + group + "), HIVE_FILE_PATTERN false" + order;
    return run.query(
        connection,
        copySql(rows, layout, newFolder(folder), options),
        result -> {
          Map<Integer, List<Statistics>> files = new HashMap<>();
          while (result.next()) {
            Object key = ((Map<?, ?>) result.getObject("partition_keys")).get(group);
            files
                .computeIfAbsent(Integer.valueOf(key.toString()), _ -> new ArrayList<>())
                .add(FileStatistics.read(result, layout.schema()));
          }
          return files;
        });
  }

  private static List<Statistics> copy(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      String rows,
      TableLayout layout,
      Path target,
      String limit)
      throws SQLException, InterruptedException {
    return run.query(
        connection,
        copySql(rows, layout, target, limit),
        result -> {
          List<Statistics> files = new ArrayList<>();
          while (result.next()) {
            files.add(FileStatistics.read(result, layout.schema()));
          }
          return files;
        });
  }

  private static String copySql(String rows, TableLayout layout, Path target, String options) {
    return "COPY ("
        + rows
        + ") TO "
        + SqlText.string(target.toString())
        + " (FORMAT parquet, PARQUET_VERSION "
        + layout.pageVersion()
        + ", COMPRESSION zstd, ROW_GROUP_SIZE "
        + layout.rowGroupRows()
        + options
        + ", RETURN_STATS, FIELD_IDS "
        + NestedFieldPaths.fieldIds(layout.schema())
        + ")";
  }

  /** Returns an identifier that needs no quotes and that no column of a table has. */
  static String uniqueName() {
    return "weir_" + UUID.randomUUID().toString().replace("-", "");
  }

  private static List<String> names(Schema schema) {
    return schema.columns().stream().map(Types.NestedField::name).toList();
  }

  private static int partNumber(Path file) {
    String name = file.getFileName().toString();
    return Integer.parseInt(name.substring("part-".length(), name.indexOf('.')));
  }
}
