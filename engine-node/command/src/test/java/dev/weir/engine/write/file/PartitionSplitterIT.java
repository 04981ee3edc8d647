package dev.weir.engine.write.file;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.TestingStatements;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.transforms.Transforms;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartitionSplitterIT {
  private static final Schema SCHEMA =
      new Schema(
          optional(7, "the \"id\"", Types.LongType.get()),
          optional(3, "filename", Types.StringType.get()),
          optional(5, "n", Types.DoubleType.get()));
  private static final String ID = SqlText.name("the \"id\"");
  private static final long LARGE = 1L << 30;

  @TempDir Path folder;
  private DuckDBConnection connection;
  private CancellableSqlRunner run;

  @BeforeEach
  void open() throws SQLException {
    connection = DriverManager.getConnection("jdbc:duckdb:").unwrap(DuckDBConnection.class);
    QueryRequest request =
        QueryRequest.of(TestingStatements.ADMIN, "", Origin.of(Origin.Kind.SYSTEM));
    Instant now = Instant.now();
    run =
        new CancellableSqlRunner(
            new QueryContext("q", request, now, now.plusSeconds(300)),
            (rows, bytes, percent) -> {});
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  @Test
  void shouldWriteAllPartitionsWithAFewStatements() throws Exception {
    long before = number("SELECT current_query_id()");

    List<WrittenFile> files =
        split("range, repeat('x', 5000) || range % 120, range % 120 FROM range(600)", "n", LARGE);

    assertThat(number("SELECT current_query_id()") - before).isBetween(1L, 40L);
    assertThat(files).hasSize(120);
    for (int i = 0; i < files.size(); i++) {
      WrittenFile file = files.get(i);
      assertThat(value(file)).isEqualTo((double) i);
      assertThat(file.fields().get(7).lower()).isEqualTo((long) i);
      assertThat(file.fields().get(7).upper()).isEqualTo(480L + i);
      assertThat(file.fields().get(3).upper()).isEqualTo("x".repeat(5000) + i);
      assertThat(file.rowGroupOffsets()).containsExactly(4L);
    }
    assertThat(
            text(
                "SELECT list(field_id) FROM parquet_schema(%s) WHERE type IS NOT NULL"
                    .formatted(SqlText.string(files.getLast().path().toString()))))
        .isEqualTo("[7, 3, 5]");
    assertSorted(files);
  }

  @Test
  void shouldSeparateValuesThatPathsWouldConfuse() throws Exception {
    List<String> values =
        Arrays.asList(
            "",
            "..",
            "A",
            "NULL",
            "__HIVE_DEFAULT_PARTITION__",
            "a",
            "a%2Fb",
            "a/b",
            "é".repeat(400),
            null);

    List<WrittenFile> files =
        split(
            "range, "
                + SqlText.strings(values.subList(0, 9))
                + "[range % 10 + 1], 0 FROM range(30)",
            "filename",
            LARGE);

    assertThat(files).extracting(PartitionSplitterIT::value).containsExactlyElementsOf(values);
    assertThat(files)
        .extracting(file -> file.fields().get(3).lower())
        .containsExactlyElementsOf(values);
    assertThat(files).extracting(WrittenFile::rows).containsOnly(3L);
  }

  @Test
  void shouldPartitionBySpecialNumbers() throws Exception {
    List<WrittenFile> files =
        split("range, '', ['-inf', '1', 'inf', 'nan'][range % 5 + 1] FROM range(10)", "n", LARGE);

    assertThat(files)
        .extracting(PartitionSplitterIT::value)
        .containsExactly(Double.NEGATIVE_INFINITY, 1.0, Double.POSITIVE_INFINITY, Double.NaN, null);
  }

  @Test
  void shouldAgreeWithIcebergOnCombinedTransforms() throws Exception {
    PartitionSpec spec =
        PartitionSpec.builderFor(SCHEMA)
            .bucket("the \"id\"", 3)
            .truncate("filename", 1)
            .alwaysNull("n")
            .build();
    var bucket = Transforms.<Long>bucket(3).bind(Types.LongType.get());

    List<WrittenFile> files =
        split(
            "nullif(range // 3 - 20, 0), ['a', 'é'][range % 3 + 1] || range, range FROM range(120)",
            spec, List.of(), LARGE);

    assertThat(files).hasSize(12);
    assertThat(TableWriter.rowsOf(files)).isEqualTo(120);
    for (WrittenFile file : files) {
      try (var statement = connection.createStatement();
          var rows =
              statement.executeQuery("FROM " + StoredFiles.writtenRelation(List.of(file.path())))) {
        while (rows.next()) {
          String name = rows.getString(2);
          assertThat(value(file)).isEqualTo(bucket.apply((Long) rows.getObject(1)));
          assertThat(file.partition().get(1)).isEqualTo(name == null ? null : name.substring(0, 1));
        }
      }
    }
  }

  @Test
  void shouldRetainSortOrderAcrossManyFiles() throws Exception {
    run.execute(connection, "SET threads = 4");

    List<WrittenFile> files =
        split("range, md5(range::VARCHAR), range = 0 FROM range(40000)", "n", 1_000);

    assertThat(TableWriter.rowsOf(files)).isEqualTo(40_000);
    assertSorted(files);
  }

  @Test
  void shouldFindADuplicateKeyInFilesThatLostTheirOrder() throws Exception {
    List<WrittenFile> files =
        split(
            "range % 9999, md5(range::VARCHAR), range FROM range(10000)",
            PartitionSpec.unpartitioned(), List.of(ID), 1_000);

    assertThat(files).allMatch(file -> file.orderBy().isEmpty() && file.rows() > 0);
    assertThat(KeyCheck.duplicateWithin(run, connection, files, List.of("the \"id\""))).isPresent();
    assertThat(KeyCheck.duplicateWithin(run, connection, files, List.of("the \"id\"", "n")))
        .isEmpty();
  }

  @Test
  void shouldSplitALargePartitionInSortOrder() throws Exception {
    List<WrittenFile> files =
        split("range, md5(range::VARCHAR), range % 100 = 0 FROM range(30000)", "n", 200_000);

    assertThat(files).hasSizeGreaterThan(3).allMatch(file -> file.bytes() < 250_000);
    assertThat(files).filteredOn(file -> value(file).equals(1.0)).hasSize(1);
    assertThat(files.getFirst().rowGroupOffsets()).hasSizeGreaterThan(1).isSorted();
    assertThat(TableWriter.rowsOf(files)).isEqualTo(30_000);
    assertSorted(files);
  }

  @Test
  @Tag("long")
  void shouldWriteMoreRowsThanFitInMemory() throws Exception {
    run.execute(connection, "SET partitioned_write_flush_threshold = " + (1L << 40));
    run.execute(
        connection,
        "SET threads = 2; SET memory_limit = '130MB'; SET temp_directory = "
            + SqlText.string(folder.resolve("spill").toString()));

    List<WrittenFile> files =
        split(
            "range, repeat('x', 100) || range, ['nan', '1', 'nan', '2', 'nan', NULL][range % 6 + 1] FROM range(2100000)",
            "n", LARGE);

    assertThat(files)
        .extracting(WrittenFile::rows)
        .containsExactly(350_000L, 350_000L, 1_050_000L, 350_000L);
    assertSorted(files);
  }

  private List<WrittenFile> split(String select, String column, long fileBytes) throws Exception {
    PartitionSpec spec = PartitionSpec.builderFor(SCHEMA).identity(column).build();
    return split(select, spec, List.of(ID + " DESC NULLS LAST"), fileBytes);
  }

  private List<WrittenFile> split(
      String select, PartitionSpec spec, List<String> orderBy, long fileBytes) throws Exception {
    TableLayout layout = new TableLayout(SCHEMA, spec, List.of(), orderBy, fileBytes, 2_048, "V2");
    String rows =
        "SELECT a AS "
            + ID
            + ", b AS filename, c::DOUBLE AS n FROM (SELECT "
            + select
            + ") t(a, b, c)";
    List<WrittenFile> whole =
        DataFileWriter.write(run, connection, rows, layout, folder.resolve("whole"));
    return PartitionSplitter.split(run, connection, whole, layout, folder.resolve("split"));
  }

  /** Checks the order of each partition, within its files and across them. */
  private void assertSorted(List<WrittenFile> files) throws Exception {
    String rows = StoredFiles.writtenRelation(files.stream().map(WrittenFile::path).toList());
    assertThat(
            number(
                "SELECT count(*) FROM (FROM %s QUALIFY n = lag(n) OVER () AND %s >= lag(%<s) OVER ())"
                    .formatted(rows, ID)))
        .isZero();
  }

  private static Object value(WrittenFile file) {
    return file.partition().get(0);
  }

  private long number(String query) throws Exception {
    return Long.parseLong(text(query));
  }

  private String text(String query) throws Exception {
    return run.query(connection, query, rows -> rows.next() ? rows.getString(1) : "");
  }
}
