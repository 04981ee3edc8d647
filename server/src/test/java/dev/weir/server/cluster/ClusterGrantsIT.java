package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.TeamDirectory;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.ClusterGrants;
import dev.weir.contracts.meta.v1.TeamDefinition;
import dev.weir.contracts.meta.v1.TrinoCluster;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.web.api.console.ClusterSummary;
import dev.weir.web.console.ClusterService;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests grants on ComputeClusters. No node runs, so permitted statements use the standalone engine.
 */
@Timeout(120)
class ClusterGrantsIT {
  private static final String QUERY = "SELECT sum(n) FROM t";

  @TempDir static Path root;
  private static TestingCluster cluster;
  private static WarehouseSettings settings;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestingCluster(root);
    cluster.run("CREATE TABLE t PRIMARY KEY (n) AS SELECT 1 AS n");
    for (String role : List.of("staff", "finance")) {
      cluster.run("CREATE ROLE " + role);
      cluster.run("GRANT SELECT, INSERT, DELETE, ALTER ON TABLE t TO ROLE " + role);
    }
    for (String user : List.of("ada", "bob", "eve")) {
      cluster.run("CREATE USER " + user);
      cluster.run("GRANT ROLE staff TO USER " + user);
    }
    cluster.run("GRANT ROLE finance TO USER ada");
    ClusterGrants finance =
        ClusterGrants.newBuilder()
            .putRoles("finance", "")
            .putRoles("later", "")
            .putUsers("zoe", "")
            .putUsers("a\0b", "")
            .build();
    settings =
        WarehouseSettings.newBuilder()
            .setDefaultCluster("main")
            .addTeams(TeamDefinition.newBuilder().setNamespace("books").setRole("finance"))
            .addTeams(TeamDefinition.newBuilder().setNamespace("shop").setRole("staff"))
            .addClusters(TestingCluster.definition("adhoc"))
            .addClusters(TestingCluster.definition("finance").setGrants(finance))
            .addClusters(
                TestingCluster.definition("main").setGrants(ClusterGrants.getDefaultInstance()))
            .addClusters(
                TestingCluster.definition("trino")
                    .setGrants(finance)
                    .setTrino(TrinoCluster.getDefaultInstance()))
            .build();
    cluster.store(settings);
  }

  @AfterAll
  static void stop() throws Exception {
    cluster.close();
  }

  @Test
  void shouldRefuseBeforeAClusterWakes() {
    Caller bob = user("bob");
    QueryGateway gateway = cluster.sql();
    // The name "default" is an alias of the default cluster.
    for (String name : List.of("finance", "trino", "main", "default")) {
      for (String sql :
          List.of(
              QUERY,
              "EXPLAIN " + QUERY,
              "INSERT INTO t SELECT n + 1 FROM t",
              "DELETE FROM t",
              "CREATE TABLE u AS SELECT * FROM t",
              "COPY t FROM 'a.csv'",
              "OPTIMIZE t")) {
        assertDenied(() -> gateway.run(on(name, bob, sql)));
        assertDenied(() -> gateway.describe(on(name, bob, sql)));
      }
      gateway.warm(List.of(on(name, bob, QUERY)), List.of());
      assertDenied(() -> picker().wake(bob, name));
      assertDenied(() -> gateway.run(on("adhoc", bob, "USE CLUSTER '" + name + "'")));
      for (String sql : List.of("SELECT 1", "SHOW TABLES", "USE CLUSTER adhoc")) {
        assertThat(gateway.run(on(name, bob, sql)).status().state())
            .isEqualTo(QueryState.SUCCEEDED);
      }
      assertThat(cluster.held(name)).isZero();
    }
  }

  @Test
  void shouldRefuseToAssignAClusterToLaterWork() {
    for (String sql :
        List.of(
            "ALTER TABLE t SET (STREAM_CLUSTER = 'finance')",
            "CREATE TABLE u (n INT) WITH (stream_cluster = 'finance')",
            "CREATE DYNAMIC TABLE d TARGET_LAG = '1 hour' CLUSTER = 'finance' AS " + QUERY,
            "ALTER DYNAMIC TABLE d SET CLUSTER = 'finance'")) {
      assertDenied(() -> cluster.sql().run(on("adhoc", user("bob"), sql)));
    }
  }

  @Test
  void shouldRequireAGrantOfGuestsAndOfEveryAuthorEvenForACachedResult() {
    assertAllowed(user("ada"));
    assertAllowed(TestingQueryRunner.ADMIN);
    assertAllowed(guest("finance"));
    assertDenied(() -> assertAllowed(user("bob")));
    assertDenied(() -> assertAllowed(guest("staff")));
    assertDenied(() -> assertAllowed(user("ada").limitedBy(user("bob"))));
    assertDenied(
        () -> assertAllowed(TestingQueryRunner.ADMIN.withLimits(List.of(user("bob").id()))));
  }

  @Test
  void shouldOfferAndDefaultToUsableClusters() {
    assertThat(picker().list(user("bob"))).containsExactly(new ClusterSummary("adhoc", true));
    assertThat(picker().list(user("ada")))
        .containsExactly(
            new ClusterSummary("adhoc", false),
            new ClusterSummary("finance", true),
            new ClusterSummary("trino", false));
    assertThat(
            cluster
                .single()
                .gateway()
                .run(on("", user("bob"), "INSERT INTO t SELECT 2"))
                .status()
                .state())
        .isEqualTo(QueryState.SUCCEEDED);
  }

  @Test
  void shouldNotPassAGrantToANewUserOrRoleOfTheSameName() throws Exception {
    List<String> creation =
        List.of(
            "CREATE USER zoe",
            "GRANT ROLE staff TO USER zoe",
            "CREATE ROLE later",
            "GRANT ROLE later TO USER eve");
    creation.forEach(cluster::run);
    Caller session = user("eve");
    assertAllowed(session);
    assertAllowed(user("zoe"));

    cluster.run("DROP USER zoe");
    cluster.run("DROP ROLE later");
    creation.forEach(cluster::run);

    assertThat(cluster.meta().putWarehouseSettings(settings).getChanged()).isFalse();
    for (Caller caller : List.of(session, user("eve"), user("zoe"))) {
      assertDenied(() -> assertAllowed(caller));
    }
  }

  @Test
  void shouldApplyGrantsToATeamAndItsStatus() throws Exception {
    TeamDirectory teams = new TeamDirectory(new MetaServiceCalls(cluster.meta()));
    Caller shop = teams.assume(TestingQueryRunner.ADMIN, "shop");
    assertAllowed(teams.assume(TestingQueryRunner.ADMIN, "books"));
    assertDenied(() -> assertAllowed(shop));
    String revision = teams.listRevisions("default").get("shop");
    WarehouseSettings.Builder wider = settings.toBuilder();
    wider.getClustersBuilder(1).getGrantsBuilder().putRoles("staff", "");

    cluster.store(wider.build());
    try {
      assertAllowed(shop);
      assertThat(teams.listRevisions("default").get("shop")).isNotEqualTo(revision);
    } finally {
      cluster.store(settings);
    }
  }

  private static ClusterService picker() {
    return new ClusterService(
        new WarehouseSettingsCache(cluster.meta()), cluster.sql(), caller -> false);
  }

  private static Caller user(String name) {
    return new UserDirectory(cluster.meta()).findByName("default", name).orElseThrow();
  }

  private static Caller guest(String role) {
    return new UserDirectory(cluster.meta()).findGuest("default", Ids.of(role, 1)).orElseThrow();
  }

  private static QueryRequest on(String name, Caller caller, String sql) {
    return QueryRequest.of(caller, sql, Origin.of(Origin.Kind.FLIGHT_SQL)).withCluster(name);
  }

  private static void assertAllowed(Caller caller) {
    assertThat(cluster.single().gateway().run(on("finance", caller, QUERY)).status().state())
        .isEqualTo(QueryState.SUCCEEDED);
  }

  private static void assertDenied(ThrowingCallable call) {
    assertThatThrownBy(call).hasMessageContaining("may not use cluster");
  }
}
