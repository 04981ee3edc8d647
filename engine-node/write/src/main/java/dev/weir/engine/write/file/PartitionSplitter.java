package dev.weir.engine.write.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.PrintedValue;
import dev.weir.engine.write.table.PartitionSql;
import dev.weir.engine.write.table.TableLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.PartitionData;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.transforms.Transform;
import org.apache.iceberg.types.Type;
import org.duckdb.DuckDBConnection;

/**
 * Splits written files so that each contains rows of only one partition, as Iceberg requires.
 * DuckDB groups the rows by partition ({@link PartitionSql}); the partition value is then computed
 * from one row of each group with Iceberg's own transforms.
 */
public final class PartitionSplitter {
  /** Maximum number of partitions that one statement may write to; each gets at least one file. */
  static final int PARTITIONS_MAX = 2_000;

  private static final int ROW_GROUP_ROWS_MIN = 2_048;

  /** The rows of one partition, which are contiguous in the staged file. */
  private record Group(PartitionData partition, long rows) {}

  private PartitionSplitter() {}

  /**
   * @param connection a {@link WriteEnginePool} connection
   * @param files the unpartitioned files of one statement
   * @param folder a nonexistent directory for the new files
   * @return the split files, or the same files if no split is needed
   * @throws WeirException BAD_REQUEST if there are too many partitions
   */
  public static List<WrittenFile> split(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      List<WrittenFile> files,
      TableLayout layout,
      Path folder)
      throws SQLException, IOException, InterruptedException {
    return split(run, connection, files, layout, folder, PARTITIONS_MAX);
  }

  /** Splits files, with another limit on the number of partitions. */
  public static List<WrittenFile> split(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      List<WrittenFile> files,
      TableLayout layout,
      Path folder,
      int partitionsMax)
      throws SQLException, IOException, InterruptedException {
    if (files.isEmpty() || layout.partitioning().isUnpartitioned()) {
      return files;
    }
    String written = StoredFiles.writtenRelation(files.stream().map(WrittenFile::path).toList());
    List<String> terms = PartitionSql.terms(layout);
    PartitionSql.registerFunctions(connection, terms);
    List<Group> groups = groups(run, connection, written, terms, layout, partitionsMax);
    if (groups.size() == 1) {
      PartitionData only = groups.getFirst().partition();
      return files.stream().map(file -> file.withPartition(only)).toList();
    }
    long rows = TableWriter.rowsOf(files);
    Files.createDirectories(folder);
    Path staged = folder.resolve("staged.parquet");
    List<String> order = new ArrayList<>(terms);
    order.addAll(layout.orderBy());
    long bytes =
        DataFileWriter.stage(
                run,
                connection,
                "SELECT * FROM " + written + " ORDER BY " + String.join(", ", order),
                layout.withRowGroupRows(rowGroupRows(layout, rows / groups.size())),
                staged)
            .bytes();
    for (WrittenFile file : files) {
      Files.delete(file.path());
    }
    List<WrittenFile> split = new ArrayList<>();
    long first = 0;
    for (Group group : groups) {
      long parts = Math.ceilDiv(bytes / rows * group.rows() + 1, layout.fileBytes());
      long step = Math.ceilDiv(group.rows(), parts);
      for (long at = 0; at < group.rows(); at += step) {
        long count = Math.min(step, group.rows() - at);
        Path file = folder.resolve("part-" + split.size() + ".parquet");
        split.add(
            DataFileWriter.writeRange(run, connection, staged, first + at, count, layout, file)
                .withPartition(group.partition()));
      }
      first += group.rows();
    }
    Files.delete(staged);
    return split;
  }

  /**
   * Returns the row group size for the temporary file that holds all partitions. It is small enough
   * that extracting one partition reads few rows of other partitions.
   */
  private static int rowGroupRows(TableLayout layout, long partitionRows) {
    return (int)
        Math.clamp(
            partitionRows, ROW_GROUP_ROWS_MIN, Math.max(ROW_GROUP_ROWS_MIN, layout.rowGroupRows()));
  }

  private static List<Group> groups(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      String written,
      List<String> terms,
      TableLayout layout,
      int partitionsMax)
      throws SQLException, InterruptedException {
    List<PartitionField> fields = layout.partitioning().fields();
    String inner =
        IntStream.range(0, terms.size())
            .mapToObj(
                i ->
                    terms.get(i)
                        + " AS p"
                        + i
                        + ", "
                        + PartitionSql.printed(layout, fields.get(i))
                        + " AS v"
                        + i)
            .collect(Collectors.joining(", "));
    String values =
        IntStream.range(0, terms.size())
            .mapToObj(i -> "any_value(v" + i + ")")
            .collect(Collectors.joining(", "));
    String partition =
        IntStream.range(0, terms.size()).mapToObj(i -> "p" + i).collect(Collectors.joining(", "));
    List<Group> groups =
        run.query(
            connection,
            "SELECT count(*), "
                + values
                + " FROM (SELECT "
                + inner
                + " FROM "
                + written
                + ") GROUP BY "
                + partition
                + " ORDER BY "
                + partition
                + " LIMIT "
                + (partitionsMax + 1),
            result -> {
              List<Group> found = new ArrayList<>();
              while (result.next()) {
                found.add(new Group(partition(result, layout), result.getLong(1)));
              }
              return found;
            });
    if (groups.size() > partitionsMax) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the rows belong to more than "
              + partitionsMax
              + " partitions, which is the limit for one statement",
          "Write the rows in several statements, or use a coarser partitioning, such as"
              + " by month instead of by day.");
    }
    return groups;
  }

  private static PartitionData partition(ResultSet row, TableLayout layout) throws SQLException {
    PartitionData partition = new PartitionData(layout.partitioning().partitionType());
    List<PartitionField> fields = layout.partitioning().fields();
    for (int i = 0; i < fields.size(); i++) {
      String text = row.getString(i + 2);
      if (text != null) {
        Type type = layout.schema().findType(fields.get(i).sourceId());
        partition.set(i, value(fields.get(i), type, PrintedValue.of(type, text)));
      }
    }
    return partition;
  }

  @SuppressWarnings("unchecked")
  private static Object value(PartitionField field, Type type, Object value) {
    return ((Transform<Object, Object>) field.transform()).bind(type).apply(value);
  }
}
