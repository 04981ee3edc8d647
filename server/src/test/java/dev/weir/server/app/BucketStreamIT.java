package dev.weir.server.app;

import static dev.weir.server.app.TestingStreams.bucket;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.engine.stream.runner.StreamRunner;
import dev.weir.server.testing.TestingQueryRunner;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the statements and the runner of Streams with the bucket source. */
@Timeout(600)
class BucketStreamIT {
  @TempDir static Path folder;
  private static TestingLocal node;
  private static TestingStreams streams;

  @BeforeAll
  static void start() throws IOException {
    node = new TestingLocal(folder);
    streams = new TestingStreams(node);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static MetaServiceGrpc.MetaServiceBlockingStub meta() {
    return MetaServiceGrpc.newBlockingStub(node.node().metaNode().inProcessChannel());
  }

  private static QueryHandle submitAs(Caller caller, String sql) {
    return node.node()
        .engine()
        .gateway()
        .submit(QueryRequest.of(caller, sql, Origin.of(Origin.Kind.CONSOLE)));
  }

  @Test
  void shouldLoadEachFileOnceAndRetainBadFilesAndRowsWithTheirReasons() throws IOException {
    // Given files whose names and ages are in different orders
    node.run("CREATE TABLE orders (id BIGINT PRIMARY KEY, kg BIGINT, year BIGINT)");
    streams.put("orders/z.csv", "id,kg\n1,10\n2,20\n");
    streams.put("orders/m.csv", "id,weight\n8,80\n");
    streams.put("orders/year=2026/a.csv", "id,kg\n2,21\n3,heavy\n4,40\n");
    streams.put("orders/_SUCCESS", "x");
    streams.put("orders/notes.txt", "not selected");

    // When
    streams.create(
        "orders", bucket("orders", ", \"glob\": \"**/*.csv\", \"maxRejectedPercent\": 50", ""));

    // Then
    streams.awaitRows("orders", "FROM orders ORDER BY id", "[[1,10,null],[2,21,2026],[4,40,2026]]");
    JsonNode row =
        streams.await("orders", "error", "rejected files: orders/m.csv; rows were rejected");
    assertThat(row.path("phase").asText()).isEqualTo("Degraded");
    assertThat(row.path("applied_rows").asLong()).isEqualTo(4);
    assertThat(row.path("rejected_rows").asLong()).isEqualTo(1);
    assertThat(row.path("last_rejection").asText())
        .contains("a.csv", "line 3", "heavy", "rejects/");
    assertThat(node.rows("SELECT message FROM weir_streams.orders WHERE state = 'Rejected'"))
        .contains("weight");
    assertThat(
            node.metrics()
                .getSampleValue(
                    "weir_stream_source_rows_total",
                    new String[] {"stream", "outcome"},
                    new String[] {"orders", "rejected"}))
        .isEqualTo(1);

    assertThat(Files.readString(Path.of("../docs/reference/metrics.md")))
        .contains(
            Collections.list(node.metrics().metricFamilySamples()).stream()
                .filter(family -> family.name.startsWith("weir_stream_source_"))
                .map(family -> family.help)
                .toList());

    // When the bad file is corrected and the Stream is dropped
    streams.put("orders/m.csv", "id,kg\n8,80\n");
    streams.awaitRows("orders", "SELECT kg FROM orders WHERE id = 8", "[[80]]");
    node.run("UPDATE weir_streams.orders SET reject_report = NULL");
    streams.await("orders", "phase", "Running");
    assertThat(node.rows("DROP STREAM orders")).contains("stream orders dropped");

    // Then only the rows remain
    assertThat(streams.show("orders")).isEmpty();
    assertThat(node.rows("SELECT count(*) FROM orders")).isEqualTo("[[4]]");
    assertThat(node.rows("SHOW TABLES FROM weir_streams")).doesNotContain("orders");
  }

  @Test
  void shouldStopBeforeCommittingTooManyRejections() throws IOException {
    node.run("CREATE TABLE weights (id BIGINT, kg BIGINT)");

    streams.put("weights/a.csv", "id,kg\n1,10\n" + "2,heavy\n".repeat(30));

    streams.create("weights", bucket("weights", ", \"maxRejectedPercent\": 50", ""));

    assertThat(streams.await("weights", "phase", "Failed").path("error").asText())
        .contains("30 of the last 31", "a.csv")
        .doesNotContain("heavy");
    assertThat(node.rows("FROM weights")).isEqualTo("[]");

    streams.create("weights", bucket("weights", ", \"maxRejectedPercent\": 100", ""));
    streams.awaitRows("weights", "FROM weights", "[[1,10]]");
  }

  @Test
  void shouldStopAtAnInvalidRowAndReportAnOverwrittenFile() throws IOException {
    node.run("CREATE TABLE sizes (id BIGINT PRIMARY KEY, n BIGINT)");
    streams.put("sizes/a.csv", "id,n\n1,1\n");
    streams.put("sizes/b.csv", "id,n\n2,2\n3,large\n");

    streams.create("sizes", bucket("sizes", "", ""));

    assertThat(streams.await("sizes", "phase", "Failed").path("error").asText())
        .contains("b.csv", "line 3")
        .doesNotContain("large");
    assertThat(node.rows("FROM sizes")).isEqualTo("[[1,1]]");

    streams.put("sizes/a.csv", "id,n\n1,9\n");
    streams.put("sizes/b.csv", "id,n\n2,2\n");
    streams.create("sizes", bucket("sizes", "", ", \"suspend\": true"));
    streams.create("sizes", bucket("sizes", "", ""));

    assertThat(streams.await("sizes", "phase", "Degraded").path("error").asText())
        .contains("changed after they were loaded: sizes/a.csv");
    node.run("DELETE FROM weir_streams.sizes WHERE file = 'sizes/a.csv'");
    streams.awaitRows("sizes", "FROM sizes ORDER BY id", "[[1,9],[2,2]]");
    streams.await("sizes", "phase", "Running");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                                 | exactly one
          {"bucket": {"prefix": "warehouse/x", "table": "t"}}                | its own files
          {"bucket": {"prefix": "../x", "table": "t"}}                       | bucket.prefix
          {"bucket": {"prefix": "x", "table": "t", "glob": "a/*.csv"}}       | bucket.glob
          {"bucket": {"prefix": "x", "table": "t", "options": {"loadId": "a"}}} | does not accept
          {"bucket": {"prefix": "x", "table": "t", "options": {"a) --": "a"}}}  | unknown option
          {"bucket": {"prefix": "x", "table": "t", "options": {"rejects": "fail"}}} | rejects has been removed
          {"bucket": {"prefix": "x"}}                                        | bucket.table
          {"kafka": {"bootstrapServers": ["u:hunter2@h:1"], "topic": "t"}}   | invalid address
          {"kafka": {"bootstrapServers": [null]}}                            | is not valid
          {"kafka": {"password": "hunter2"}}                                 | no setting kafka.password
          {"postgres": {"connection": "c", "tables": ["a.t", "b.t"], "namespace": "n"}} | same target
          """)
  void shouldRefuseInvalidSettingsWithoutRecordingThem(String settings, String cause) {
    assertThatThrownBy(() -> streams.create("refused", settings))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_RESOURCE))
        .hasMessageContaining(cause);
    assertThat(node.node().engine().gateway().history(TestingQueryRunner.ADMIN, 100).toString())
        .doesNotContain("hunter2");
  }

  @Test
  void shouldRestrictTheStatementsToAdministrators() throws InterruptedException {
    Caller user = TestingCallers.user("default", "ada", "Ada");
    for (String sql :
        List.of(
            "SHOW STREAMS", "DROP STREAM a", TestingStreams.createSql("a", bucket("a", "", "")))) {
      assertThat(submitAs(user, sql).await().error().code()).isEqualTo("PERMISSION_DENIED");
    }
  }

  @Test
  @Tag("long")
  void shouldSuspendAndReportAnOverwrittenFileAndWriteNothingWhileIdle() throws IOException {
    node.run("CREATE TABLE log (n BIGINT)");
    streams.put("log/b.csv", "n\n1\n");
    streams.create("log", bucket("log", "", ""));
    streams.awaitRows("log", "SELECT sum(n) FROM log", "[[1]]");

    streams.create("log", bucket("log", "", ", \"suspend\": true"));
    streams.await("log", "phase", "Suspended");
    streams.put("log/b.csv", "n\n100\n");
    streams.put("log/a.csv", "n\n2\n");
    assertThat(node.rows("SELECT sum(n) FROM log")).isEqualTo("[[1]]");
    streams.create("log", bucket("log", "", ""));

    streams.await("log", "error", "were loaded: log/b.csv");
    streams.await("log", "offsets", "\"loadedFiles\":\"2\"");
    assertThat(node.rows("SELECT sum(n) FROM log")).isEqualTo("[[3]]");
    MetaRecords records = new MetaRecords(meta(), "default");
    var before = List.of(records.find("stream", "log"), records.find("stream-status", "log"));
    assertThat(node.rows(TestingStreams.createSql("log", bucket("log", "", ""))))
        .contains("unchanged");
    // Another Stream measures several polls and status intervals.
    node.run("CREATE TABLE clock (n BIGINT)");
    streams.create("clock", bucket("clock", "", ""));
    for (int i = 1; i <= 3; i++) {
      streams.put("clock/" + i + ".csv", "n\n1\n");
      streams.await("clock", "applied_rows", Integer.toString(i));
    }
    assertThat(List.of(records.find("stream", "log"), records.find("stream-status", "log")))
        .isEqualTo(before);
  }

  @Test
  @Tag("long")
  void shouldStopLoudlyUntilTheCauseIsRemoved() throws IOException {
    streams.put("loud/a.csv", "id,v\n1,1\n");
    streams.create("loud", bucket("loud", "", ""));
    assertThat(streams.await("loud", "phase", "Failed").path("error_code").asText())
        .isEqualTo("TABLE_NOT_FOUND");
    assertThat(
            node.metrics()
                .getSampleValue(
                    "weir_stream_source_failing", new String[] {"stream"}, new String[] {"loud"}))
        .isEqualTo(1);

    node.run("CREATE TABLE loud (id BIGINT PRIMARY KEY, v BIGINT) WITH (version_column = 'v')");
    streams.await("loud", "error", "version_column");
    node.run("ALTER TABLE loud SET (version_column = '')");
    streams.awaitRows("loud", "SELECT count(*) FROM loud", "[[1]]");
    streams.await("loud", "phase", "Running");

    node.run("DROP TABLE loud");
    node.run("CREATE TABLE loud (id BIGINT PRIMARY KEY, v BIGINT)");
    assertThat(streams.await("loud", "error", "was replaced").path("hint").asText())
        .contains("resync");
    assertThatThrownBy(() -> streams.create("loud", bucket("other", "", "")))
        .hasMessageContaining("not valid for another source");
    streams.create("loud", bucket("loud", "", ", \"resync\": \"1\""));
    streams.awaitRows("loud", "SELECT count(*) FROM loud", "[[1]]");

    node.run("DROP TABLE weir_streams.loud");
    streams.await("loud", "error", "lists the loaded files, was dropped");
    assertThat(node.rows("DROP STREAM loud")).contains("stream loud dropped");
  }

  @Test
  @Tag("long")
  void shouldRunOnlyWhileItsLastEditorIsAnAdministrator() throws Exception {
    node.run("CREATE TABLE owned (n BIGINT)");
    node.run("CREATE USER olga ADMIN");
    Caller olga =
        new UserDirectory(meta())
            .list("default").stream().filter(u -> u.principal().equals("olga")).findAny().get();
    submitAs(olga, TestingStreams.createSql("owned", bucket("owned", "", ""))).await();
    streams.await("owned", "phase", "Running");

    node.run("DROP USER olga");
    streams.put("owned/a.csv", "n\n1\n");

    streams.await("owned", "error", "runs as olga, who is no longer an administrator");
    assertThat(node.rows("SELECT count(*) FROM owned")).isEqualTo("[[0]]");
    streams.create("owned", bucket("owned", "", ""));
    streams.awaitRows("owned", "SELECT count(*) FROM owned", "[[1]]");
  }

  @Test
  @Tag("long")
  void shouldLoadParquetAndJsonAndASinglePartitionedFile() throws Exception {
    node.run("CREATE TABLE mixed (id BIGINT PRIMARY KEY, day BIGINT)");
    streams.put("mixed/day=7/a.json", "{\"id\": 1}\n");
    streams.put("mixed/broken.parquet", "PAR1 and nothing else");
    Path parquet = folder.resolve("rows.parquet");
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duck.createStatement()) {
      statement.execute("COPY (SELECT 2 AS id, 8 AS day) TO '" + parquet + "'");
    }
    Files.move(parquet, folder.resolve("objects/mixed/part-0"));

    streams.create("mixed", bucket("mixed", ", \"maxRejectedPercent\": 50", ""));

    streams.awaitRows("mixed", "FROM mixed ORDER BY id", "[[1,7],[2,8]]");
    streams.await("mixed", "error", "rejected files: mixed/broken.parquet");
  }

  @Test
  @Tag("long")
  void shouldLoadNoFileTwiceWithThreeRunners() throws Exception {
    node.run("CREATE TABLE raced (n BIGINT)");
    streams.create("raced", bucket("raced", "", ""));
    streams.await("raced", "phase", "Running");
    Callable<Void> rival =
        () -> {
          rivalRunner().run("raced");
          return null;
        };
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<Void>> rivals = List.of(threads.submit(rival), threads.submit(rival));
      try {
        for (int n = 1; n <= 400; n++) {
          streams.put(
              "raced/" + Integer.toHexString(Integer.reverse(n)) + ".csv", "n\n" + n + "\n");
        }
        streams.awaitRows("raced", "SELECT count(*) FROM weir_streams.raced", "[[400]]");
        assertThat(rivals).noneMatch(Future::isDone);
      } finally {
        threads.shutdownNow();
      }
    }

    assertThat(node.rows("SELECT count(*), count(DISTINCT n) FROM raced")).isEqualTo("[[400,400]]");
    assertThat(node.node().engine().gateway().history(TestingQueryRunner.ADMIN, 1_000))
        .as("a runner lost the race")
        .anyMatch(query -> query.error() != null && query.error().code().endsWith("DUPLICATE"));
  }

  /** Returns a runner that ignores the lease, as a gateway does that has not noticed its loss. */
  private static StreamRunner rivalRunner() {
    StandaloneNode own = node.node();
    return new StreamRunner(
        new MetaRecords(meta(), "default"),
        new StreamRunner.Dependencies(
            own.engine().gateway(),
            own.engine().sessions(),
            caller -> own.metaNode().catalog("default"),
            changes -> {
              throw new AssertionError("the Stream is already initialized");
            },
            owner -> {
              throw new AssertionError("a bucket Stream stages no change sets");
            },
            new UserDirectory(meta()),
            own.store(),
            new ExternalDatabases(folder),
            folder,
            use -> {}),
        new CollectorRegistry());
  }

  @Test
  @Tag("long")
  void shouldFindANewFileAmongOneHundredThousandWithoutGrowingTheMetadata() throws IOException {
    node.run("CREATE TABLE many (n BIGINT)");
    streams.create("many", bucket("many", "", ""));
    streams.await("many", "phase", "Running");
    // Record the files as loaded, because loading them would test COPY for a quarter of an hour.
    node.run(
        "INSERT INTO weir_streams.many (file, etag, state)"
            + " SELECT 'many/' || range || '.csv', NULL, 'Loaded' FROM range(100000)");
    Path staged = Files.createDirectories(folder.resolve("staged"));
    for (int n = 0; n < 100_000; n++) {
      Files.writeString(staged.resolve(n + ".csv"), "n\n1\n");
    }
    Files.writeString(staged.resolve("5000a.csv"), "n\n7\n");
    Files.move(staged, folder.resolve("objects/many"));

    streams.await("many", "offsets", "100001");

    assertThat(node.rows("FROM many")).isEqualTo("[[7]]");
    assertThat(new MetaRecords(meta(), "default").find("stream-status", "many").get().json())
        .hasSizeLessThan(1_000);
    node.run("DROP STREAM many");
  }
}
