package dev.weir.engine.write.file;

import dev.weir.engine.execution.scan.FileRows;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;

/**
 * Copies the live rows with given primary keys to a temporary table. Unlike {@link RowLocator}, it
 * suits a table whose files all get deletes every second: it reads position delete files directly,
 * instead of materializing the deleted rows of each file again.
 */
public record KeyLookup(WriteScope scope, TableLayout layout, DuckDBConnection connection) {

  /**
   * More rows than a data file can have, so that a file number and a position fit in one number.
   */
  private static final long FILE_ROWS_MAX = 1L << 40;

  /** A file that lists deleted positions of the data file with this number. */
  private record Deletes(DeleteFile file, int number) {}

  /**
   * Creates the table. Besides the selected values, it has {@link RowPositions#LOCATION} and {@link
   * FileRows#POSITION}.
   *
   * @param files at least one file
   * @param wanted a relation with the primary keys, named by {@link RowLocator#keyName}
   * @param columns the table columns to read, including the key
   * @param values a select list over those columns
   * @return the number of rows
   */
  public long createTable(
      String name,
      List<LiveFile> files,
      String wanted,
      List<Types.NestedField> columns,
      String values)
      throws SQLException, IOException, InterruptedException {
    // DuckDB estimates the size of a scan from its first file, and builds the hash table of a join
    // from the side that seems smaller.
    List<LiveFile> sorted =
        files.stream()
            .sorted(Comparator.comparingLong(file -> -file.file().recordCount()))
            .toList();
    List<LiveFile> scanned =
        sorted.stream()
            .map(file -> isDirect(file) ? new LiveFile(file.file(), List.of()) : file)
            .toList();
    long found;
    try (StoredRows stored = scope.open(scanned, columns)) {
      found =
          scope
              .run()
              .update(
                  connection,
                  "CREATE TEMP TABLE %s AS SELECT %s, %s, %s, %s FROM %s"
                      .formatted(
                          name,
                          values,
                          RowPositions.LOCATION,
                          FileRows.POSITION,
                          StoredRows.FILE_NUMBER,
                          matches(stored, wanted)));
    }
    return found == 0 ? 0 : found - removeDeleted(name, sorted);
  }

  /** Like {@link #createTable}, for the rows that satisfy a condition. Scans all the files. */
  public void createTableWhere(
      String name,
      List<LiveFile> files,
      String condition,
      List<Types.NestedField> columns,
      String values)
      throws SQLException, IOException, InterruptedException {
    try (StoredRows stored = scope.open(files, columns)) {
      String rows =
          stored.live("SELECT * FROM " + stored.withDeletedRows() + " WHERE " + condition);
      scope
          .run()
          .execute(
              connection,
              "CREATE TEMP TABLE %s AS SELECT %s, %s, %s FROM %s"
                  .formatted(name, values, RowPositions.LOCATION, FileRows.POSITION, rows));
    }
  }

  /** Returns whether each delete file of the file is Parquet and lists only positions in it. */
  private static boolean isDirect(LiveFile file) {
    return file.deletes().stream()
        .allMatch(
            deletes ->
                deletes.content() == FileContent.POSITION_DELETES
                    && deletes.format() == FileFormat.PARQUET
                    && file.location().equals(deletes.referencedDataFile()));
  }

  private String matches(StoredRows stored, String wanted)
      throws SQLException, InterruptedException {
    List<String> key = layout.keyColumns();
    if (!stored.matchesSchema(scope.writer().stored().sessions())) {
      return new RowMatch(scope, layout, key, wanted).rows(connection, stored);
    }
    // Without a schema mapping, DuckDB filters by the join's keys while it decodes the files.
    return stored.live(
        "SELECT f.* FROM %s AS f SEMI JOIN %s AS k ON %s"
            .formatted(
                stored.withDeletedRows(true),
                wanted,
                IntStream.range(0, key.size())
                    .mapToObj(
                        i -> "f." + SqlText.name(key.get(i)) + " = k." + RowLocator.keyName(i))
                    .collect(Collectors.joining(" AND "))));
  }

  private long removeDeleted(String table, List<LiveFile> files)
      throws SQLException, IOException, InterruptedException {
    if (files.stream().allMatch(file -> file.deletes().isEmpty())) {
      return 0;
    }
    List<Deletes> deletes = new ArrayList<>();
    for (int number : listFileNumbers(table)) {
      if (isDirect(files.get(number))) {
        for (DeleteFile file : files.get(number).deletes()) {
          deletes.add(new Deletes(file, number));
        }
      }
    }
    if (deletes.isEmpty()) {
      return 0;
    }
    deletes.sort(Comparator.comparingLong(each -> -each.file().recordCount()));
    SessionOpener.LocalFiles local =
        scope
            .writer()
            .stored()
            .localFiles(
                scope,
                deletes.stream().map(each -> asDataFile(each.file())).toList(),
                List.of(MetadataColumns.DELETE_FILE_POS));
    try {
      return scope
          .run()
          .update(
              connection,
              """
              DELETE FROM %1$s WHERE %2$s * %3$s + %4$s IN (
                SELECT (%5$s::BIGINT[])[file_index::BIGINT + 1] * %3$s + pos
                FROM read_parquet(%6$s, hive_partitioning = false))"""
                  .formatted(
                      table,
                      StoredRows.FILE_NUMBER,
                      FILE_ROWS_MAX,
                      FileRows.POSITION,
                      deletes.stream().map(Deletes::number).toList(),
                      SqlText.strings(local.paths())));
    } finally {
      local.release().run();
    }
  }

  private List<Integer> listFileNumbers(String table) throws SQLException, InterruptedException {
    return scope
        .run()
        .query(
            connection,
            "SELECT DISTINCT %s FROM %s".formatted(StoredRows.FILE_NUMBER, table),
            rows -> {
              List<Integer> numbers = new ArrayList<>();
              while (rows.next()) {
                numbers.add(rows.getInt(1));
              }
              return numbers;
            });
  }

  /** Describes a delete file to the file cache, which needs only its location and size. */
  private static DataFile asDataFile(DeleteFile file) {
    return DataFiles.builder(PartitionSpec.unpartitioned())
        .withPath(file.location())
        .withFormat(FileFormat.PARQUET)
        .withFileSizeInBytes(file.fileSizeInBytes())
        .withRecordCount(file.recordCount())
        .build();
  }
}
