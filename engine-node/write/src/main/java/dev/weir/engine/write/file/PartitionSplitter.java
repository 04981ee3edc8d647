package dev.weir.engine.write.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.scan.PrintedValue;
import dev.weir.engine.write.file.FileStatistics.Statistics;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.WriteEnginePool;
import dev.weir.engine.write.table.PartitionSql;
import dev.weir.engine.write.table.TableLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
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
 * from one row of each group with Iceberg's own transforms. One statement writes all partitions but
 * the dominant ones. It identifies them by number, so that no value has to survive DuckDB's
 * encoding of paths.
 */
public final class PartitionSplitter {
  /** Maximum number of partitions that one statement may write to; each gets at least one file. */
  static final int PARTITIONS_MAX = 2_000;

  private static final long DOMINANT_ROWS_MIN = 1_000_000;
  private static final int DOMINANT_PARTITIONS_MAX = 4;

  /** One partition and its number of rows. */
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
    // After a failure, closing the connection drops the table.
    String index = DataFileWriter.uniqueName();
    run.execute(connection, createIndex(index, written, layout, partitionsMax + 1));
    List<Group> groups = groups(run, connection, index, layout, partitionsMax);
    List<WrittenFile> split;
    if (groups.size() == 1) {
      split =
          files.stream().map(file -> file.withPartition(groups.getFirst().partition())).toList();
    } else {
      Map<Integer, List<Statistics>> byGroup =
          write(
              run, connection, numberedRows(index, written, terms), index, groups, layout, folder);
      for (WrittenFile file : files) {
        Files.delete(file.path());
      }
      split = complete(run, connection, groups, byGroup, layout, folder);
    }
    run.execute(connection, "DROP TABLE " + index);
    return split;
  }

  /**
   * Returns the new files by partition number. A dominant partition gets its own statement, because
   * DuckDB's partitioned sort costs about three times as much as its plain sort once it spills one.
   */
  private static Map<Integer, List<Statistics>> write(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      String rows,
      String index,
      List<Group> groups,
      TableLayout layout,
      Path folder)
      throws SQLException, IOException, InterruptedException {
    long rowsMin =
        Math.max(
            DOMINANT_ROWS_MIN,
            groups.stream().mapToLong(Group::rows).sum() / DOMINANT_PARTITIONS_MAX);
    Files.createDirectories(folder);
    Map<Integer, List<Statistics>> files = new HashMap<>();
    for (int number = 0; number < groups.size(); number++) {
      if (groups.get(number).rows() >= rowsMin) {
        String sorted = DataFileWriter.sorted(rows + " WHERE " + index + " = " + number, layout);
        files.put(
            number,
            List.of(
                DataFileWriter.stage(
                    run, connection, sorted, layout, folder.resolve(number + ".parquet"))));
      }
    }
    if (files.size() < groups.size()) {
      String others = files.isEmpty() ? rows : rows + " WHERE " + index + "_rows < " + rowsMin;
      files.putAll(
          DataFileWriter.writeGroups(
              run, connection, others, index, layout, folder.resolve("others")));
    }
    return files;
  }

  /**
   * Returns the statement that creates a table of the partitions, numbered from 0. Its columns are
   * prefixed with its name, so that they hide no column in a join.
   */
  private static String createIndex(String index, String written, TableLayout layout, int limit) {
    List<String> terms = PartitionSql.terms(layout);
    List<PartitionField> fields = layout.partitioning().fields();
    String keys = join(terms, ", ", i -> index + "_key" + i);
    return """
    CREATE TEMP TABLE %1$s AS
    SELECT *, (row_number() OVER (ORDER BY %2$s) - 1)::INTEGER AS %1$s
    FROM (SELECT count(*) AS %1$s_rows, %3$s, %4$s FROM %5$s GROUP BY %2$s LIMIT %6$s)
    """
        .formatted(
            index,
            keys,
            join(
                terms,
                ", ",
                i ->
                    "any_value("
                        + PartitionSql.printed(layout, fields.get(i))
                        + ") AS "
                        + index
                        + "_value"
                        + i),
            join(terms, ", ", i -> terms.get(i) + " AS " + index + "_key" + i),
            written,
            limit);
  }

  /** Returns a query for the written rows, each followed by the number of its partition. */
  private static String numberedRows(String index, String written, List<String> terms) {
    return "SELECT %1$s_data.*, %1$s.%1$s FROM %2$s AS %1$s_data LEFT JOIN %1$s ON %3$s"
        .formatted(
            index,
            written,
            join(
                terms,
                " AND ",
                i -> "(" + terms.get(i) + ") IS NOT DISTINCT FROM " + index + "_key" + i));
  }

  private static String join(List<String> terms, String separator, IntFunction<String> part) {
    return IntStream.range(0, terms.size()).mapToObj(part).collect(Collectors.joining(separator));
  }

  /** Splits oversized files, and gives every file its statistics and partition value. */
  private static List<WrittenFile> complete(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      List<Group> groups,
      Map<Integer, List<Statistics>> byGroup,
      TableLayout layout,
      Path folder)
      throws SQLException, InterruptedException {
    List<Statistics> files = new ArrayList<>();
    List<PartitionData> partitions = new ArrayList<>();
    for (int number = 0; number < groups.size(); number++) {
      Group group = groups.get(number);
      List<Statistics> ofGroup = byGroup.getOrDefault(number, List.of());
      long rows = ofGroup.stream().mapToLong(Statistics::rows).sum();
      if (rows != group.rows()) {
        throw new IllegalStateException(
            "wrote " + rows + " rows to a partition of " + group.rows());
      }
      for (Statistics whole : ofGroup) {
        for (Statistics part :
            DataFileWriter.limitSize(
                run, connection, whole, layout, folder.resolve("split-" + files.size()))) {
          files.add(part);
          partitions.add(group.partition());
        }
      }
    }
    List<WrittenFile> written = new FileInspector(run, connection, layout).complete(files);
    return IntStream.range(0, written.size())
        .mapToObj(i -> written.get(i).withPartition(partitions.get(i)))
        .toList();
  }

  private static List<Group> groups(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      String index,
      TableLayout layout,
      int partitionsMax)
      throws SQLException, InterruptedException {
    List<Group> groups =
        run.query(
            connection,
            "FROM " + index + " ORDER BY " + index,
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
