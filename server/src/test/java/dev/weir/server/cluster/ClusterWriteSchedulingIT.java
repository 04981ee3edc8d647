package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingCluster.await;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static dev.weir.server.testing.TestingQueryRunner.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.ComputeConfig;
import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.upload.FileUpload;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.load.upload.LocalUploads;
import dev.weir.engine.task.DemandSnapshot;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.DiskFullException;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests where writes run, and what happens when their node, gateway or store fails. */
@Timeout(300)
class ClusterWriteSchedulingIT {
  private static final String ENDLESS =
      "INSERT INTO t SELECT -1, count(*) FROM range(1000000) a, range(1000000) b"
          + " WHERE hash(a.range + b.range) = 3";
  private static final String APPEND = "INSERT INTO t SELECT range + 100, 1 FROM range(7)";

  @TempDir Path root;
  private TestingCluster cluster;
  private final List<ComputeNode> nodes = new ArrayList<>();

  @BeforeEach
  void start() throws Exception {
    cluster = new TestingCluster(root);
    // No ComputeCluster exists yet, so the gateway writes.
    cluster.run("CREATE TABLE t PRIMARY KEY (id) AS SELECT range AS id, 0 AS n FROM range(40)");
    cluster.store(
        WarehouseSettings.newBuilder()
            .setDefaultCluster("default")
            .addClusters(TestingCluster.definition("default").setConcurrentQueriesMax(8))
            .build());
  }

  @AfterEach
  void stop() throws Exception {
    nodes.forEach(ComputeNode::close);
    cluster.close();
  }

  private CollectorRegistry node(String id) {
    CollectorRegistry metrics = new CollectorRegistry();
    nodes.add(cluster.compute(id, TestingCluster.TOKEN, metrics));
    return metrics;
  }

  private static long writes(CollectorRegistry metrics) {
    return metrics.getSampleValue("weir_writes_total").longValue();
  }

  private QueryHandle submit(String sql) {
    return cluster.gateway().gateway().submit(request(sql));
  }

  private DemandSnapshot demand() {
    return cluster.gateway().demand().getFirst();
  }

  private void awaitNodes(int count) throws InterruptedException {
    await(() -> cluster.gateway().clusters().getFirst().nodes() == count);
  }

  private String totals() {
    return json(cluster.single().gateway().run(request("SELECT count(*), sum(n)::BIGINT FROM t")));
  }

  private long dataFiles() throws IOException {
    return cluster.store().list("warehouse/", "", 1_000).stream()
        .filter(object -> object.key().endsWith(".parquet"))
        .count();
  }

  private static void assertFails(QueryHandle write, ErrorCode code) throws InterruptedException {
    assertThat(write.await().error()).isNotNull().returns(code.name(), ErrorBody.Detail::code);
  }

  @Test
  void shouldWaitForANodeOnlyWithWritesThatNeedOne() throws Exception {
    // Given a suspended cluster
    cluster.run("INSERT INTO t VALUES (50, extract(day FROM DATE '2025-01-02'))");
    cluster.run("INSERT INTO t VALUES (50, 1) ON CONFLICT DO UPDATE SET n = 3");
    cluster
        .gateway()
        .gateway()
        .run(
            QueryRequest.of(
                TestingQueryRunner.ADMIN, "OPTIMIZE TABLE t", Origin.of(Origin.Kind.JOB)));
    assertThat(json(cluster.run("OPTIMIZE TABLE t"))).isEqualTo("[[0,0,0,0]]");
    cluster.run("CREATE TABLE IF NOT EXISTS t AS SELECT 1 AS id");
    cluster.run("CREATE TABLE u (text VARCHAR)");
    cluster.run("TRUNCATE u");
    assertFails(submit("DELETE FROM missing"), ErrorCode.TABLE_NOT_FOUND);
    long inGateway = writes(cluster.metrics());

    FileUpload upload =
        new FileUpload(
            TestingQueryRunner.ADMIN,
            "default.u",
            "csv",
            "u.csv",
            -1,
            Map.of("cluster", List.of("nope")));
    LocalUploads uploads =
        new LocalUploads(cluster.gateway().gateway(), cluster.uploads(), (request, file) -> null);
    assertThatThrownBy(() -> uploads.load(upload, InputStream.nullInputStream()))
        .hasMessage("cluster nope does not exist");

    // When
    List<QueryHandle> held =
        List.of(
            submit("CREATE TABLE copied AS FROM t"),
            submit("INSERT INTO u VALUES ((SELECT max(id) FROM t))"),
            submit("INSERT INTO u VALUES ('" + "é".repeat(40_000) + "')"));
    await(() -> demand().held() == 3);
    assertThat(held).allMatch(write -> write.status().state() == QueryState.QUEUED);
    CollectorRegistry node = node("a");

    // Then
    for (QueryHandle write : held) {
      assertThat(write.await().error()).isNull();
      assertThat(write.status().stats().queuedMicros()).isPositive();
    }
    assertThat(writes(node)).isEqualTo(3);
    assertThat(writes(cluster.metrics())).isEqualTo(inGateway);
    assertThat(json(cluster.run("SELECT count(*), sum(n)::BIGINT FROM copied")))
        .isEqualTo("[[41,3]]");
  }

  @Test
  @Tag("long")
  void shouldRunTheWritersOfATableOnOneNodeWithoutFailures() throws Exception {
    List<CollectorRegistry> metrics = List.of(node("a"), node("b"));
    awaitNodes(2);

    List<QueryHandle> updates =
        IntStream.range(0, 8)
            .mapToObj(i -> submit("UPDATE t SET n = n + 1 WHERE id = " + i % 6))
            .toList();

    for (QueryHandle update : updates) {
      assertThat(update.await().error()).isNull();
    }
    assertThat(totals()).isEqualTo("[[40,8]]");
    assertThat(metrics)
        .extracting(ClusterWriteSchedulingIT::writes)
        .containsExactlyInAnyOrder(0L, 8L);
  }

  @Test
  @Tag("long")
  void shouldRunFourWritesThatTogetherExceedTheMemoryOfTheirNode() throws Exception {
    CollectorRegistry node = node("a");
    String create =
        "CREATE TABLE bigN PRIMARY KEY (id) AS SELECT hash(range) AS id, repeat('x', 40) || range % 10 AS text FROM range(2000000)";

    List<QueryHandle> writes =
        IntStream.range(0, 4).mapToObj(i -> submit(create.replace("bigN", "big" + i))).toList();

    for (QueryHandle write : writes) {
      assertThat(write.await().error()).isNull();
      assertThat(json(write)).isEqualTo("[[2000000]]");
    }
    assertThat(writes(node)).isEqualTo(4);
  }

  @Test
  void shouldStopTheNodesWorkOnCancelAndWhenTheGatewayStops() throws Exception {
    node("a");
    ComputeNode node = nodes.getFirst();
    QueryHandle cancelled = submit(ENDLESS);
    await(() -> cancelled.status().stats().percent() >= 0);

    cancelled.cancel();

    assertFails(cancelled, ErrorCode.CANCELLED);
    await(() -> node.running() == 0);

    // The gateway stops after the data file is stored, while the node writes a manifest.
    CountDownLatch published = blockFirstWriteOf(".avro");
    QueryHandle orphaned = submit(APPEND);
    published.await();
    cluster.gateway().abortRunning();

    assertFails(orphaned, ErrorCode.UNAVAILABLE);
    await(() -> node.running() == 0);
    assertThat(totals()).isEqualTo("[[40,0]]");
  }

  /** Blocks the first write of such an object until its thread is interrupted. */
  private CountDownLatch blockFirstWriteOf(String suffix) {
    CountDownLatch reached = new CountDownLatch(1);
    cluster.onStoreWrite(
        key -> {
          if (key.endsWith(suffix) && reached.getCount() > 0) {
            reached.countDown();
            try {
              new CountDownLatch(1).await();
            } catch (InterruptedException stopped) {
              throw new InterruptedIOException(key);
            }
          }
        });
    return reached;
  }

  @Test
  void shouldRetryOnAnotherNodeWhenADrainEndsTheWrite() throws Exception {
    ComputeNode impatient =
        cluster.compute(
            new ComputeConfig(
                "a",
                "127.0.0.1",
                "127.0.0.1",
                0,
                200,
                10_000,
                0,
                FileCacheStrategy.LOAD_ON_DEMAND,
                null),
            TestingCluster.TOKEN,
            new CollectorRegistry());
    CountDownLatch writing = blockFirstWriteOf(".parquet");
    QueryHandle write = submit(APPEND);
    writing.await();

    impatient.close();
    CollectorRegistry next = node("b");

    assertThat(write.await().error()).isNull();
    assertThat(writes(next)).isEqualTo(1);
    assertThat(totals()).isEqualTo("[[47,7]]");
  }

  @Test
  void shouldFailClearlyAndLeaveNoDataFileWhenTheStoreIsFull() throws Exception {
    node("a");
    for (String suffix : List.of(".parquet", ".avro", ".metadata.json")) {
      cluster.onStoreWrite(
          key -> {
            if (key.endsWith(suffix)) {
              throw new DiskFullException(key, new IOException("No space left on device"));
            }
          });

      assertFails(submit(APPEND), ErrorCode.DISK_FULL);
      assertFails(submit("CREATE TABLE copied AS FROM t"), ErrorCode.DISK_FULL);

      assertThat(dataFiles()).as(suffix).isEqualTo(1);
    }
    cluster.onStoreWrite(key -> {});
    assertThat(totals()).isEqualTo("[[40,0]]");
  }

  @Test
  @Tag("long")
  void shouldRetryWhenTheNodeIsKilledBeforeTheCommit() throws Exception {
    Process killed = cluster.process("killed");
    try {
      QueryHandle write =
          submit(
              "INSERT INTO t SELECT -1, sign(count(*)) FROM range(30000) a, range(20000) b"
                  + " WHERE (a.range + b.range) % 7 = 3");
      await(() -> write.status().stats().percent() >= 0);

      killed.destroyForcibly().waitFor();
      CollectorRegistry next = node("next");

      assertThat(write.await().error()).isNull();
      assertThat(writes(next)).isEqualTo(1);
      assertThat(totals()).isEqualTo("[[41,1]]");
    } finally {
      killed.destroyForcibly();
    }
  }

  @Test
  @Tag("long")
  void shouldReportSuccessWithoutARetryWhenTheNodeIsKilledDuringTheCommit() throws Exception {
    Process killed = cluster.process("killed");
    try {
      cluster.onStoreWrite(
          key -> {
            if (key.endsWith(".metadata.json")) {
              killed.destroyForcibly().waitFor();
            }
          });

      QueryHandle write = cluster.run("UPDATE t SET n = n + 1 WHERE id < 3");

      assertThat(json(write)).isEqualTo("[[3]]");
      assertThat(write.status().warnings()).singleElement().asString().contains("was committed");
      assertThat(totals()).isEqualTo("[[40,3]]");
    } finally {
      killed.destroyForcibly();
    }
  }
}
