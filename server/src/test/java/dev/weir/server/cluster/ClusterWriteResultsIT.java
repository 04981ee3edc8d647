package dev.weir.server.cluster;

import static dev.weir.server.testing.TestingQueryRunner.ADMIN;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.meta.rest.RestResponse;
import dev.weir.server.cluster.TestingRestWarehouse.Gateway;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.PutCondition;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the same writes in a single process and on a compute node whose gateway commits through
 * Iceberg REST, and compares their results, errors and tables.
 */
@Timeout(180)
class ClusterWriteResultsIT {
  private static final Caller ADA = TestingCallers.user("default", "ada", "Ada", "west");
  private static final CollectorRegistry NODE_METRICS = new CollectorRegistry();

  @TempDir static Path root;
  private static TestingRestWarehouse warehouse;
  private static Gateway single;
  private static Gateway cluster;

  @BeforeAll
  static void start() throws Exception {
    warehouse =
        new TestingRestWarehouse(
            root, StorageConfig.folder(root.resolve("store").toString()), Map.of());
    single = warehouse.startGateway();
    cluster = warehouse.startCluster(NODE_METRICS);
    single.rows("CREATE NAMESPACE alone");
    single.rows("CREATE NAMESPACE remote");
  }

  @AfterAll
  static void stop() throws Exception {
    warehouse.close();
  }

  private static QueryRequest request(Gateway gateway, Caller caller, String sql) {
    String namespace = gateway == single ? "alone" : "remote";
    return new QueryRequest(
        caller,
        sql,
        List.of(),
        List.of(),
        namespace,
        Origin.of(Origin.Kind.CLI),
        null,
        null,
        0,
        0,
        false);
  }

  /** Returns the rows and warnings of a statement, or its error. */
  private static String outcome(Gateway gateway, QueryRequest request) {
    String text;
    try {
      QueryHandle query = gateway.sql().run(request);
      text = json(query) + (query.status().warnings().isEmpty() ? "" : query.status().warnings());
    } catch (WeirException e) {
      text = e.code() + " " + e.getMessage() + " " + e.hint() + " " + e.position();
    }
    return text.replace("alone.", "remote.").replaceAll("rejects/[^\"]+", "report");
  }

  private static String same(Function<Gateway, QueryRequest> request) {
    String remote = outcome(cluster, request.apply(cluster));
    assertThat(remote).isEqualTo(outcome(single, request.apply(single)));
    return remote;
  }

  private static String same(String sql) {
    return same(gateway -> request(gateway, ADMIN, sql));
  }

  /** Like {@link #same}, and asserts that the compute node wrote. */
  private static String written(Function<Gateway, QueryRequest> request) {
    double before = NODE_METRICS.getSampleValue("weir_writes_total");
    String outcome = same(request);
    assertThat(NODE_METRICS.getSampleValue("weir_writes_total")).as(outcome).isEqualTo(before + 1);
    return outcome;
  }

  private static String written(String sql) {
    return written(gateway -> request(gateway, ADMIN, sql));
  }

  private static String upload(Gateway gateway, String name, UploadDirectory.Content content) {
    try {
      return gateway.uploads().store(ADMIN, name, content).reference();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void shouldCreateChangeAndCompactATable() {
    assertThat(
            written(
                "CREATE TABLE t PRIMARY KEY (id) PARTITION BY (bucket(2, id)) AS"
                    + " SELECT range AS id, range * 2 AS n, {'a': [range]} AS s FROM range(100)"))
        .isEqualTo("[[100]]");
    assertThat(written("INSERT INTO T SELECT id + 100, n, s FROM t")).isEqualTo("[[100]]");
    assertThat(written("UPDATE t SET n = -1 WHERE id IN (3, 150)")).isEqualTo("[[2]]");
    assertThat(written("DELETE FROM t WHERE id >= 195")).isEqualTo("[[5]]");
    written(
        "INSERT INTO t (id, n) FROM (VALUES (1, 5), (500, 5)) ON CONFLICT DO UPDATE SET n = t.n + excluded.n");
    written("INSERT OR REPLACE INTO t (id, n) SELECT 2, 1000");
    assertThat(
            written(
                "MERGE INTO t USING (VALUES (0), (600)) v(id) ON t.id = v.id WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT (id, n) VALUES (-v.id, 0)"))
        .isEqualTo("[[2]]");
    written("OPTIMIZE TABLE t");

    assertThat(same("SELECT count(*), sum(n)::BIGINT FROM t")).isEqualTo("[[196,19728]]");
    same("FROM t ORDER BY id");
    assertThat(written("CREATE OR REPLACE TABLE t AS SELECT max(id) AS top FROM t"))
        .isEqualTo("[[1]]");
    assertThat(same("FROM t")).isEqualTo("[[500]]");
    assertThat(written("CREATE OR REPLACE TABLE t AS FROM t WHERE false")).isEqualTo("[[0]]");
    assertThat(same("FROM t")).isEqualTo("[]");
  }

  @Test
  void shouldReadViewsTheCatalogParametersAndTheTimeZone() {
    same("CREATE VIEW digits AS SELECT range AS d FROM range(10)");

    written(
        gateway ->
            request(
                    gateway,
                    ADMIN,
                    "CREATE TABLE mixed AS SELECT (SELECT sum(d)::INT FROM Digits WHERE d > ?) AS n,"
                        + " TIMESTAMPTZ '2025-03-01 23:30:00+00'::DATE AS day, table_type"
                        + " FROM information_schema.tables"
                        + " WHERE table_name = 'digits' LIMIT 1")
                .withParameters(List.of(7L))
                .withTimeZone(ZoneId.of("Asia/Tokyo")));

    assertThat(same("FROM mixed")).isEqualTo("[[17,\"2025-03-02\",\"VIEW\"]]");
    assertThat(cluster.sql().listTableUses(Map.of()).toString())
        .contains("target=remote.mixed", "sources=[remote.digits");
  }

  @Test
  void shouldReportTheSameErrorsAndChangeNothing() {
    same("CREATE TABLE strict (id INT PRIMARY KEY, name VARCHAR NOT NULL)");
    same("INSERT INTO strict VALUES (1, 'one')");

    assertThat(same("INSERT INTO strict SELECT 1, 'again'")).startsWith("PRIMARY_KEY_DUPLICATE");
    assertThat(same("INSERT INTO strict SELECT 2, NULL")).startsWith("NULL_NOT_ALLOWED");
    assertThat(same("UPDATE strict\nSET name = nmae"))
        .startsWith("COLUMN_NOT_FOUND")
        .contains("line=2");
    assertThat(same("INSERT INTO strict FROM strcit")).startsWith("TABLE_NOT_FOUND");
    assertThat(
            outcome(cluster, request(cluster, ADMIN, "CREATE TABLE nowhere.t AS SELECT 1 AS id")))
        .startsWith("NAMESPACE_NOT_FOUND");
    assertThat(
            same(
                "MERGE INTO strict USING (VALUES (1), (1)) v(id) ON strict.id = v.id WHEN MATCHED THEN UPDATE SET name = 'twice'"))
        .doesNotStartWith("[");
    assertThat(same("CREATE TABLE strict AS SELECT 1 AS id")).startsWith("ALREADY_EXISTS");
    assertThat(same("FROM strict")).isEqualTo("[[1,\"one\"]]");
  }

  @Test
  void shouldLoadUploadsAndBucketObjects() throws Exception {
    String csv =
        IntStream.range(0, 60_000)
            .mapToObj(i -> i + ",name " + i + "\n")
            .collect(Collectors.joining("", "id,name\n", ""));
    Function<Gateway, String> large =
        gateway -> upload(gateway, "a.csv", file -> Files.writeString(file, csv));
    Function<Gateway, String> faulty =
        gateway ->
            upload(gateway, "b.csv", file -> Files.writeString(file, "id,name\n-1,a\nx,b\n"));
    warehouse.store().put("in/c.csv", "id,name\n-2,c\n".getBytes(UTF_8), PutCondition.NONE);

    assertThat(
            written(
                gateway ->
                    request(
                        gateway,
                        ADMIN,
                        "COPY loaded FROM '" + large.apply(gateway) + "' (PRIMARY_KEY 'id')")))
        .isEqualTo("[[60000]]");
    assertThat(
            written(
                gateway ->
                    request(
                        gateway,
                        ADMIN,
                        "COPY loaded FROM '" + faulty.apply(gateway) + "' (ON_ERROR report)")))
        .startsWith("[[1,1,\"report\"");
    assertThat(written("COPY loaded FROM 'bucket:in/c.csv'")).isEqualTo("[[1]]");

    assertThat(same("SELECT count(*), sum(id)::BIGINT FROM loaded"))
        .isEqualTo("[[60002,1799969997]]");
    assertThat(root.resolve("compute/uploads")).isEmptyDirectory();
  }

  @Test
  @Tag("long")
  void shouldCopyAnExternalTableWhoseColumnsHaveChanged() throws Exception {
    Path secret = Files.createDirectories(root.resolve("secrets/pg"));
    Files.writeString(secret.resolve("username"), "postgres");
    Files.writeString(secret.resolve("password"), "postgres");
    try (TestingPostgresDatabase postgres = TestingPostgresDatabase.create();
        Connection connection = postgres.connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE stock AS SELECT 1 AS id");
      cluster.rows(
          """
          CREATE CONNECTION pg AS '{"type": "PostgreSQL", "host": "127.0.0.1", "port": %d,
            "database": "%s", "secret": "pg", "requireTls": false}'"""
              .formatted(postgres.port(), postgres.name()));
      statement.execute("ALTER TABLE stock ADD COLUMN units int DEFAULT 12");

      written("CREATE TABLE stock AS FROM pg.public.stock");
    }

    assertThat(same("FROM stock")).isEqualTo("[[1,12]]");
  }

  @Test
  void shouldWriteToTemporaryTablesAndWithinATransaction() {
    same("CREATE TABLE accounts PRIMARY KEY (id) AS SELECT range AS id, 100 AS n FROM range(20)");
    Map<Gateway, Caller> callers = new HashMap<>();
    for (Gateway gateway : List.of(single, cluster)) {
      Caller session = ADMIN.withSession(UUID.randomUUID().toString());
      String begun = outcome(gateway, request(gateway, session, "BEGIN"));
      callers.put(gateway, session.withTransaction(begun.replaceAll("[\\[\\]\"]", "")));
    }
    Function<String, Function<Gateway, QueryRequest>> inside =
        sql -> gateway -> request(gateway, callers.get(gateway), sql);

    written(inside.apply("CREATE TEMP TABLE picked AS SELECT 3 AS id"));
    written(inside.apply("INSERT INTO picked SELECT id + 1 FROM picked"));
    written(inside.apply("UPDATE accounts SET n = n + 5 WHERE id IN (FROM picked)"));
    written(inside.apply("CREATE TABLE raised AS FROM accounts WHERE n > 100"));
    written(inside.apply("DELETE FROM raised WHERE id = 3"));
    assertThat(same("SELECT sum(n)::INT FROM accounts")).isEqualTo("[[2000]]");
    same(inside.apply("COMMIT"));

    assertThat(same("SELECT sum(n)::INT FROM accounts")).isEqualTo("[[2010]]");
    assertThat(same("FROM raised")).isEqualTo("[[4,105]]");
  }

  @Test
  void shouldRunABatchOfParameterRows() throws Exception {
    same("CREATE TABLE batched (id BIGINT PRIMARY KEY, digest VARCHAR)");
    Path rows = root.resolve("rows.parquet");
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duck.createStatement()) {
      statement.execute(
          "COPY (SELECT range, md5(range::VARCHAR) FROM range(5000)) TO '" + rows + "'");
    }

    String outcome =
        written(
            gateway ->
                request(gateway, ADMIN, "INSERT INTO batched VALUES (?, ?)")
                    .withParameterRows(upload(gateway, "rows", file -> Files.copy(rows, file))));

    assertThat(outcome).isEqualTo("[[5000]]");
    assertThat(same("SELECT count(*) FROM batched WHERE digest = md5(id::VARCHAR)"))
        .isEqualTo("[[5000]]");
  }

  @Test
  void shouldApplyTheCallersPrivilegesRowFiltersAndMasks() {
    same(
        "CREATE TABLE people AS FROM (VALUES ('west', 'secret'), ('east', 'hidden')) v(region, pin)");
    single.rows("CREATE USER ada");
    Role.Builder west = Role.newBuilder().setTenant("default").setName("west").addMembers("ada");
    for (String namespace : List.of("alone", "remote")) {
      west.addGrantsBuilder().setObject(namespace).addPrivileges(Privilege.CREATE);
      west.addGrantsBuilder()
          .setObject(namespace + ".people")
          .addPrivileges(Privilege.SELECT)
          .setRowFilter("region = 'west'")
          .putColumnMasks("pin", "'***'");
    }
    var unused = warehouse.meta().putRole(west.build());

    written(gateway -> request(gateway, ADA, "CREATE TABLE mine AS FROM people"));

    assertThat(same("FROM mine")).isEqualTo("[[\"west\",\"***\"]]");
    assertThat(same(gateway -> request(gateway, ADA, "DELETE FROM people")))
        .startsWith("PERMISSION_DENIED");
    assertThat(same(gateway -> request(gateway, ADA, "COPY other FROM 'bucket:in/c.csv'")))
        .startsWith("PERMISSION_DENIED");
  }

  @Test
  void shouldCommitOnceWhenTheCatalogsResponseIsLostOrAJobIsResubmitted() {
    cluster.rows("CREATE TABLE counter AS SELECT 0 AS n");
    QueryRequest increment =
        TestingQueryRunner.request("UPDATE counter SET n = n + 1").withWriteId("job-1");
    warehouse.onNextCommit(
        catalog -> {
          var unused = catalog.get();
          throw new IOException("the response is lost");
        });

    assertThat(json(cluster.sql().run(increment))).isEqualTo("[[1]]");
    assertThat(json(cluster.sql().run(increment))).isEqualTo("[[1]]");

    assertThat(cluster.rows("FROM counter")).isEqualTo("[[1]]");
  }

  @Test
  void shouldNotReportACancellationOrDeleteFilesOnceTheCatalogHasCommitted() throws Exception {
    cluster.rows("CREATE TABLE late AS SELECT 0 AS n");
    CompletableFuture<QueryHandle> write = new CompletableFuture<>();
    warehouse.onNextCommit(
        catalog -> {
          RestResponse committed = catalog.get();
          write.join().cancel();
          return committed;
        });

    write.complete(cluster.sql().submit(TestingQueryRunner.request("INSERT INTO late SELECT 5")));

    ErrorBody.Detail error = write.get().await().error();
    assertThat(error == null ? json(write.get()) : error.code())
        .isIn("[[1]]", "COMMIT_STATE_UNKNOWN");
    TestingCluster.await(() -> warehouse.node().running() == 0);
    assertThat(cluster.rows("FROM late ORDER BY n")).isEqualTo("[[0],[5]]");
  }

  /** Lets an insert overtake each of the next commits, and then installs another hook. */
  private void overtake(String table, int times, TestingRestWarehouse.CommitHook then) {
    warehouse.onNextCommit(
        times == 0
            ? then
            : catalog -> {
              single.rows("INSERT INTO " + table + " VALUES (100)");
              overtake(table, times - 1, then);
              return catalog.get();
            });
  }

  @Test
  void shouldClaimPriorityAfterThreeLossesAndWithdrawIt() {
    cluster.rows("CREATE TABLE starved AS SELECT 0 AS n");
    overtake("starved", 3, Supplier::get);

    assertThat(cluster.rows("UPDATE starved SET n = 1 WHERE n = 0")).isEqualTo("[[1]]");

    assertThat(cluster.rows("SELECT sum(n)::INTEGER FROM starved")).isEqualTo("[[301]]");
    assertThat(cluster.rows("SHOW CREATE TABLE starved")).doesNotContain("priority");
  }

  @Test
  void shouldNotMistakeAClaimOfPriorityForTheCommit() throws Exception {
    cluster.rows("CREATE TABLE claimed AS SELECT 0 AS n");
    CompletableFuture<QueryHandle> write = new CompletableFuture<>();
    overtake(
        "claimed",
        3,
        catalog -> {
          RestResponse claim = catalog.get();
          write.join().cancel();
          return claim;
        });

    write.complete(
        cluster.sql().submit(TestingQueryRunner.request("UPDATE claimed SET n = 1 WHERE n = 0")));

    assertThat(write.get().await().error()).isNotNull();
    TestingCluster.await(() -> warehouse.node().running() == 0);
    assertThat(cluster.rows("SELECT sum(n)::INTEGER FROM claimed")).isEqualTo("[[300]]");
  }

  @Test
  void shouldRetryACommitThatAnotherProcessOvertook() {
    cluster.rows(
        "CREATE TABLE raced PRIMARY KEY (id) AS SELECT range AS id, 0 AS n FROM range(20)");
    warehouse.onNextCommit(
        catalog -> {
          single.rows("UPDATE raced SET n = n + 10 WHERE id < 2");
          return catalog.get();
        });

    assertThat(cluster.rows("UPDATE raced SET n = n + 1 WHERE id = 1")).isEqualTo("[[1]]");

    assertThat(cluster.rows("FROM raced WHERE n > 0 ORDER BY id")).isEqualTo("[[0,10],[1,11]]");
  }

  @Test
  void shouldNumberRowsFromASequenceInTheirOrder() {
    same("CREATE SEQUENCE ids");
    same("CREATE TABLE numbered (id BIGINT PRIMARY KEY DEFAULT nextval('ids'), n BIGINT)");
    written("INSERT INTO numbered (n) SELECT 300000 - range FROM range(300000) ORDER BY 1");
    written("INSERT INTO numbered SELECT nextval('ids'), n + 300000 FROM numbered WHERE n < 3");
    assertThat(same("SELECT count(*) FROM numbered WHERE id = n")).isEqualTo("[[300002]]");
    assertThat(same("SELECT setval('ids', max(id) + 8) FROM numbered")).isEqualTo("[[300010]]");
    assertThat(
            written(
                "CREATE TABLE renumbered AS SELECT nextval('ids') AS id FROM range(2) ORDER BY range"))
        .contains("before ORDER BY");
    assertThat(same("SHOW SEQUENCE ids")).isEqualTo("[[300012,true]]");
    assertThat(same("INSERT INTO numbered SELECT nextval('gone'), n FROM numbered"))
        .startsWith("TABLE_NOT_FOUND the sequence");
    assertThat(same("ALTER SEQUENCE ids OWNED BY numbered.gone")).startsWith("COLUMN_NOT_FOUND");
    assertThat(same("ALTER SEQUENCE ids OWNED BY numbered.id")).contains("has no effect");
    assertThat(same("SELECT CASE nextval('ids') WHEN 1 THEN 1 WHEN 2 THEN 2 END"))
        .contains("more than once");
    same("CREATE SEQUENCE ending START 9223372036854775807");
    assertThat(same("INSERT INTO numbered SELECT nextval('ending'), n FROM numbered"))
        .contains("has no values left", "2200H");
  }

  @Test
  void shouldQueueASecondScanThatCallsASequence() throws Exception {
    cluster.rows("CREATE SEQUENCE alone.scanned");
    String next = "SELECT nextval('alone.scanned')";
    QueryRequest slow =
        request(
            cluster, ADMIN, "SELECT max(hash(range + (" + next + "))) FROM range(1000000000000)");
    QueryHandle first = cluster.sql().submit(slow);
    try {
      TestingCluster.await(() -> cluster.rows("SHOW SEQUENCE alone.scanned").contains("true"));

      assertThat(outcome(cluster, slow.withSql(next + " FROM range(1)").withTimeoutMillis(300)))
          .startsWith("DEADLINE_EXCEEDED");
      assertThat(cluster.rows(next)).isEqualTo("[[2]]");
    } finally {
      first.cancel();
    }
  }

  @Test
  void shouldShareASequenceBetweenGateways() throws Exception {
    single.rows("CREATE SEQUENCE alone.shared");
    Callable<List<String>> client =
        () -> {
          TestingSqlSession session =
              new TestingSqlSession(ADMIN, List.of(single.sql(), cluster.sql()));
          List<String> values = new ArrayList<>();
          for (int i = 0; i < 5; i++) {
            values.add(session.rows("SELECT nextval('alone.shared')"));
            values.add(session.rows("SELECT nextval('alone.shared')"));
            assertThat(session.rows("SELECT currval('alone.shared')")).isEqualTo(values.getLast());
          }
          return values;
        };
    List<String> all = new ArrayList<>();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<List<String>> values : clients.invokeAll(List.of(client, client, client))) {
        all.addAll(values.get());
      }
    }
    assertThat(all).hasSize(30).doesNotHaveDuplicates();
  }

  @Test
  void shouldUseNoValueOfASequenceWhereItCannotBeRight() {
    TestingSqlSession admin = new TestingSqlSession(ADMIN, List.of(cluster.sql()));
    admin.run("CREATE SEQUENCE alone.idle", "CREATE TABLE alone.idlers AS SELECT 1 AS n");
    String call = "nextval('alone.idle')";
    String query = "SELECT " + call + " AS n";
    for (String sql :
        List.of(
            "CREATE VIEW alone.counting AS " + query,
            "CREATE MACRO alone.counting() AS " + call,
            "CREATE DYNAMIC TABLE alone.counting TARGET_LAG = '1 minute' AS " + query,
            "ALTER TABLE alone.idlers ADD id INT DEFAULT " + call,
            "ALTER TABLE alone.idlers ADD CHECK (n < " + call + ")",
            "ALTER TABLE alone.idlers ALTER n SET DEFAULT setval('alone.idle', 5)",
            "SELECT count(*) FROM (SELECT setval('alone.idle', 5))",
            "SELECT nullif(" + call + " + 1, 0)",
            "ALTER TABLE alone.idlers ALTER n SET DEFAULT nullif(" + call + ", 0)",
            "SELECT system.main." + call)) {
      admin.fails(sql, ErrorCode.FUNCTION_NOT_ALLOWED);
    }
    for (String sql :
        List.of(
            "EXPLAIN ANALYZE " + query,
            "CREATE TEMP SEQUENCE brief",
            "CREATE SEQUENCE alone.owned OWNED BY alone.idlers.n")) {
      admin.fails(sql, ErrorCode.STATEMENT_NOT_SUPPORTED);
    }
    for (String options :
        List.of(
            "INCREMENT 0",
            "START 0",
            "CYCLE NO CYCLE",
            "AS INT2 MAXVALUE 40000",
            "START 9223372036854775808")) {
      admin.fails("CREATE SEQUENCE alone.invalid " + options, ErrorCode.SYNTAX_ERROR);
    }
    admin.run("EXPLAIN " + query, "DESCRIBE " + query);
    QueryRequest request = request(single, ADMIN, query);
    assertThat(single.sql().describe(request).effect().writes()).isTrue();
    assertThat(outcome(single, request.withCaller(ADMIN.viewedBy("root"))))
        .startsWith("PERMISSION_DENIED");
    assertThat(outcome(single, request.withOrigin(Origin.of(Origin.Kind.DASHBOARD))))
        .startsWith("FUNCTION_NOT_ALLOWED");

    assertThat(admin.rows(query)).isEqualTo("[[1]]");
    admin.fails(query + ", currval('alone.idle') FROM range(2)", ErrorCode.STATEMENT_NOT_SUPPORTED);
    assertThat(admin.run("CREATE OR REPLACE SEQUENCE alone.idle START 2").rows(query))
        .isEqualTo("[[2]]");
    assertThat(admin.rows("SHOW SEQUENCES IN alone LIKE 'idl%'"))
        .startsWith("[[alone,idle,AS BIGINT START WITH 2 ");
    assertThat(admin.rows("SHOW MACROS")).doesNotContain("idle");
  }

  @Test
  void shouldRequirePrivilegesOnASequence() {
    TestingSqlSession admin = new TestingSqlSession(ADMIN, List.of(single.sql()));
    admin.run(
        "CREATE ROLE clerks",
        "CREATE USER cleo",
        "GRANT ROLE clerks TO USER cleo",
        "CREATE SEQUENCE alone.guarded",
        "CREATE TABLE alone.forms (id SERIAL, n INT DEFAULT nextval('alone.guarded'))",
        "GRANT INSERT, UPDATE ON alone.forms TO clerks");
    TestingSqlSession clerk =
        new TestingSqlSession(
            TestingCallers.user("default", "cleo", "Cleo", "clerks"), List.of(cluster.sql()));
    String insert = "INSERT INTO alone.forms DEFAULT VALUES";
    clerk.fails(insert, ErrorCode.TABLE_NOT_FOUND);
    admin.run("GRANT SELECT ON SEQUENCE alone.guarded TO clerks");
    clerk.fails(insert, ErrorCode.PERMISSION_DENIED);
    admin.run(
        "REVOKE ALL ON SEQUENCE alone.guarded FROM clerks",
        "GRANT USAGE ON SEQUENCE alone.guarded TO clerks");
    assertThat(
            clerk
                .run(insert)
                .rows(
                    "SELECT currval('alone.guarded'), currval(pg_get_serial_sequence('alone.forms', 'id'))"))
        .isEqualTo("[[1,1]]");
    for (String sql :
        List.of(
            "SELECT setval('alone.guarded', 1)",
            "SELECT setval(pg_get_serial_sequence('alone.forms', 'id'), 1)",
            "ALTER SEQUENCE alone.guarded RESTART",
            "SHOW SEQUENCE alone.guarded",
            "DROP SEQUENCE alone.guarded",
            "CREATE SEQUENCE alone.own")) {
      clerk.fails(sql, ErrorCode.PERMISSION_DENIED);
    }
  }
}
