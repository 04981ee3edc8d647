package dev.weir.engine.acceleration.hot;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.testing.TestingDeletes;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import dev.weir.types.ColumnTypes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that frequently read tables enter the hot tier without changing any query result. */
@Timeout(120)
class HotTierIT {
  private static final String SUM = "SELECT sum(id), max(name) FROM t WHERE id % 3 = 0";
  private static final int READS_MAX = 2_000;

  @TempDir Path folder;
  private TestingNode node;

  @BeforeEach
  void start() throws Exception {
    open(8_000L << 20);
  }

  private void open(long bytesMax) throws IOException {
    open(bytesMax, 0);
  }

  private void open(long bytesMax, double diskFreeShare) throws IOException {
    Path root = Files.createDirectories(folder.resolve(Long.toString(bytesMax)));
    node =
        new TestingNode(
            root,
            warehouse(root),
            config ->
                config.withCaches(
                    config.caches().withHotBytesMax(bytesMax).withDiskFreeShare(diskFreeShare)));
    createTable("t");
  }

  /** Creates the warehouse. Subclasses use another store. */
  TestingIcebergWarehouse warehouse(Path root) throws IOException {
    return new TestingIcebergWarehouse(root);
  }

  private void createTable(String name) {
    node.warehouse()
        .table(
            name,
            optional(1, "id", Types.LongType.get()),
            optional(2, "name", Types.StringType.get()),
            optional(3, "price", Types.DoubleType.get()));
    node.warehouse()
        .insert(name, "SELECT range, 'n' || range, CAST(range AS DOUBLE) / 4 FROM range(5000)");
  }

  @AfterEach
  void stop() throws Exception {
    node.close();
  }

  private String result(String sql) {
    return TestingNode.json(node.run(TestingEngine.uncached(sql)));
  }

  private List<String> explained(String sql) throws IOException {
    List<String> lines = new ArrayList<>();
    new ObjectMapper().readTree(result(sql)).forEach(row -> lines.add(row.get(0).asText()));
    return lines;
  }

  /** Returns whether all tables of a statement would now be read from the hot tier. */
  private boolean isHot(String sql) throws IOException {
    List<String> tables =
        explained("EXPLAIN " + sql).stream().filter(line -> line.contains("snapshot=")).toList();
    assertThat(tables).isNotEmpty();
    return tables.stream().allMatch(line -> line.endsWith(", hot"));
  }

  /**
   * Repeats a query until it is served from the hot tier, checking that its result never changes.
   */
  private String heat(String sql) throws IOException {
    String response = result(sql);
    for (int read = 0; !isHot(sql); read++) {
      assertThat(read).as("reads of " + sql).isLessThan(READS_MAX);
      assertThat(result(sql)).isEqualTo(response);
    }
    assertThat(result(sql)).isEqualTo(response);
    return response;
  }

  private long hotBytes() {
    return node.metrics().getSampleValue("weir_hot_bytes").longValue();
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".duckdb")).toList();
    }
  }

  @Test
  void shouldReturnTheSameResultsFromTheHotTier() throws Exception {
    assertThat(isHot(SUM)).isFalse();

    assertThat(heat(SUM)).isEqualTo("[[4165833,\"n999\"]]");

    assertThat(files()).hasSize(1);
    assertThat(hotBytes()).isEqualTo(Files.size(files().getFirst()));
    assertThat(explained("EXPLAIN ANALYZE " + SUM))
        .anyMatch(line -> line.contains("table: default.t"))
        .anyMatch(line -> line.contains("snapshot=") && line.endsWith(", hot"))
        .anyMatch(line -> line.contains("bytes read=0"));
    assertThat(node.run(TestingEngine.uncached(SUM)).status().stats().filesRead()).isZero();
  }

  @Test
  void shouldReadDataFilesForColumnsNotInTheHotTier() throws Exception {
    heat(SUM);

    for (String sql :
        List.of(
            "SELECT max(price) FROM t",
            "SELECT * FROM t WHERE id = 7",
            "SELECT t FROM t WHERE id = 7",
            "SELECT #3 FROM t ORDER BY 1 DESC LIMIT 1",
            "SELECT COLUMNS('pri.*') FROM t WHERE id = 7",
            "SELECT x.c FROM t AS x(a, b, c) WHERE x.a = 7",
            "SELECT id, price FROM t NATURAL JOIN (SELECT 7::BIGINT AS id)")) {
      assertThat(isHot(sql)).as(sql).isFalse();
      assertThat(result(sql)).as(sql).doesNotContain("null");
    }
    assertThat(result("SELECT * FROM t WHERE id = 7")).isEqualTo("[[7,\"n7\",1.75]]");
  }

  @Test
  void shouldListAllColumnsWhenOneIsUnknown() throws Exception {
    heat(SUM);

    assertThatThrownBy(() -> result("SELECT prize FROM t"))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.COLUMN_NOT_FOUND);
              assertThat(e.hint()).contains("price");
            });
  }

  @Test
  void shouldExposeHotTablesOnlyThroughTheirViews() throws Exception {
    heat(SUM);

    for (String name : List.of("weir_hot_1.main.t", "weir_hot_1.t", "weir.weir_hot_1.t")) {
      assertThatThrownBy(() -> result("SELECT * FROM " + name))
          .as(name)
          .isInstanceOfSatisfying(
              WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.TABLE_NOT_FOUND));
    }
  }

  @Test
  void shouldAddColumnsThatAreQueriedLater() throws Exception {
    heat(SUM);

    assertThat(heat("SELECT sum(price) FROM t WHERE name < 'n1000'")).isEqualTo("[[27.75]]");

    assertThat(isHot(SUM)).isTrue();
    assertThat(node.metrics().getSampleValue("weir_hot_tables")).isEqualTo(1);
  }

  @Test
  void shouldLoadAppendedRowsIncrementally() throws Exception {
    heat(SUM);

    node.warehouse().insert("t", "VALUES (6000, 'x', 1.0), (NULL, 'zz', NULL)");

    assertThat(isHot(SUM)).isFalse();
    assertThat(heat(SUM)).isEqualTo("[[4171833,\"x\"]]");
    assertThat(result("SELECT count(*), count(id) FROM t")).isEqualTo("[[5002,5001]]");
    assertThat(isHot("SELECT count(*), count(id) FROM t")).isTrue();
  }

  @Test
  void shouldRebuildWhenDataFilesWereRemoved() throws Exception {
    heat(SUM);
    Table table = node.warehouse().meta().catalog().loadTable(TestingIcebergWarehouse.id("t"));
    var first = table.currentSnapshot().addedDataFiles(table.io()).iterator().next();

    node.warehouse().insert("t", "VALUES (3, 'only', 1.0)");
    table.refresh();
    table.newDelete().deleteFile(first).commit();

    assertThat(heat(SUM)).isEqualTo("[[3,\"only\"]]");
  }

  @Test
  void shouldUseTheRowGroupSizeOfTheTable() throws Exception {
    // Given
    Table table = node.warehouse().meta().catalog().loadTable(TestingIcebergWarehouse.id("t"));
    table.updateProperties().set("weir.row-group-rows", "3000").commit();
    String lookup = "SELECT name FROM t WHERE id = 4500";

    // When
    assertThat(heat(lookup)).contains("n4500");
    long rowsRead = node.run(TestingEngine.uncached(lookup)).status().stats().rowsRead();
    node.warehouse().insert("t", "SELECT range, 'm' || range, 0.0 FROM range(5000, 10000)");

    // Then
    assertThat(rowsRead).isBetween(1L, 2_048L);
    assertThat(heat("SELECT count(name), sum(id) FROM t")).contains("10000", "49995000");
    assertThat(node.metrics().getSampleValue("weir_hot_refreshes_total")).isEqualTo(1);
  }

  @Test
  void shouldReadOtherColumnsAfterCachedColumnIsRenamed() throws Exception {
    heat(SUM);
    Table table = node.warehouse().meta().catalog().loadTable(TestingIcebergWarehouse.id("t"));

    table.updateSchema().renameColumn("name", "label").commit();

    assertThat(isHot("SELECT sum(id) FROM t")).isTrue();
    assertThat(result("SELECT sum(id) FROM t")).isEqualTo("[[12497500]]");
    assertThat(result("SELECT max(label) FROM t")).isEqualTo("[[\"n999\"]]");
  }

  @Test
  void shouldReadJsonIntervalsAndEnumsWithTheirTypes() throws Exception {
    Table table =
        node.warehouse()
            .table(
                "typed",
                optional(1, "body", Types.StringType.get()),
                optional(2, "span", Types.StringType.get()),
                optional(3, "size", Types.StringType.get()));
    table
        .updateProperties()
        .set(ColumnTypes.PREFIX + 1, "JSON")
        .set(ColumnTypes.PREFIX + 2, "INTERVAL")
        .set(ColumnTypes.PREFIX + 3, "ENUM('s', 'l')")
        .commit();
    node.warehouse()
        .insert(
            "typed",
            "SELECT json_object('n', range)::VARCHAR, range || ' days', ['s', 'l'][range % 2 + 1] FROM range(5000)");
    String size = "SELECT max(size) FROM typed";

    assertThat(heat(size)).isEqualTo("[[\"l\"]]");
    assertThat(
            heat(
                "SELECT max(body.n::INT), min(span) FROM typed WHERE span > '9 days' AND size = 's'"))
        .isEqualTo("[[4998,\"P10D\"]]");

    table.updateProperties().remove(ColumnTypes.PREFIX + 3).commit();
    assertThat(heat(size)).isEqualTo("[[\"s\"]]");
  }

  @Test
  void shouldFollowSchemaChanges() throws Exception {
    heat(SUM);
    assertThat(result("SELECT min(price), min(id) FROM t")).isEqualTo("[[0.0,0]]");
    Table table = node.warehouse().meta().catalog().loadTable(TestingIcebergWarehouse.id("t"));

    table.updateSchema().renameColumn("name", "label").deleteColumn("price").commit();
    table.updateSchema().addColumn("name", Types.IntegerType.get()).commit();

    assertThat(result("SELECT max(name), max(label) FROM t")).isEqualTo("[[null,\"n999\"]]");
    assertThat(heat("SELECT max(name), max(label), sum(id) FROM t"))
        .isEqualTo("[[null,\"n999\",12497500]]");
  }

  @Test
  void shouldReadEachSnapshotCorrectly() throws Exception {
    heat(SUM);
    Table table = node.warehouse().meta().catalog().loadTable(TestingIcebergWarehouse.id("t"));
    long then = table.currentSnapshot().snapshotId();
    node.warehouse().insert("t", "VALUES (6000, 'x', 1.0)");

    String both =
        "SELECT (SELECT max(id) FROM t), (SELECT max(id) FROM t AT (VERSION => " + then + "))";

    assertThat(result(both)).isEqualTo("[[6000,4999]]");
    heat("SELECT max(id), max(name) FROM t");
    assertThat(heat(both)).isEqualTo("[[6000,4999]]");
  }

  @Test
  void shouldFallBackToDataFilesWhenAHotFileIsCorrupt() throws Exception {
    node.warehouse().table("many", optional(1, "id", Types.LongType.get()));
    node.warehouse().insert("many", "SELECT hash(range) % 1000000007 FROM range(500000)");
    String first = "SELECT count(id) FROM (SELECT id FROM many LIMIT 10)";
    String all = "SELECT sum(id), count(DISTINCT id % 1000) FROM many";
    String response = result(all);
    heat(first);
    assertThat(isHot(all)).isTrue();
    Path file = files().getFirst();

    // Corrupt the hot tier file beyond its first megabyte, which DuckDB has mostly not read yet.
    int retained = 1 << 20;
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(new byte[(int) Files.size(file) - retained]), retained);
    }

    assertThat(result(all)).isEqualTo(response);
    assertThat(isHot(all)).isFalse();
    assertThat(node.metrics().getSampleValue("weir_hot_tables")).isZero();
  }

  @Test
  void shouldStayWithinItsLimit() throws Exception {
    stop();
    open(400_000);
    for (int i = 0; i < 6; i++) {
      createTable("u" + i);
    }

    for (int i = 0; i < 6; i++) {
      heat("SELECT sum(id), max(name) FROM u" + i);
      assertThat(hotBytes()).isLessThanOrEqualTo(400_000);
    }
    assertThat(node.metrics().getSampleValue("weir_hot_tables")).isLessThan(6);
  }

  @Test
  void shouldServeConcurrentQueriesDuringEvictions() throws Exception {
    stop();
    open(300_000);
    for (int i = 0; i < 4; i++) {
      createTable("u" + i);
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      List<Future<?>> all = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        String table = "u" + i;
        all.add(
            threads.submit(
                () -> {
                  for (int round = 0; round < 400; round++) {
                    QueryRequest requested =
                        TestingEngine.uncached(
                            "SELECT sum(id) + "
                                + round
                                + (round % 7 == 0 ? ", max(name)" : "")
                                + " FROM "
                                + table);
                    assertThat(TestingNode.json(node.run(requested)))
                        .startsWith("[[" + (12_497_500 + round));
                  }
                }));
      }
      for (Future<?> one : all) {
        one.get();
      }
    }
    assertThat(hotBytes()).isLessThanOrEqualTo(300_000);
    // The tables do not all fit, so some were evicted.
    assertThat(node.metrics().getSampleValue("weir_hot_fills_total"))
        .isGreaterThan(node.metrics().getSampleValue("weir_hot_tables"));
  }

  /**
   * Covers two cases: a size limit of zero, and a setting that requires the whole disk to stay
   * free, which leaves the hot tier only 50 kB.
   */
  @ParameterizedTest
  @CsvSource({"0, 0", "1000000, 1"})
  void shouldLoadNothingWithoutSpace(long bytesMax, double diskFreeShare) throws Exception {
    stop();
    open(bytesMax, diskFreeShare);

    for (int read = 0; read < 200; read++) {
      assertThat(result(SUM)).isEqualTo("[[4165833,\"n999\"]]");
    }

    assertThat(isHot(SUM)).isFalse();
    assertThat(files()).isEmpty();
  }

  @Test
  void shouldFollowDeletesAndUpdatesWithoutReadingUnchangedFiles() throws Exception {
    Table table = node.warehouse().meta().catalog().loadTable(TestingIcebergWarehouse.id("t"));
    DataFile first = table.currentSnapshot().addedDataFiles(table.io()).iterator().next();
    DataFile second = node.warehouse().insert("t", "VALUES (6000, 'x', 1.0), (6003, 'y', 1.0)");
    TestingDeletes deletes = new TestingDeletes(node.warehouse(), folder);
    assertThat(heat(SUM)).isEqualTo("[[4177836,\"y\"]]");

    deletes.byPosition("t", first, List.of(3L, 999L));
    DataFile third = node.warehouse().insert("t", "VALUES (3, 'z', 1.0), (9000, 'w', 1.0)");
    assertThat(heat(SUM)).isEqualTo("[[4185837,\"z\"]]");
    deletes.byPosition("t", third, List.of(0L));
    deletes.byPosition("t", second, List.of(1L));
    assertThat(heat(SUM)).isEqualTo("[[4179831,\"x\"]]");
    table.newDelete().deleteFile(second).commit();
    assertThat(heat(SUM)).isEqualTo("[[4173831,\"w\"]]");

    assertThat(node.metrics().getSampleValue("weir_hot_fills_total")).isEqualTo(4);
    assertThat(node.metrics().getSampleValue("weir_hot_refreshes_total")).isEqualTo(3);
  }

  @Test
  void shouldReturnDeletedRowsAgainAfterARollback() throws Exception {
    Table table = node.warehouse().meta().catalog().loadTable(TestingIcebergWarehouse.id("t"));
    DataFile file = table.currentSnapshot().addedDataFiles(table.io()).iterator().next();
    long intact = table.currentSnapshot().snapshotId();
    TestingDeletes deletes = new TestingDeletes(node.warehouse(), folder);
    deletes.byPosition("t", file, List.of(3L));
    assertThat(heat(SUM)).isEqualTo("[[4165830,\"n999\"]]");

    table.refresh();
    table.manageSnapshots().rollbackTo(intact).commit();
    deletes.byPosition("t", file, List.of(6L));

    assertThat(heat(SUM)).isEqualTo("[[4165827,\"n999\"]]");
    assertThat(node.metrics().getSampleValue("weir_hot_refreshes_total")).isZero();
  }
}
