package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingCluster.await;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static dev.weir.server.testing.TestingQueryRunner.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.meta.v1.TrinoCluster;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.scaling.v1.ClusterDemand;
import dev.weir.contracts.scaling.v1.DemandServiceGrpc;
import dev.weir.contracts.scaling.v1.WatchDemandRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.protocol.grpc.GatewayRpcServer;
import dev.weir.engine.protocol.scaling.DemandService;
import dev.weir.engine.stream.maintenance.MaintenanceConfig;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.segment.Operation;
import dev.weir.engine.write.segment.SegmentBuilder;
import dev.weir.engine.write.segment.SegmentSchema;
import dev.weir.engine.write.segment.SegmentStore;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.web.remote.GatewayPods;
import dev.weir.web.remote.RemoteGateway;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which requests reach the autoscaler as demand. Each test has clusters of its own. */
@Timeout(120)
class ClusterWakeIT {
  @TempDir static Path root;
  private static TestingCluster cluster;
  private static Server scaling;
  private static GatewayRpcServer rpc;
  private static GatewayPods pods;

  /** The gateway as web servers and workers reach it. */
  private static QueryGateway remote;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestingCluster(root);
    // No ComputeCluster exists yet, so the gateway writes.
    cluster.run(
        "CREATE TABLE large PRIMARY KEY (id) AS SELECT range::INT AS id FROM range(2000001)");
    cluster.run("CREATE TABLE first_tab AS SELECT 1 AS n");
    cluster.run("CREATE TABLE second_tab AS SELECT 2 AS n");
    WarehouseSettings.Builder settings =
        WarehouseSettings.newBuilder().setDefaultCluster("default");
    Stream.of("default", "checked", "running", "trickle", "lookup", "expected", "warmed", "cached")
        .forEach(name -> settings.addClusters(TestingCluster.definition(name)));
    settings.addClusters(
        TestingCluster.definition("trino").setTrino(TrinoCluster.getDefaultInstance()));
    cluster.store(settings.build());
    scaling =
        InProcessServerBuilder.forName(root.toString())
            .addService(new DemandService(cluster.gateway().watch()))
            .build()
            .start();
    ComponentToken token = ComponentToken.of(TestingCluster.TOKEN);
    rpc =
        GatewayRpcServer.open(
            new MetaConfig.Listen("127.0.0.1", 0), token, cluster.sql(), null, null);
    pods =
        new GatewayPods(
            () -> List.of("127.0.0.1:" + rpc.port()),
            List::of,
            address -> Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build(),
            token);
    remote = new RemoteGateway(pods, Duration.ofMinutes(1));
  }

  @AfterAll
  static void stop() throws Exception {
    pods.close();
    rpc.close();
    scaling.shutdownNow();
    cluster.close();
  }

  /** Returns the demand as the operator receives it. */
  private static ClusterDemand demand(String name) {
    ManagedChannel channel = InProcessChannelBuilder.forName(root.toString()).build();
    try {
      return DemandServiceGrpc.newBlockingStub(channel)
          .watch(WatchDemandRequest.getDefaultInstance())
          .next()
          .getClustersList()
          .stream()
          .filter(demand -> demand.getCluster().equals(name))
          .findAny()
          .orElse(ClusterDemand.getDefaultInstance());
    } finally {
      channel.shutdownNow();
    }
  }

  private static QueryRequest on(String name, String sql) {
    return request(sql).withCluster(name);
  }

  /** Runs a query, and cancels it if it waits for a node. */
  private static QueryHandle runWithoutNode(QueryRequest request) throws InterruptedException {
    QueryHandle query = cluster.sql().submit(request);
    await(() -> query.status().state().isFinal() || cluster.held(request.cluster()) == 1);
    query.cancel();
    var unused = query.await();
    return query;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1",
        "/* ping */ select 1;",
        "SELECT 1+1 AS result",
        "SELECT 'keep alive', true, NULL, -1.5, 1::bigint, CAST('x' AS text)",
        "VALUES (1)",
        "SELECT 1 WHERE 1 = 0 LIMIT 1",
        "SELECT current_user, current_database(), current_schema()",
        "SELECT now() IS NOT NULL, CURRENT_TIMESTAMP IS NULL"
      })
  void shouldAnswerAHealthCheckWithoutDemand(String sql) throws Exception {
    QueryHandle check = runWithoutNode(on("checked", sql));

    QueryHandle expected = cluster.single().gateway().run(on("checked", sql));
    assertThat(json(check)).isEqualTo(json(expected));
    assertThat(check.status().columns()).isEqualTo(expected.status().columns());
    assertThat(cluster.sql().history(TestingQueryRunner.ADMIN, 1))
        .extracting(QueryStatus::id)
        .containsExactly(check.id());
    assertThat(demand("checked").getAsked()).isFalse();
  }

  @Test
  void shouldNotRetainARunningNodeForAHealthCheck() {
    try (ComputeNode node = cluster.computeOf("running", "a")) {
      assertThat(json(cluster.sql().run(on("running", "SELECT 1 AS uncached")))).isEqualTo("[[1]]");

      assertThat(demand("running").getAsked()).isFalse();

      cluster.sql().run(on("running", "SELECT 1").withoutCache());
      assertThat(demand("running").getAsked()).isTrue();
    }
  }

  @Test
  void shouldAnswerAHealthCheckOfATrinoCluster() {
    QueryRequest check = on("trino", "SELECT 1");

    assertThat(cluster.sql().describe(check).columns())
        .extracting(ResultColumn::name)
        .containsExactly("_col0");
    assertThat(json(cluster.sql().run(check))).isEqualTo("[[1]]");
    assertThat(demand("trino").getAsked()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT len(range(1000))",
        "SELECT repeat('x', 2000)",
        "FROM range(10)",
        "SELECT NULL::INTEGER[1000]",
        "SELECT 1 AS a, a + a AS b",
        "SELECT (SELECT count(*) FROM range(10))",
        "WITH RECURSIVE r AS (SELECT 1 UNION SELECT 1 FROM r) FROM r",
        "FROM (VALUES (1)) a, (VALUES (1)) b",
        "SELECT 1+1+1+1+1+1+1+1+1+1+1+1+1+1+1+1+1",
        "EXPLAIN SELECT 1"
      })
  void shouldLeaveEveryOtherQueryToANode(String sql) throws Exception {
    assertThat(runWithoutNode(on("default", sql)).status().state()).isEqualTo(QueryState.CANCELLED);
  }

  private static ChangeSet upsert(String clusterName, String name, int id) {
    Table table = cluster.table(name);
    try (SegmentBuilder rows = new SegmentBuilder(SegmentSchema.of(table), "test")) {
      boolean unused = rows.add(rows.newRow(Operation.UPSERT).set("id", id), () -> "", () -> "");
      return new ChangeSet(
          TableIdentifier.of("default", name),
          table.uuid(),
          clusterName,
          List.of(new SegmentStore(cluster.store()).put(table.location(), rows.build())),
          Map.of(),
          Map.of());
    }
  }

  @Test
  void shouldApplyAndCompactATrickleWithoutDemand() throws Exception {
    cluster.run("CREATE TABLE events (id INTEGER PRIMARY KEY) WITH (commit_interval = '1s')");
    Duration soon = Duration.ofMillis(50);
    Duration never = Duration.ofHours(1);
    ChangeApplier applier =
        cluster
            .maintenance(new MaintenanceConfig(soon, soon, never, never, never, never, 100, never))
            .around(cluster.applier());

    for (int id : List.of(1, 2, 3, 4, 5, 6, 1)) {
      applier.apply(upsert("trickle", "events", id));
    }

    await(() -> cluster.run("SHOW FILES FROM events").status().stats().rowsReturned() < 4);
    assertThat(json(cluster.single().gateway().run(request("FROM events ORDER BY id"))))
        .isEqualTo("[[1],[2],[3],[4],[5],[6]]");
    assertThat(demand("trickle").getAsked()).isFalse();
  }

  @Test
  void shouldApplyATrickleOnANodeOnlyIfItMustSearchLargeFiles() throws Exception {
    assertThat(cluster.applier().apply(upsert("lookup", "large", -1)))
        .isEqualTo(new AppliedChanges(1, 0, List.of(0L), List.of()));
    assertThat(demand("lookup").getAsked()).isFalse();

    FutureTask<AppliedChanges> update =
        new FutureTask<>(() -> cluster.applier().apply(upsert("lookup", "large", 7)));
    Thread.ofPlatform().start(update);

    await(() -> update.isDone() || cluster.held("lookup") == 1);
    assertThat(update).isNotDone();
    try (ComputeNode node = cluster.computeOf("lookup", "b")) {
      assertThat(update.get()).isEqualTo(new AppliedChanges(1, 1, List.of(0L), List.of()));
    }
  }

  @Test
  void shouldReportOneQueuedQueryOnceAnExpectedQueryIsNear() throws Exception {
    cluster.sql().expectQuery("expected", Duration.ofMinutes(2));
    assertThat(demand("expected").getAsked()).isFalse();

    await(
        () -> {
          remote.expectQuery("expected", Duration.ofSeconds(5));
          remote.expectQuery("expected", Duration.ZERO);
          return demand("expected").getQueued() > 0;
        });

    assertThat(demand("expected").getQueued()).isLessThanOrEqualTo(1);
    assertThat(demand("expected").getAsked()).isTrue();
    assertThatThrownBy(() -> cluster.sql().expectQuery("nowhere", Duration.ZERO))
        .hasMessageContaining("cluster nowhere does not exist");
  }

  @Test
  void shouldWarmAClusterOnlyForAnAuthorizedQueryWithoutACachedResult() throws Exception {
    QueryRequest shown = on("warmed", "SELECT sum(n) FROM first_tab");
    QueryRequest hidden = on("warmed", "SELECT sum(n) FROM second_tab");
    cluster.run("CREATE USER stranger");
    Caller stranger = TestingCallers.user("default", "stranger", "stranger");
    QueryRequest refused =
        QueryRequest.of(stranger, hidden.sql(), hidden.origin()).withCluster("warmed");
    try (ComputeNode node = cluster.computeOf("cached", "c")) {
      cluster.sql().run(shown.withCluster("cached"));
    }

    cluster
        .sql()
        .warm(
            List.of(
                shown, refused, on("warmed", "SELECT 1"), on("warmed", "DELETE FROM first_tab")),
            List.of(hidden));
    assertThat(demand("warmed").getAsked()).isFalse();

    QueryRequest changed = shown.withSql("SELECT max(n) FROM first_tab");
    remote.warm(List.of(shown, changed), List.of(hidden));

    await(() -> cluster.held("warmed") > 0);
    assertThat(demand("warmed").getQueued()).isOne();
    try (ComputeNode node = cluster.computeOf("warmed", "d")) {
      await(() -> prefetched().size() == 2);
      assertThat(prefetched())
          .containsExactly("EXPLAIN " + changed.sql(), "EXPLAIN " + hidden.sql());
      assertThat(cluster.sql().run(hidden).status().stats().bytesFetched()).isZero();
    }
  }

  private static List<String> prefetched() {
    return cluster.sql().history(TestingQueryRunner.ADMIN, 1_000).stream()
        .filter(query -> query.origin().kind() == Origin.Kind.SYSTEM)
        .filter(query -> query.state() == QueryState.SUCCEEDED)
        .map(QueryStatus::sql)
        .toList();
  }
}
