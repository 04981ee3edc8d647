package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingTrinoCluster.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.filter.TableFilter.Operator;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.TableUse;
import dev.weir.contracts.testing.FaultReport;
import dev.weir.contracts.trino.TrinoProperties;
import dev.weir.engine.task.DemandSnapshot;
import dev.weir.server.testing.TestingQueryRunner;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a gateway in front of a Trino cluster. A native cluster supplies the expected rows. */
@Tag("long") // starts Trino
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TrinoClusterIT {
  private static final int FAULTS = Order.DEFAULT + 1;
  private static final String ENDLESS =
      "SELECT count(*) FROM numbers a, numbers b, numbers c WHERE a.n + b.n + c.n = a.n * b.n * c.n + 7";

  @TempDir static Path root;
  private static TestingTrinoCluster big;

  @BeforeAll
  static void start() throws Exception {
    big = new TestingTrinoCluster(root);
    onNative(
        "CREATE TABLE numbers AS SELECT range AS n FROM range(10000)",
        """
        CREATE TABLE typed (id INTEGER PRIMARY KEY, flag BOOLEAN, big BIGINT, f FLOAT, d DOUBLE, money DECIMAL(38,10),
          s VARCHAR, bytes BLOB, born DATE, clock TIME, ts TIMESTAMP, tz TIMESTAMPTZ, u UUID, list INTEGER[],
          m MAP(VARCHAR, DATE), st STRUCT(a BIGINT, "b c" VARCHAR[]))""",
        """
        INSERT INTO typed VALUES
          (1, true, 9223372036854775807, 0.1, 0.1, '9999999999999999999999999999.9999999999', 'it''s 😀', 'a\\x00b',
           '2026-01-31', '23:59:59.999999', '2026-01-31 12:00:00.000001', '2026-01-31 23:30:00.123456+00',
           '123e4567-e89b-12d3-a456-426614174000', [1, NULL], MAP {'k': DATE '1969-12-31'}, {'a': 1, 'b c': ['x', NULL]}),
          (2, false, -9223372036854775808, 'NaN', 'NaN', '-0.0000000001', '', '', '0001-01-01', '00:00:00',
           '1969-12-31 23:59:59.999999', '1900-01-01 00:00:00+00', '00000000-0000-0000-0000-000000000000', [], MAP {},
           {'a': NULL, 'b c': NULL})""",
        "INSERT INTO typed (id) VALUES (3)");
  }

  @AfterAll
  static void stop() throws Exception {
    big.close();
  }

  @AfterEach
  void resetLimits() throws Exception {
    big.limit(cluster -> cluster);
  }

  private static void onNative(String... statements) {
    Stream.of(statements).forEach(big.cluster()::run);
  }

  @Test
  void shouldReturnEveryColumnTypeLikeDuckDb() {
    QueryRequest all = request("SELECT * FROM typed ORDER BY id");

    assertThat(big.sameRows(all)).contains("😀");
    assertThat(big.gateway().describe(all).columns())
        .isEqualTo(big.gateway().run(all).status().columns());
    assertThat(big.gateway().run(all).status().columns().subList(0, 15))
        .isEqualTo(big.gateway().run(all.withCluster(null)).status().columns().subList(0, 15));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      TINYINT '-128', SMALLINT '7', NULL | (-128)::TINYINT, 7::SMALLINT, NULL
      -infinity(), REAL '1.17549435E-38' | '-inf'::DOUBLE, '1.17549435E-38'::FLOAT
      CAST('a' AS CHAR(2)), IPADDRESS '10.0.0.1', TIME '01:02:03+04:00' | 'a ', '10.0.0.1', '01:02:03+04:00'
      JSON '{"a":1}' | '{"a":1}'::JSON
      INTERVAL -'1-2' YEAR TO MONTH, INTERVAL '1 02:03:04.005' DAY TO SECOND | INTERVAL '-14 months', INTERVAL '1 day 02:03:04.005'
      TIMESTAMP '1960-01-31 12:00:00.123456789' | '1960-01-31 12:00:00.123456789'::TIMESTAMP_NS
      TIMESTAMP '2026-07-01 12:00:00 Europe/Berlin' | '2026-07-01 10:00:00+00'::TIMESTAMPTZ
      DATE '12345-01-02' | DATE '12345-01-02'
      ROW(1, ARRAY[ROW('x'), NULL]) | {field0: 1, field1: [{field0: 'x'}, NULL]}
      MAP(ARRAY[1.50], ARRAY[MAP(ARRAY[true], ARRAY[X'ff'])]) | MAP {1.50: MAP {true: '\\xFF'::BLOB}}
      """)
  void shouldReturnTheOtherTypesOfTrino(String trino, String duck) {
    assertThat(big.rows("SELECT " + trino))
        .isEqualTo(big.rows(request("SELECT " + duck).withCluster(null)));
  }

  @Test
  void shouldRefuseValuesThatItCannotReturnExactly() {
    big.fail(
        request("SELECT TIMESTAMP '2026-01-31 12:00:00.123456789012' AS t"),
        ErrorCode.VALUE_ERROR,
        "column t");
    big.fail(
        request("SELECT TIMESTAMP '2026-10-25 00:30:00 UTC' AT TIME ZONE 'Europe/Berlin'"),
        ErrorCode.VALUE_ERROR,
        "UTC");
    big.fail(
        request("SELECT approx_set(n) AS h FROM numbers"), ErrorCode.TYPE_MISMATCH, "HyperLogLog");
  }

  @Test
  void shouldStreamAResultOfSeveralPages() {
    big.sameRows(request("SELECT n, n / 7e0, CAST(n AS VARCHAR) FROM numbers ORDER BY n"));
    QueryStats stats =
        big.gateway()
            .run(request("SELECT a.n, ARRAY[b.n] FROM numbers a, numbers b WHERE b.n < 40"))
            .status()
            .stats();

    assertThat(stats.rowsReturned()).isEqualTo(400_000);
  }

  static Stream<TableFilter> filters() {
    return Stream.of(
        filter("s", Operator.IN, "it's 😀", null),
        filter("S", Operator.NOT_IN, ""),
        filter("s", Operator.NONE_OF, ""),
        filter("id", Operator.IN, "1", 3L),
        filter("id", Operator.GE, new BigDecimal("1.5")),
        filter("flag", Operator.EQ, "true"),
        filter("f", Operator.IN, "0.1"),
        filter("d", Operator.GT, 5.0),
        filter("d", Operator.LE, new BigDecimal("0.1")),
        filter("money", Operator.LT, 0L),
        filter("born", Operator.BETWEEN, "2026-01-01", "2026-01-31"),
        filter("ts", Operator.LE, "2026-01-31T12:00"),
        filter("tz", Operator.GE, "2026-02-01"),
        filter("tz", Operator.LE, "2026-01-31T23:00+01:00"),
        filter("u", Operator.EQ, "123e4567-e89b-12d3-a456-426614174000"),
        filter("list", Operator.IS_NULL));
  }

  private static TableFilter filter(String column, Operator operator, Object... values) {
    return new TableFilter("typed", column, operator, Arrays.asList(values));
  }

  @ParameterizedTest
  @MethodSource("filters")
  void shouldApplyFiltersLikeDuckDb(TableFilter filter) {
    QueryRequest query =
        request(
            "SELECT typed.id FROM typed JOIN default.typed t ON t.id >= typed.id GROUP BY 1 ORDER BY 1");

    assertThat(
            big.sameRows(
                query.withFilters(List.of(filter)).withTimeZone(ZoneId.of("Europe/Berlin"))))
        .isNotIn("[]", "[[1],[2],[3]]");
  }

  @Test
  void shouldRefuseAFilterThatCannotBeAppliedExactly() {
    QueryRequest query = request("TABLE typed");

    big.fail(
        query.withFilters(List.of(filter("id", Operator.EQ, "1.5"))),
        ErrorCode.TYPE_MISMATCH,
        "typed.id");
    big.fail(
        query.withFilters(List.of(filter("idd", Operator.EQ, 1L))),
        ErrorCode.COLUMN_NOT_FOUND,
        "Did you mean id?");
  }

  @Test
  void shouldBindAndDescribeParameters() {
    QueryRequest query =
        request("SELECT id, $3 FROM typed WHERE s = $2 AND born = $1 AND id <> $3 LIMIT $3;");

    assertThat(
            big.sameRows(query.withParameters(List.of(LocalDate.of(2026, 1, 31), "it's 😀", 5L))))
        .isEqualTo("[[1,5]]");
    StatementDescription described =
        big.gateway().describe(request("SELECT money FROM typed WHERE born = ? AND s = ? LIMIT ?"));
    assertThat(described.parameterTypes()).containsExactly("DATE", "VARCHAR", "BIGINT");
    assertThat(described.columns())
        .containsExactly(new ResultColumn("money", "DECIMAL(38,10)", true));
    big.fail(query, ErrorCode.BAD_REQUEST, "3 parameters");
  }

  @Test
  void shouldUseTheSessionOfTheCaller() {
    onNative("CREATE SCHEMA \"Sales\"", "CREATE TABLE \"Sales\".\"Orders\" AS SELECT 7 AS n");
    QueryRequest inSales =
        new QueryRequest(
            TestingQueryRunner.ADMIN,
            "SELECT n, current_schema, current_user, current_timezone() FROM orders",
            List.of(),
            List.of(),
            "Sales",
            Origin.of(Origin.Kind.REST),
            "big",
            null,
            0,
            0,
            true);

    assertThat(big.rows(inSales.withTimeZone(ZoneId.of("Asia/Tokyo"))))
        .isEqualTo("[[7,\"Sales\",\"admin\",\"Asia/Tokyo\"]]");
  }

  @Test
  void shouldReadSnapshotsAndTheCurrentSchema() {
    onNative("CREATE TABLE changing (id INTEGER PRIMARY KEY, a VARCHAR)");
    assertThat(big.rows("TABLE changing")).isEqualTo("[]");
    onNative("INSERT INTO changing VALUES (1, 'x'), (2, 'y')");
    String first =
        big.gateway()
            .run(request("TABLE changing"))
            .status()
            .stats()
            .tables()
            .getFirst()
            .snapshotId();
    onNative("DELETE FROM changing WHERE id = 2", "ALTER TABLE changing RENAME COLUMN a TO b");

    assertThat(big.rows("SELECT b FROM changing")).isEqualTo("[[\"x\"]]");
    assertThat(big.rows("SELECT count(*) FROM changing FOR VERSION AS OF " + first))
        .isEqualTo("[[2]]");
    big.rows("ALTER TABLE changing CREATE TAG \"it's first\" AS OF VERSION " + first);
    assertThat(big.rows("SELECT count(*) FROM changing FOR VERSION AS OF 'it''s first'"))
        .isEqualTo(big.rows("SELECT count(*) FROM changing FOR VERSION AS OF " + first));
    assertThat(big.rows("EXPLAIN SELECT * FROM changing FOR VERSION AS OF " + first))
        .contains("default.changing: snapshot=" + first);
  }

  @Test
  void shouldCacheResultsByEngineAndSnapshot() {
    onNative("CREATE TABLE halves AS SELECT 1 AS n");
    QueryRequest half = request("SELECT sum(n) / 2 FROM halves");

    assertThat(big.rows(half.withCluster(null))).isEqualTo("[[0.5]]");
    assertThat(big.rows(half)).isEqualTo("[[0]]");
    assertThat(
            big.gateway()
                .run(request("SELECT sum(n)/2 /* again */ FROM halves"))
                .status()
                .stats()
                .cacheHit())
        .isTrue();
    onNative("INSERT INTO halves VALUES (3)");
    assertThat(big.rows(half)).isEqualTo("[[2]]");
    assertThat(big.rows("SELECT uuid()")).isNotEqualTo(big.rows("SELECT uuid()"));
  }

  @Test
  void shouldReportStagesAndNodes() {
    String sql = "SELECT n % 3, count(*) FROM numbers GROUP BY 1";
    QueryStats stats = big.gateway().run(request(sql)).status().stats();

    assertThat(stats.stages()).hasSizeGreaterThan(1).allMatch(stage -> stage.nodes() == 1);
    assertThat(stats.rowsRead()).isEqualTo(10_000);
    assertThat(stats.bytesRead()).isPositive();
    assertThat(big.rows("EXPLAIN ANALYZE " + sql))
        .contains("Fragment", "Stage 1: nodes=1", "default.numbers: snapshot=");
  }

  @Test
  void shouldMapErrorsToTheTextOfTheUser() {
    onNative("CREATE VIEW a_view AS SELECT 1 AS a");

    assertThat(
            big.fail(
                    request("SELECT 1\nFROM typed WHERE s = '😀' AND nope"),
                    ErrorCode.COLUMN_NOT_FOUND,
                    "nope")
                .position())
        .isEqualTo(new SourcePosition(2, 31, 4));
    big.fail(
        request("SELECT id::VARCHAR FROM typed"), ErrorCode.SYNTAX_ERROR, "Trino's SQL dialect");
    big.fail(
        request("SELECT list_value(1)"),
        ErrorCode.SYNTAX_ERROR,
        "list_value",
        "Trino's SQL dialect");
    big.fail(
        request("SELECT 1 FROM typed WHERE id IN (1, 2, ?)")
            .withParameters(Collections.singletonList(null)),
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "contains NULL");
    big.fail(request("SELECT 1 / (id - 1) FROM typed"), ErrorCode.VALUE_ERROR, "zero");
    big.fail(
        request("SELECT * FROM a_view"), ErrorCode.STATEMENT_NOT_SUPPORTED, "DuckDB's SQL dialect");
    big.fail(
        request("SELECT * FROM information_schema.tables"),
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "system view");
  }

  @Test
  void shouldWriteTheRowsOfTrino() {
    big.rows("CREATE TABLE copied PRIMARY KEY (id) AS SELECT * FROM typed");
    big.rows("CREATE TABLE none AS SELECT id FROM typed WHERE false");
    big.rows(
        request(
                "WITH t AS (SELECT max(id) AS m FROM copied) INSERT INTO copied (id, d) SELECT m + ?, 1 / 2 FROM t")
            .withParameters(List.of(1L)));
    big.fail(request("INSERT INTO copied SELECT * FROM typed"), ErrorCode.PRIMARY_KEY_DUPLICATE);

    assertThat(big.sameRows(request("SELECT * FROM copied WHERE id < 4 ORDER BY id")))
        .isEqualTo(big.rows("SELECT * FROM typed ORDER BY id"));
    assertThat(big.sameRows(request("SELECT d FROM copied WHERE id = 4"))).isEqualTo("[[0.0]]");
    assertThat(big.rows("TABLE none")).isEqualTo("[]");
    assertThat(
            big.fail(
                    request("INSERT INTO none\nSELECT nope FROM typed"), ErrorCode.COLUMN_NOT_FOUND)
                .position())
        .isEqualTo(new SourcePosition(2, 8, 4));
    assertThat(big.gateway().listTableUses(Map.of()).getFirst().uses())
        .flatMap(TableUse::made)
        .anyMatch(
            write ->
                write.target().equals("default.copied")
                    && write.sources().equals(List.of("default.typed")));
  }

  @Test
  void shouldWriteAResultOfSeveralFiles() {
    big.rows(
        "CREATE TABLE wide AS SELECT n, x, rpad('', 1000, 'x') AS pad FROM numbers, UNNEST(sequence(1, 4)) t (x)");

    assertThat(big.sameRows(request("SELECT count(*), sum(n * x), min(length(pad)) FROM wide")))
        .isEqualTo("[[40000,499950000,1000]]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE typed SET d = 1 / 2",
        "DELETE FROM typed",
        "OPTIMIZE TABLE typed",
        "MERGE INTO typed USING numbers ON id = n WHEN MATCHED THEN DELETE",
        "COPY typed FROM 'bucket:incoming/a.csv' (FORMAT csv)",
        "CREATE DYNAMIC TABLE d TARGET_LAG = '1 minute' AS SELECT 1 / 2 AS half FROM typed",
        "INSERT INTO typed (id) VALUES (1) ON CONFLICT DO NOTHING",
        "CREATE VIEW v AS SELECT 1 / 2 AS half"
      })
  void shouldRefuseOtherWrites(String sql) {
    big.fail(
        request(sql),
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "Trino's SQL dialect",
        "applies: default.");
  }

  @Test
  void shouldApplyTheLimitsOfTheCluster() throws Exception {
    assertThat(
            big.gateway()
                .run(request("SELECT n + 1 FROM numbers").withRowsMax(5))
                .status()
                .stats()
                .truncated())
        .isTrue();
    big.fail(
        request(
            "SELECT cardinality(array_agg(rpad('', 100000, CAST(a.n + b.n AS VARCHAR)))) FROM numbers a, numbers b WHERE b.n < 100"),
        ErrorCode.OUT_OF_MEMORY);

    big.limit(cluster -> cluster.setResultRowsMax(10));
    big.fail(request("SELECT n + 2 FROM numbers"), ErrorCode.RESULT_TOO_LARGE, "resultRowsMax");

    big.limit(cluster -> cluster.setStatementTimeoutMillis(1_000));
    big.fail(request(ENDLESS), ErrorCode.DEADLINE_EXCEEDED, "statementTimeout");
  }

  @Test
  void shouldAnswerAHealthCheckAsTrinoDoes() {
    QueryRequest inGateway = request("SELECT 1");
    QueryRequest inTrino = request("SELECT (1)");

    assertThat(big.rows(inGateway)).isEqualTo(big.rows(inTrino));
    assertThat(big.gateway().run(inGateway).status().columns())
        .isEqualTo(big.gateway().run(inTrino).status().columns());
  }

  @Test
  void shouldQueueAndCancelQueries() throws Exception {
    big.limit(cluster -> cluster.setConcurrentQueriesMax(1).setQueueMax(1));
    QueryHandle running = startEndless();
    QueryHandle queued = big.gateway().submit(request("SELECT 41 + 1"));
    TestingCluster.await(() -> big.demand().queued() == 1);
    big.fail(request("SELECT 43"), ErrorCode.QUEUE_FULL, "queueMax");
    assertThat(big.runningInTrino()).isPositive();

    long start = System.nanoTime();
    running.cancel();

    assertThat(running.await().state()).isEqualTo(QueryState.CANCELLED);
    System.out.println(
        "FIGURE cancel of a Trino query: "
            + Duration.ofNanos(System.nanoTime() - start).toMillis()
            + " ms");
    assertThat(queued.await().error()).isNull();
    TestingCluster.await(() -> big.runningInTrino() == 0);
  }

  private static QueryHandle startEndless() throws InterruptedException {
    QueryHandle query = big.gateway().submit(request(ENDLESS));
    TestingCluster.await(
        () -> query.status().stats().rowsRead() > 0 || query.status().state().isFinal());
    return query;
  }

  @Test
  @Order(FAULTS)
  void shouldHoldAQueryWhoseLastWorkerIsKilled() throws Exception {
    QueryHandle query = startSlow();

    big.trino().workers().getFirst().kill();
    TestingCluster.await(() -> big.demand().equals(new DemandSnapshot("big", 1, 0, 1, 0)));
    FaultReport report = new FaultReport("Trino's last worker is killed");
    report.startRecovery();
    big.trino().addWorker();

    assertThat(query.await().error()).isNull();
    assertThat(TestingQueryRunner.json(query)).isEqualTo("[[10000]]");
    report.endRecovery();
    report.failedRequests(0, 1).print();
  }

  @Test
  @Order(FAULTS + 1)
  void shouldHoldAQueryWhoseCoordinatorIsKilled() throws Exception {
    QueryHandle query = startSlow();

    big.trino().coordinator().kill();
    TestingCluster.await(() -> big.demand().held() == 1);
    // Neither a check nor an invalid query waits for the cluster.
    QueryRequest check =
        QueryRequest.of(TestingQueryRunner.ADMIN, "TABLE typed", Origin.of(Origin.Kind.DASHBOARD));
    assertThat(big.gateway().describe(check.withCluster("big")).tables())
        .containsExactly("default.typed");
    big.fail(request("TABLE missing"), ErrorCode.TABLE_NOT_FOUND);
    FaultReport report = new FaultReport("Trino's coordinator is killed");
    report.startRecovery();
    big.trino().coordinator().restart();

    assertThat(query.await().error()).isNull();
    assertThat(TestingQueryRunner.json(query)).isEqualTo("[[10000]]");
    report.endRecovery();
    report.failedRequests(0, 1).print();
  }

  @Test
  @Order(FAULTS + 2)
  void shouldFailAQueryThatDoesNotGetItsMinimumOfWorkers() throws Exception {
    // The operator sets the first property from autoscaling.activeMin. The second is 5m by default.
    big.trino()
        .coordinator()
        .append(
            TrinoProperties.CONFIG,
            Map.of(
                "query-manager.required-workers", "2",
                "query-manager.required-workers-max-wait", "3s"));
    big.trino().coordinator().restart();

    big.fail(job("SELECT max(n) + 3 FROM numbers"), ErrorCode.UNAVAILABLE, "at least 2 workers");
  }

  /** Starts a query that takes several seconds, and returns when Trino has scheduled it. */
  private static QueryHandle startSlow() throws InterruptedException {
    QueryHandle query =
        big.gateway()
            .submit(
                job(
                    "SELECT count(*) FROM numbers a, numbers b WHERE bitwise_xor(a.n, b.n) < rand()"));
    TestingCluster.await(() -> !query.status().stats().stages().isEmpty());
    return query;
  }

  /** Returns the request of a background job, whose deadline outlasts the start of a process. */
  private static QueryRequest job(String sql) {
    return QueryRequest.of(TestingQueryRunner.ADMIN, sql, Origin.of(Origin.Kind.JOB))
        .withCluster("big");
  }
}
