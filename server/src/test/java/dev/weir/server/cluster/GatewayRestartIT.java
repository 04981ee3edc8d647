package dev.weir.server.cluster;

import static dev.weir.server.testing.TestingQueryRunner.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.BackgroundQuery;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.testing.FaultReport;
import dev.weir.database.MetadataDatabase;
import dev.weir.engine.protocol.grpc.GatewayRpcServer;
import dev.weir.meta.rest.IcebergRestRouter;
import dev.weir.queue.Coordination;
import dev.weir.queue.Job;
import dev.weir.queue.JobState;
import dev.weir.queue.NewJob;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.database.DatabaseCoordination;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.result.JobResultStore;
import dev.weir.web.remote.GatewayPods;
import dev.weir.web.remote.RemoteGateway;
import dev.weir.worker.notebook.CellJobPublisher;
import dev.weir.worker.query.QueryRunner;
import dev.weir.worker.run.JobAuthorResolver;
import dev.weir.worker.run.JobMetrics;
import dev.weir.worker.run.Worker;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.prometheus.client.CollectorRegistry;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests statements whose gateway, worker or commit response is lost. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
class GatewayRestartIT {
  private static final String ENDLESS = "SELECT count(*) FROM range(100000000000) a";

  /** An insert with random keys, so that the primary key cannot hide a duplicate execution. */
  private static final String INSERT =
      "INSERT INTO t SELECT 10 + (random() * 1e15)::BIGINT, 1 FROM range(2)";

  private TestingRestWarehouse warehouse;
  private TestingRestWarehouse.Gateway old;
  private TestingRestWarehouse.Gateway replacement;
  private GatewayRpcServer oldServer;
  private GatewayRpcServer replacementServer;
  private volatile int port;
  private GatewayPods pods;
  private QueryGateway remote;
  private MetadataDatabase database;
  private Coordination coordination;
  private Worker worker;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    warehouse =
        new TestingRestWarehouse(
            root,
            StorageConfig.folder(root.resolve("objects").toString()),
            Map.of("rest.client.max-retries", "1"));
    old = warehouse.startGateway();
    replacement = warehouse.startGateway();
    replacementServer = replacement.listen();
    pods =
        new GatewayPods(
            () -> List.of("127.0.0.1:" + port),
            List::of,
            address -> Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build(),
            TestingRestWarehouse.TOKEN);
    remote = new RemoteGateway(pods, Duration.ofMinutes(1));
    database = MetadataDatabase.open(DatabaseConfig.onDisk(root.resolve("database")));
    coordination = new DatabaseCoordination(database, QueueLimits.standard());
    worker = startWorker();
  }

  private Worker startWorker() {
    QueryRunner runner =
        new QueryRunner(
            remote,
            new JobAuthorResolver(warehouse.meta()),
            () -> new JobResultStore(warehouse.store()),
            new CellJobPublisher(database, coordination.topics()));
    JobMetrics metrics = new JobMetrics(new CollectorRegistry(), coordination.jobs());
    return new Worker(coordination.jobs(), List.of(runner), "worker", 1, metrics);
  }

  @BeforeEach
  void reset() throws InterruptedException {
    old.rows("DROP TABLE IF EXISTS u");
    old.rows(
        "CREATE OR REPLACE TABLE t PRIMARY KEY (id) AS SELECT i AS id, 1 AS v FROM range(3) r(i)");
    oldServer = old.listen();
    port = oldServer.port();
    awaitTrue(
        () ->
            old.sql()
                .find(remote.run(request("SELECT 1")).id(), TestingQueryRunner.ADMIN)
                .isPresent());
  }

  @AfterAll
  void stop() throws Exception {
    worker.close();
    coordination.close();
    database.close();
    pods.close();
    warehouse.close();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        INSERT + "|t|[[2]]|[[5,5]]",
        "UPDATE t SET v = v + 1|t|[[3]]|[[3,6]]",
        "TRUNCATE t|t|[[3]]|[[0,null]]",
        "CREATE TABLE u PRIMARY KEY (id) AS FROM t|u|[[3]]|[[3,3]]"
      })
  void shouldNotRepeatABackgroundWriteThatCommitted(
      String sql, String table, String count, String totals) throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    CountDownLatch committed = holdNextCommit(true, release);
    String job = submit(sql);
    committed.await();

    loseGateway();

    assertThat(result(job)).isEqualTo(count);
    release.countDown();
    assertThat(totals(table)).isEqualTo(totals);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {INSERT + "|[[2]]|[[5,5]]", "UPDATE t SET v = v + 1|[[3]]|[[3,6]]"})
  void shouldRefuseTheLateCommitOfALostGateway(String sql, String count, String totals)
      throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    CountDownLatch sent = holdNextCommit(false, release);
    String job = submit(sql);
    sent.await();

    FaultReport report = new FaultReport("a gateway is lost during a job's commit");
    report.startRecovery();
    loseGateway();
    assertThat(result(job)).isEqualTo(count);
    report.endRecovery();
    report.print();
    release.countDown();

    awaitTrue(() -> old.sql().running() == 0);
    assertThat(totals("t")).isEqualTo(totals);
  }

  @Test
  void shouldNotRepeatAWriteWhenTheWorkerIsLostToo() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    CountDownLatch committed = holdNextCommit(true, release);
    String job = submit(INSERT);
    committed.await();

    worker.close();
    loseGateway();
    worker = startWorker();

    assertThat(result(job)).isEqualTo("[[2]]");
    release.countDown();
    assertThat(totals("t")).isEqualTo("[[5,5]]");
  }

  @Tag("long")
  @Test
  void shouldNotRepeatAStatementWithoutAWriteId() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    CountDownLatch committed = holdNextCommit(true, release);
    String job = submit("ALTER TABLE t ADD COLUMN w BIGINT");
    committed.await();

    loseGateway();

    assertThat(awaitEnd(job).error().code()).isEqualTo("COMMIT_STATE_UNKNOWN");
    release.countDown();
  }

  @Test
  void shouldResubmitJobsAndFailOtherStatementsWhenTheGatewayStops() throws Exception {
    old.rows("CREATE TABLE u PRIMARY KEY (id) AS SELECT 100000000000 AS id");
    QueryHandle interactive = remote.submit(request(ENDLESS));
    String job =
        submit(
            "INSERT INTO t SELECT 7, count(*) FROM (SELECT unnest(range(100000)) FROM (SELECT * FROM u, range(100000000000) r(i) LIMIT (SELECT id FROM u)))");
    awaitTrue(() -> old.sql().running() == 2);
    replacement.rows("UPDATE u SET id = 1");

    assertThat(oldServer.drain(old.sql()::running, Duration.ZERO, Duration.ZERO)).isFalse();
    port = replacementServer.port();
    old.sql().abortRunning();

    assertThat(interactive.await().error().code()).isEqualTo("UNAVAILABLE");
    assertThat(result(job)).isEqualTo("[[1]]");
    assertThat(totals("t")).isEqualTo("[[4,100003]]");
  }

  @Test
  void shouldReturnErrorCodesForInteractiveStatementsOfALostGateway() throws Exception {
    QueryHandle read = remote.submit(request("/* report */ (" + ENDLESS + ")"));
    QueryHandle write = remote.submit(request("INSERT INTO t SELECT 7, (" + ENDLESS + ")"));

    loseGateway();

    assertFails(read, ErrorCode.UNAVAILABLE);
    assertFails(write, ErrorCode.COMMIT_STATE_UNKNOWN);
    old.sql().abortRunning();
    awaitTrue(() -> old.sql().running() == 0);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "true|" + INSERT + "|t|[[5,5]]",
        "false|" + INSERT + "|t|[[5,5]]",
        "false|CREATE TABLE u PRIMARY KEY (id) AS FROM t|u|[[3,3]]",
        "true|CREATE OR REPLACE TABLE t PRIMARY KEY (id) AS SELECT 1 AS id, 9 AS v|t|[[1,9]]"
      })
  void shouldDetermineTheOutcomeOfACommitWhoseResponseIsLost(
      boolean applied, String sql, String table, String totals) {
    // Also lose the response when the Iceberg REST client retries on its own.
    warehouse.onNextCommit(
        catalog -> {
          if (applied) {
            assertThat(catalog.get().status()).isEqualTo(200);
          }
          warehouse.onNextCommit(
              retry -> {
                throw new IllegalStateException("closes the connection");
              });
          return IcebergRestRouter.failure(502, "BadGateway", "no response");
        });

    old.rows(sql);

    assertThat(totals(table)).isEqualTo(totals);
  }

  private static void assertFails(QueryHandle query, ErrorCode code) {
    assertThatThrownBy(query::await)
        .isInstanceOfSatisfying(WeirException.class, e -> assertThat(e.code()).isEqualTo(code))
        .hasMessageContaining("the connection to the gateway was lost");
  }

  /**
   * Blocks the next commit, before or after it is applied. The returned latch opens when the commit
   * is blocked.
   */
  private CountDownLatch holdNextCommit(boolean applied, CountDownLatch release) {
    CountDownLatch reached = new CountDownLatch(1);
    warehouse.onNextCommit(
        catalog -> {
          var response = applied ? catalog.get() : null;
          reached.countDown();
          release.await();
          return applied ? response : catalog.get();
        });
    return reached;
  }

  /** Makes the old gateway unreachable while its statements keep running. */
  private void loseGateway() {
    port = replacementServer.port();
    oldServer.close();
  }

  private String totals(String table) {
    return replacement.rows("SELECT count(*), sum(v)::BIGINT FROM " + table);
  }

  private String submit(String sql) {
    ObjectNode arguments = JsonNodeFactory.instance.objectNode().put("sql", sql);
    arguments.putArray("parameters");
    return coordination
        .jobs()
        .submit(
            NewJob.of("default", "admin", BackgroundQuery.JOB_KIND, "Query", arguments.toString()))
        .id();
  }

  private Job awaitEnd(String job) throws InterruptedException {
    awaitTrue(() -> coordination.jobs().find(job).orElseThrow().state().isFinal());
    return coordination.jobs().find(job).orElseThrow();
  }

  private String result(String id) throws Exception {
    Job job = awaitEnd(id);
    assertThat(job.state()).as(String.valueOf(job.error())).isEqualTo(JobState.SUCCEEDED);
    ByteArrayOutputStream rows = new ByteArrayOutputStream();
    new JobResultStore(warehouse.store()).writeJsonRows(id, 1, 0, 1, rows);
    return rows.toString(StandardCharsets.UTF_8);
  }

  private static void awaitTrue(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Thread.sleep(20);
    }
  }
}
