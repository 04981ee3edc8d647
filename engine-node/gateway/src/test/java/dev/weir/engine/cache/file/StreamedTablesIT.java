package dev.weir.engine.cache.file;

import static dev.weir.engine.testing.TestingNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests queries on a table whose only data file is several times as large as the file cache. The
 * expected rows come from a plain DuckDB with the same table.
 */
@Timeout(300)
class StreamedTablesIT {
  private static final long CACHE_BYTES = 600_000;
  private static final Caller ADMIN = TestingCallers.admin("default", "admin", "Admin");
  private static final String BIG =
      "SELECT range AS id, (hash(range) >> 1)::BIGINT AS h, (range % 7)::INTEGER AS kind,"
          + " CASE WHEN range % 5 > 0 THEN md5(range::VARCHAR) END AS text,"
          + " {'n': range % 3, 'tags': [range % 2, NULL]} AS nested, MAP {'k': range % 4} AS m,"
          + " (range % 1000 / 8)::DECIMAL(9,3) AS price FROM range(100000)";
  private static final String KINDS =
      "SELECT range::INTEGER AS kind, 'k' || range AS name FROM range(7)";
  private static final String DELETE = "DELETE FROM big WHERE id % 1000 = 1";
  private static final String SCAN = "SELECT max(text), min(h) FROM big";

  @TempDir static Path root;
  private static TestingGatedStore store;
  private static TestingNode node;
  private static EngineConfig config;
  private static Connection duck;

  @BeforeAll
  static void start() throws Exception {
    store = new TestingGatedStore(root.resolve("store"));
    node =
        TestingNode.withStatements(
            root,
            new TestingIcebergWarehouse(root, store),
            plain -> {
              config =
                  plain
                      .withCaches(plain.caches().withFileBytesMax(CACHE_BYTES).withHotBytesMax(0))
                      .withAdmission(new EngineConfig.Admission(64, 200, 300_000));
              return config;
            });
    node.administer("CREATE TABLE big PRIMARY KEY (id) WITH (row_group_rows = 4096) AS " + BIG);
    node.administer("CREATE TABLE kinds PRIMARY KEY (kind) AS " + KINDS);
    node.administer(DELETE);
    duck = DriverManager.getConnection("jdbc:duckdb:");
    try (Statement statement = duck.createStatement()) {
      statement.execute("CREATE TABLE big AS " + BIG);
      statement.execute("CREATE TABLE kinds AS " + KINDS);
      statement.execute(DELETE);
    }
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
    duck.close();
  }

  @AfterEach
  void requireReleased() throws IOException {
    store.gate(false);
    store.recover();
    assertThat(windowFiles()).isEmpty();
    assertThat(metric("weir_file_cache_bytes")).isLessThan(CACHE_BYTES / 4.0);
    assertThat(metric("weir_file_cache_doubts_total")).isZero();
  }

  private static List<Path> windowFiles() throws IOException {
    try (Stream<Path> files = Files.list(config.cacheFolder())) {
      return files.filter(file -> file.getFileName().toString().startsWith("window-")).toList();
    }
  }

  private static double metric(String name) {
    return node.metrics().getSampleValue(name);
  }

  private static QueryHandle run(String sql) {
    return node.run(TestingEngine.uncached(sql));
  }

  /** Returns a query for the rows of {@code sql} as one text, in their order. */
  private static String asText(String sql) {
    return "SELECT r::VARCHAR FROM (" + sql + ") AS r";
  }

  private static String expected(String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = duck.createStatement();
        ResultSet result = statement.executeQuery(asText(sql))) {
      while (result.next()) {
        rows.add("[\"" + result.getString(1).replace("\\", "\\\\").replace("\"", "\\\"") + "\"]");
      }
    }
    return "[" + String.join(",", rows) + "]";
  }

  private static void assertSameRows(String sql) throws SQLException {
    QueryHandle handle = run(asText(sql));

    assertThat(json(handle)).isEqualTo(expected(sql));
    assertThat(handle.status().stats().bytesFetched()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM big WHERE h % 500 = 0",
        "SELECT name, count(text), sum(a.h % 10) FROM big a JOIN kinds USING (kind)"
            + " WHERE a.id IN (SELECT id + 1 FROM big WHERE h % 3 = 0) GROUP BY 1 ORDER BY 1"
      })
  void shouldReturnTheRowsOfDuckDb(String sql) throws SQLException {
    assertSameRows(sql);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT count(*), (SELECT max(text) FROM big) FROM big",
        "SELECT * FROM big LIMIT 5 OFFSET 70000",
        "SELECT * FROM big ORDER BY h DESC LIMIT 7",
        "SELECT * FROM big WHERE id BETWEEN 20000 AND 70000 AND text LIKE 'abc%'",
        "SELECT * FROM (SELECT row_number() OVER () AS n, id, text FROM big) WHERE n % 9999 = 0",
        "SELECT count(*), max(b.text) FROM big a JOIN big b ON a.h = b.h AND a.price > 100",
        "SELECT max(text) FROM big UNION ALL SELECT min(text) FROM big"
            + " UNION ALL SELECT max(text) FROM big UNION ALL SELECT max(h)::VARCHAR FROM big",
        "WITH t AS (SELECT kind, max(text) AS text FROM big GROUP BY 1)"
            + " SELECT * FROM t JOIN t AS u USING (text) ORDER BY 1",
        "WITH RECURSIVE r(i, t) AS (SELECT 2::BIGINT, '' UNION ALL"
            + " SELECT id + 1, text FROM r JOIN big ON id = i WHERE i < 5) FROM r ORDER BY 1",
        "SELECT id FROM big a WHERE text = (SELECT max(text) FROM big WHERE kind = a.kind) ORDER BY 1",
        "SELECT nested.n, sum(nested.tags[1]), sum(m['k']), max(text) FROM big GROUP BY 1 ORDER BY 1",
        "SELECT * FROM (PIVOT (SELECT kind, text FROM big) ON kind IN (1, 2) USING max(text))",
        "SELECT EXISTS (FROM big WHERE text LIKE 'ff%'), EXISTS (FROM big WHERE text = 'none')"
      })
  void shouldReturnTheRowsOfDuckDbForOtherPlans(String sql) throws SQLException {
    assertSameRows(sql);
  }

  @Test
  void shouldFetchOneRowGroupForLimit() throws SQLException {
    long rowGroups = 100_000 / 4096;
    long table = run("SELECT max(COLUMNS(*)) FROM big").status().stats().bytesFetched();

    QueryHandle first = run(asText("SELECT * FROM big LIMIT 1"));

    assertThat(json(first)).isEqualTo(expected("SELECT * FROM big LIMIT 1"));
    assertThat(table).isGreaterThan(3 * CACHE_BYTES);
    assertThat(first.status().stats().bytesFetched()).isBetween(1L, table / rowGroups * 3 / 2);
  }

  @Test
  void shouldReportThatATableWasStreamed() {
    String join = "SELECT max(text), max(name) FROM big JOIN kinds USING (kind)";
    double before = metric("weir_file_cache_streamed_bytes_total");

    String plan = json(run("EXPLAIN " + join));
    assertThat(metric("weir_file_cache_streamed_bytes_total")).isEqualTo(before);
    QueryStats stats = run(join).status().stats();

    assertThat(plan)
        .contains("table: default.big, streamed")
        .containsPattern("default.big: [^\"]*, streamed\"")
        .doesNotContainPattern("default.kinds[^\"]*streamed");
    assertThat(stats.filesStreamed()).isEqualTo(1);
    assertThat(stats.rowsRead()).isEqualTo(99_900 + 7);
    assertThat(stats.bytesRead()).isGreaterThan(CACHE_BYTES);
    assertThat(metric("weir_file_cache_streamed_bytes_total") - before).isGreaterThan(CACHE_BYTES);
  }

  @Test
  void shouldReportAFailureOfTheObjectStoreDuringAScan() {
    store.failAfter(10);

    assertThatThrownBy(() -> run(SCAN))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
  }

  @Test
  void shouldCancelAScanThatWaitsForTheObjectStore() throws Exception {
    assertCancelled(TestingEngine.uncached(SCAN));
  }

  @Tag("long")
  @Test
  void shouldCancelAWriteThatWaitsForTheObjectStore() throws Exception {
    String sql = "CREATE TABLE never AS SELECT id, text FROM big";

    assertCancelled(QueryRequest.of(ADMIN, sql, TestingEngine.request(sql).origin()));
  }

  private static void assertCancelled(QueryRequest request) throws Exception {
    run("SELECT text FROM big LIMIT 1"); // caches the footer and the deleted rows
    store.gate(true);
    QueryHandle handle = node.gateway().submit(request);
    store.awaitReads(1);

    handle.cancel();

    assertThat(handle.await().state()).isEqualTo(QueryState.CANCELLED);
    // The scan releases the window although the object store has not responded.
    while (metric("weir_file_cache_bytes") >= CACHE_BYTES / 4.0) {
      LockSupport.parkNanos(1_000_000);
    }
    store.open();
  }

  @Tag("long")
  @Test
  void shouldApplyRowFiltersAndMasks() throws SQLException {
    Caller clerk = TestingCallers.user("default", "clerk", "Clerk");
    node.warehouse()
        .meta()
        .grant(
            clerk.principal(),
            "default.big",
            Policy.newBuilder()
                .addPrivileges(Privilege.SELECT)
                .addRowFilters("h % 2 = 0")
                .putColumnMasks("text", "left(text, 2)")
                .setHash("clerk")
                .build());
    String sql = "SELECT count(*) AS n, max(text) AS t FROM ";

    QueryHandle handle =
        node.run(QueryRequest.of(clerk, asText(sql + "big"), TestingEngine.request(sql).origin()));

    assertThat(json(handle))
        .isEqualTo(expected(sql + "(SELECT left(text, 2) AS text FROM big WHERE h % 2 = 0)"));
  }

  @Test
  void shouldNotLetAStatementCallTheTableFunction() {
    run("SELECT text FROM big LIMIT 1");

    assertThatThrownBy(() -> run("FROM weir_stream(1)"))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("weir_stream")
        .hasMessageNotContaining("cannot stream");
  }

  @Tag("long")
  @Test
  void shouldWriteTheRowsOfAStreamedTable() throws SQLException {
    String rows = "SELECT id, h, text FROM big WHERE kind ";
    node.administer(
        "CREATE TABLE copied PRIMARY KEY (id) WITH (row_group_rows = 4096) AS " + rows + "< 4");
    node.administer("INSERT INTO copied " + rows + ">= 4");
    node.administer("UPDATE copied SET text = 'x' WHERE id = 6");
    node.administer(
        "MERGE INTO copied USING big ON copied.id = big.id"
            + " WHEN MATCHED AND copied.text <> big.text THEN UPDATE SET text = big.text");
    node.administer("DELETE FROM copied WHERE text IN (SELECT text || '!' FROM big)");

    String digest = "SELECT count(*) AS n, bit_xor(hash(id, h, text))::VARCHAR AS x FROM ";
    assertThat(json(run(asText(digest + "copied")))).isEqualTo(expected(digest + "big"));
    node.administer("DROP TABLE copied");
  }

  @Tag("long")
  @Test
  void shouldRunManyScansAtOnceAndRetainTheFilesOfSmallQueries() throws Exception {
    String small = "SELECT max(name) FROM kinds";
    IntFunction<String> sql =
        i ->
            "SELECT max(a.text), count(*) FROM big a "
                + (i % 8 == 0 ? "JOIN big b USING (h)" : "")
                + " WHERE a.kind = "
                + i % 7;
    run(small);

    List<QueryHandle> scans = new ArrayList<>();
    for (int i = 0; i < 64; i++) {
      scans.add(node.gateway().submit(TestingEngine.uncached(asText(sql.apply(i)))));
    }

    for (int i = 0; i < scans.size(); i++) {
      assertThat(run(small).status().stats().bytesFetched()).isZero();
      assertThat(metric("weir_file_cache_bytes")).isLessThanOrEqualTo(CACHE_BYTES);
      assertThat(windowFiles().size()).isLessThan(16);
      assertThat(scans.get(i).await().error()).isNull();
      assertThat(json(scans.get(i))).isEqualTo(expected(sql.apply(i)));
    }
  }
}
