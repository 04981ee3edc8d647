package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingCluster.await;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.meta.v1.TrinoCluster;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.ClusterQuery;
import dev.weir.contracts.query.GatewayReport;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.GatewayNode;
import dev.weir.engine.command.ClusterDirectory;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.server.testing.TestingQueryRunner;
import io.prometheus.client.CollectorRegistry;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the ComputeCluster limits stored in meta, on a gateway with compute nodes and in standalone
 * mode.
 */
@Timeout(60)
class ClusterLimitsIT {
  private static final String ENDLESS =
      "SELECT count(*) FROM range(1000000000000000) WHERE hash(range) = 1";

  /** A query that needs over 100 MB and can spill. */
  private static final String GROUPS =
      "SELECT count(*) FROM (SELECT hash(range), count(*) FROM range(6000000) GROUP BY 1)";

  /** A query that needs about 60 MB and cannot spill. */
  private static final String LIST = "SELECT len(list(range)) FROM range(4000000)";

  /** A result that exceeds the buffers between a node and a gateway. */
  private static final String WIDE = "SELECT range, repeat('x', 100) FROM range(400000)";

  @TempDir static Path root;
  private static TestingCluster cluster;
  private static final List<ComputeNode> NODES = new ArrayList<>();

  enum Mode {
    CLUSTER,
    STANDALONE;

    EngineGateway gateway() {
      return this == CLUSTER ? cluster.gateway().gateway() : cluster.single().gateway();
    }

    ClusterDirectory.Cluster state(String name) {
      return (this == CLUSTER ? cluster.gateway().clusters() : cluster.single().clusters())
          .stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    }
  }

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestingCluster(root);
    NODES.add(cluster.compute("one"));
    NODES.add(cluster.computeOf("small", "two"));
  }

  @AfterAll
  static void stop() throws Exception {
    NODES.forEach(ComputeNode::close);
    cluster.close();
  }

  private static WarehouseSettings.Builder settings(
      UnaryOperator<ClusterDefinition.Builder> small) {
    return WarehouseSettings.newBuilder()
        .setDefaultCluster("default")
        .addClusters(TestingCluster.definition("default"))
        .addClusters(small.apply(TestingCluster.definition("small")));
  }

  private static void limit(UnaryOperator<ClusterDefinition.Builder> small)
      throws InterruptedException {
    cluster.store(settings(small).build());
  }

  private static QueryRequest request(String name, String sql, long rowsMax, boolean cache) {
    return new QueryRequest(
        TestingQueryRunner.ADMIN,
        sql,
        List.of(),
        List.of(),
        null,
        Origin.of(Origin.Kind.CONSOLE),
        name,
        null,
        0,
        rowsMax,
        cache);
  }

  private static QueryRequest on(String name, String sql) {
    return request(name, sql, 0, false);
  }

  @Test
  void shouldReportTheLoadWithoutWakingACluster() throws Exception {
    // Given a running query, a query that waits for a node, and a suspended cluster
    cluster.store(
        settings(small -> small)
            .addClusters(TestingCluster.definition("asleep"))
            .addClusters(TestingCluster.definition("waking"))
            .build());
    QueryGateway gateway = Mode.CLUSTER.gateway();
    List<QueryHandle> queries =
        List.of(gateway.submit(on("small", ENDLESS)), gateway.submit(on("waking", ENDLESS)));
    try {
      TestingCluster.await(
          () ->
              Mode.CLUSTER.state("small").running() == 1
                  && Mode.CLUSTER.state("waking").queued() == 1);

      GatewayReport report = gateway.inspect(TestingQueryRunner.ADMIN).getFirst();

      assertThat(report.clusters())
          .filteredOn(share -> !share.isDefault())
          .extracting(s -> List.of(s.name(), s.nodes(), s.running(), s.queued()).toString())
          .containsExactly("[asleep, 0, 0, 0]", "[small, 1, 1, 0]", "[waking, 0, 0, 1]");
      assertThat(report.queries())
          .extracting(ClusterQuery::cluster)
          .containsExactly("small", "waking");
      Caller other = TestingCallers.user("default", "ada", "Ada");
      assertThat(gateway.inspect(other).getFirst().queries()).isEmpty();
      assertThat(Mode.CLUSTER.state("asleep").queued()).isZero();
      ListNodesRequest nodes = ListNodesRequest.newBuilder().setCluster("small").build();
      assertThat(cluster.meta().listNodes(nodes).getNodes(0).getCache().getFileCapacityBytes())
          .isPositive();
    } finally {
      for (QueryHandle query : queries) {
        query.cancel();
        query.await();
      }
    }
  }

  private static void assertFails(ThrowingCallable call, ErrorCode code, String... texts) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.getMessage() + " " + e.hint()).contains(texts);
              assertThat(e.code()).isEqualTo(code);
            });
  }

  @ParameterizedTest
  @EnumSource
  void shouldFreeTheSlotOfAStalledReader(Mode mode) throws Exception {
    limit(small -> small.setConcurrentQueriesMax(1));
    try (TestingStalledStream stream =
        new TestingStalledStream(mode.gateway(), on("small", WIDE))) {
      assertThat(json(mode.gateway().run(on("small", "SELECT 7")))).isEqualTo("[[7]]");
      assertThat(stream.readAll()).isEqualTo(400_000);
    }
  }

  @Test
  void shouldFreeTheSlotOfANodeForTheQueryOfAnotherGateway() throws Exception {
    limit(small -> small.setConcurrentQueriesMax(1));
    try (GatewayNode other = cluster.newGateway("other-gateway", new CollectorRegistry());
        TestingStalledStream stream =
            new TestingStalledStream(other.gateway(), on("small", WIDE))) {
      assertThat(json(Mode.CLUSTER.gateway().run(on("small", "SELECT 7")))).isEqualTo("[[7]]");
      assertThat(stream.readAll()).isEqualTo(400_000);
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldServeAnotherUserWhileOneHoldsAllSlotsAndTheQueue(Mode mode) throws Exception {
    limit(small -> small.setConcurrentQueriesMax(1).setQueueMax(1));
    EngineGateway gateway = mode.gateway();
    List<QueryHandle> queries = new ArrayList<>();
    try {
      // Given
      queries.add(gateway.submit(on("small", ENDLESS)));
      await(() -> queries.getFirst().status().state() == QueryState.RUNNING);
      queries.add(gateway.submit(on("small", ENDLESS)));
      await(() -> mode.state("small").queued() == 1);

      // When / Then
      assertThat(json(gateway.run(ofBob("SELECT 7")))).isEqualTo("[[7]]");

      // When the other user holds the burst slot, a further query of theirs is still queued
      queries.add(gateway.submit(ofBob(ENDLESS)));
      await(() -> queries.getLast().status().state() == QueryState.RUNNING);
      QueryHandle queued = gateway.submit(ofBob("SELECT 8"));
      await(() -> mode.state("small").queued() == 2);
      queries.getLast().cancel();
      assertThat(queued.await().error()).isNull();
    } finally {
      queries.reversed().forEach(QueryHandle::cancel);
      await(() -> mode.state("small").running() == 0 && NODES.getLast().running() == 0);
    }
  }

  @ParameterizedTest
  @EnumSource
  @EnabledOnOs(OS.LINUX)
  void shouldLowerTheCpuPriorityOfAUsersAdditionalQueriesForAnotherUser(Mode mode)
      throws Exception {
    int normal = nice(Path.of("/proc/thread-self"));
    assumeTrue(normal < 19, "the tests already run at the lowest priority");
    await(() -> NODES.getLast().running() == 0);
    limit(small -> small);
    List<QueryHandle> queries = new ArrayList<>();
    try {
      for (int i = 0; i < 2; i++) {
        queries.add(mode.gateway().submit(on("small", ENDLESS)));
        await(() -> queries.getLast().status().state() == QueryState.RUNNING);
      }

      mode.gateway().run(ofBob("SELECT 1"));

      await(() -> countQueryThreadsNicerThan(normal) == 1);
    } finally {
      queries.forEach(QueryHandle::cancel);
      await(() -> mode.state("small").running() == 0 && NODES.getLast().running() == 0);
    }
    await(() -> countQueryThreadsNicerThan(normal) == 0);
  }

  private static long countQueryThreadsNicerThan(int normal) {
    return Stream.of(new File("/proc/self/task").listFiles())
        .map(File::toPath)
        .filter(task -> stat(task).contains("(query-run)") && nice(task) > normal)
        .count();
  }

  /** Returns field 19 of proc_pid_stat(5), or the lowest value if the thread has ended. */
  private static int nice(Path task) {
    String stat = stat(task);
    return stat.isEmpty()
        ? Integer.MIN_VALUE
        : Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[16]);
  }

  private static String stat(Path task) {
    try {
      return Files.readString(task.resolve("stat"));
    } catch (IOException ended) {
      return "";
    }
  }

  private static QueryRequest ofBob(String sql) {
    Caller bob = TestingCallers.user(TestingQueryRunner.ADMIN.tenant(), "bob", "Bob");
    return QueryRequest.of(bob, sql, Origin.of(Origin.Kind.CONSOLE))
        .withCluster("small")
        .withoutCache();
  }

  @Test
  void shouldReportAndPrioritizeTheStatementsThatAreQueuedOnANode() throws Exception {
    // Given a node whose slot is held through another gateway
    limit(small -> small.setConcurrentQueriesMax(1));
    EngineGateway gateway = Mode.CLUSTER.gateway();
    try (GatewayNode other = cluster.newGateway("busy-gateway", new CollectorRegistry())) {
      QueryHandle running = other.gateway().submit(on("small", ENDLESS));
      await(() -> running.status().state() == QueryState.RUNNING);

      // Then a write names its wait
      QueryHandle write = gateway.submit(on("small", "CREATE TABLE queued AS SELECT 1 AS n"));
      await(() -> write.status().warnings().toString().contains("a free slot"));
      assertThat(write.status().state()).isEqualTo(QueryState.QUEUED);
      running.cancel();
      assertThat(write.await().error()).isNull();

      // Then only the interactive query of another user gets the burst slot
      QueryHandle again = other.gateway().submit(on("small", ENDLESS));
      await(() -> again.status().state() == QueryState.RUNNING);
      QueryHandle job = gateway.submit(ofBob("SELECT 1").withOrigin(Origin.of(Origin.Kind.JOB)));
      await(() -> job.status().warnings().toString().contains("a free slot"));
      assertThat(json(gateway.run(ofBob("SELECT 2")))).isEqualTo("[[2]]");
      assertThat(job.status().state()).isEqualTo(QueryState.QUEUED);
      again.cancel();
      assertThat(job.await().error()).isNull();
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldStopAStatementAtTheTimeoutOfItsCluster(Mode mode) throws Exception {
    limit(small -> small.setStatementTimeoutMillis(300));

    assertFails(
        () -> mode.gateway().run(on("small", ENDLESS)),
        ErrorCode.DEADLINE_EXCEEDED,
        "0.3s",
        "spec.limits.statementTimeout of ComputeCluster small");
  }

  @ParameterizedTest
  @EnumSource
  void shouldFailInsteadOfTruncatingAResultAlsoWhenItIsCached(Mode mode) throws Exception {
    // Given a result that the default cluster has cached
    limit(small -> small.setResultRowsMax(10));
    EngineGateway gateway = mode.gateway();
    String eleven = "SELECT * FROM range(11)";
    gateway.run(request("default", eleven, 0, true));
    assertThat(gateway.run(request("default", eleven, 0, true)).status().stats().cacheHit())
        .isTrue();

    // Then
    for (QueryRequest request :
        List.of(
            request("small", eleven, 0, true),
            on("small", eleven),
            request("small", eleven, 100, false))) {
      assertFails(
          () -> gateway.run(request),
          ErrorCode.RESULT_TOO_LARGE,
          "spec.limits.resultRowsMax of ComputeCluster small");
    }
    assertThat(gateway.run(on("small", "SELECT * FROM range(10)")).status().stats().rowsReturned())
        .isEqualTo(10);
    assertThat(gateway.run(request("small", eleven, 10, false)).status().stats().truncated())
        .isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void shouldQueueAndRefuseByTheLimitsOfTheClusterAndApplyARaisedLimit(Mode mode) throws Exception {
    // Given one running and one queued query
    limit(small -> small.setConcurrentQueriesMax(1).setQueueMax(1));
    EngineGateway gateway = mode.gateway();
    QueryHandle running = gateway.submit(on("small", ENDLESS));
    try {
      await(() -> running.status().state() == QueryState.RUNNING);
      QueryHandle queued = gateway.submit(on("small", "SELECT 1"));
      await(() -> mode.state("small").queued() == 1);

      // Then the next query is rejected, but not on another cluster
      assertFails(
          () -> gateway.run(on("small", "SELECT 2")),
          ErrorCode.QUEUE_FULL,
          "spec.limits.queueMax of ComputeCluster small");
      assertThat(json(gateway.run(on("default", "SELECT 3")))).contains("3");

      // When
      limit(small -> small.setConcurrentQueriesMax(2).setQueueMax(1));

      // Then
      assertThat(queued.await().state()).isEqualTo(QueryState.SUCCEEDED);
      assertThat(running.status().state()).isEqualTo(QueryState.RUNNING);
    } finally {
      running.cancel();
      await(() -> mode.state("small").running() == 0);
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldRunMoreQueriesAtOnceThanTheNodeWasStartedWith(Mode mode) throws Exception {
    int count = TestingCluster.RUNNING_MAX + 1;
    limit(small -> small.setConcurrentQueriesMax(count));
    List<QueryHandle> queries = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        queries.add(mode.gateway().submit(on("small", ENDLESS)));
      }

      await(() -> queries.stream().allMatch(query -> query.status().state() == QueryState.RUNNING));
      assertThat(mode.state("small").running()).isEqualTo(count);
    } finally {
      queries.forEach(QueryHandle::cancel);
      await(() -> mode.state("small").running() == 0 && NODES.getLast().running() == 0);
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldLimitMemoryAndSpill(Mode mode) throws Exception {
    EngineGateway gateway = mode.gateway();

    limit(small -> small.setMemoryBytes(64L << 20).setSpillBytes(1L << 20));
    assertFails(
        () -> gateway.run(on("small", GROUPS)),
        ErrorCode.OUT_OF_MEMORY,
        "spec.limits.spill of ComputeCluster small is 1Mi");
    assertThat(json(gateway.run(on("default", GROUPS)))).contains("6000000");

    limit(small -> small.setMemoryBytes(64L << 20).setSpillBytes(1L << 30));
    assertThat(json(gateway.run(on("small", GROUPS)))).contains("6000000");

    limit(small -> small.setMemoryBytes(16L << 20));
    assertFails(
        () -> gateway.run(on("small", LIST)),
        ErrorCode.OUT_OF_MEMORY,
        "spec.limits.memory of ComputeCluster small is 16Mi");

    limit(small -> small);
    assertThat(json(gateway.run(on("small", LIST)))).contains("4000000");
  }

  @ParameterizedTest
  @EnumSource
  void shouldNameTheTrinoClustersWhenMemoryRunsOut(Mode mode) throws Exception {
    cluster.store(
        settings(small -> small.setMemoryBytes(16L << 20))
            .addClusters(
                TestingCluster.definition("big").setTrino(TrinoCluster.getDefaultInstance()))
            .build());

    assertFails(
        () -> mode.gateway().run(on("small", LIST)),
        ErrorCode.OUT_OF_MEMORY,
        "over several nodes: big.");
    assertFails(
        () -> mode.gateway().run(on("big", "SELECT 1::INT")),
        ErrorCode.SYNTAX_ERROR,
        "Trino's SQL dialect");
  }

  @ParameterizedTest
  @EnumSource
  void shouldApplyTheQueueTimeoutAndMemoryLimitsToWrites(Mode mode) throws Exception {
    EngineGateway gateway = mode.gateway();
    String create = "CREATE OR REPLACE TABLE limited_" + mode + " AS ";

    limit(small -> small.setMemoryBytes(64L << 20).setSpillBytes(1L << 20));
    assertFails(
        () -> gateway.run(on("small", create + GROUPS)),
        ErrorCode.OUT_OF_MEMORY,
        "spec.limits.spill of ComputeCluster small is 1Mi");

    limit(small -> small.setStatementTimeoutMillis(200));
    assertFails(
        () -> gateway.run(on("small", create + ENDLESS)),
        ErrorCode.DEADLINE_EXCEEDED,
        "spec.limits.statementTimeout of ComputeCluster small");

    limit(small -> small.setConcurrentQueriesMax(1).setQueueMax(1));
    QueryHandle running = gateway.submit(on("small", create + ENDLESS));
    TestingCluster.await(() -> mode.state("small").running() == 1);
    QueryHandle queued = gateway.submit(on("small", create + "SELECT 1"));
    TestingCluster.await(() -> mode.state("small").queued() == 1);
    assertThat(queued.status().warnings()).singleElement().asString().contains("a free slot");
    assertFails(
        () -> gateway.run(on("small", create + "SELECT 2")), ErrorCode.QUEUE_FULL, "queueMax");
    running.cancel();
    assertThat(queued.await().error()).isNull();
  }

  @ParameterizedTest
  @EnumSource
  void shouldResizeTheResultCache(Mode mode) throws Exception {
    QueryRequest large = request(null, "SELECT range, '" + mode + "' FROM range(5000)", 0, true);
    QueryRequest tiny = request(null, "SELECT '" + mode + "'", 0, true);

    cluster.store(settings(small -> small).setResultCacheBytesMax(10_000).build());
    assertThat(isCached(mode, large)).isFalse();
    assertThat(isCached(mode, tiny)).isTrue();

    cluster.store(settings(small -> small).setResultCacheBytesMax(1_000_000).build());
    assertThat(isCached(mode, large)).isTrue();

    cluster.store(settings(small -> small).setResultCacheBytesMax(0).build());
    assertThat(isCached(mode, tiny)).isFalse();
  }

  private static boolean isCached(Mode mode, QueryRequest request) {
    mode.gateway().run(request);
    return mode.gateway().run(request).status().stats().cacheHit();
  }

  @ParameterizedTest
  @EnumSource
  void shouldPickUpCreatedAndDeletedClusters(Mode mode) throws Exception {
    EngineGateway gateway = mode.gateway();
    limit(small -> small);
    assertFails(
        () -> gateway.run(on("ad-hoc", "SELECT 1")),
        ErrorCode.BAD_REQUEST,
        "cluster ad-hoc does not exist",
        "default, small");

    // When the cluster is created, without any nodes
    cluster.store(
        settings(small -> small).addClusters(TestingCluster.definition("ad-hoc")).build());

    // Then
    assertThat(json(gateway.run(on(null, "USE CLUSTER 'ad-hoc'")))).contains("ad-hoc");
    assertThat(mode.state("ad-hoc").state())
        .isEqualTo(mode == Mode.CLUSTER ? "Suspended" : "Running");

    // When the cluster is deleted
    limit(small -> small);

    // Then statements on the deleted cluster fail, except one that switches the session to another
    // cluster
    assertFails(
        () -> gateway.run(on("ad-hoc", "SELECT 1")),
        ErrorCode.BAD_REQUEST,
        "ad-hoc does not exist");
    assertThat(json(gateway.run(on("ad-hoc", "SET cluster = SMALL")))).contains("small");
  }

  @ParameterizedTest
  @EnumSource
  void shouldApplyTheLimitsOfTheDefaultClusterUnderEveryName(Mode mode) throws Exception {
    cluster.store(
        WarehouseSettings.newBuilder()
            .setDefaultCluster("small")
            .addClusters(TestingCluster.definition("small").setResultRowsMax(1))
            .build());

    for (String name : new String[] {null, "default"}) {
      assertFails(
          () -> mode.gateway().run(on(name, "SELECT * FROM range(2)")),
          ErrorCode.RESULT_TOO_LARGE,
          "ComputeCluster small");
    }
  }

  @Test
  void shouldRefuseUseClusterWithoutASession() {
    QueryRequest request =
        QueryRequest.of(
            TestingQueryRunner.ADMIN, "USE CLUSTER default", Origin.of(Origin.Kind.REST));

    assertFails(
        () -> Mode.CLUSTER.gateway().run(request),
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "field 'cluster'");
  }
}
