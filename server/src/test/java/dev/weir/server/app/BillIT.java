package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.failsafe.Failsafe;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.bill.BudgetUse;
import dev.weir.contracts.bill.PodTimeReading;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.Ownership;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.contracts.query.ForwardingQueryGateway;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.rows.RowBatch;
import dev.weir.database.activity.BillReader;
import dev.weir.database.activity.BudgetRepository;
import dev.weir.database.activity.PodTimeRepository;
import dev.weir.server.component.MetadataComponent;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.web.api.activity.BillResponse.BillGroup;
import dev.weir.web.api.activity.BudgetRequest;
import dev.weir.web.console.ClusterService;
import dev.weir.web.rows.NamedRows;
import dev.weir.web.usage.BillGrouping;
import dev.weir.web.usage.BillRequest;
import dev.weir.web.usage.BillService;
import dev.weir.web.usage.BudgetService;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the bill and budgets on a real engine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BillIT {
  private static final Caller ADMIN = TestingQueryRunner.ADMIN;
  private static final RetryPolicy<Object> EVENTUALLY =
      RetryPolicy.builder()
          .handle(List.of(AssertionError.class, WeirException.class))
          .withDelay(Duration.ofMillis(100))
          .withMaxAttempts(400)
          .build();

  private TestingLocal local;
  private BillReader reader;
  private BillService bill;
  private BudgetService budgets;

  @BeforeAll
  void start(@TempDir Path temp) throws IOException {
    local = new TestingLocal(temp.resolve("data"));
    MetadataComponent metadata = local.node().metadata();
    reader = new BillReader(metadata::database, local.node().meta(), InstantSource.system());
    bill =
        new BillService(
            metadata.history(),
            reader,
            new PodTimeRepository(metadata.database()),
            InstantSource.system());
    budgets =
        new BudgetService(reader, new BudgetRepository(metadata.database()), metadata.audit());
    local.run("CREATE TABLE t PRIMARY KEY (id) AS SELECT range AS id FROM range(100)");
  }

  @AfterAll
  void stop() {
    local.close();
  }

  private boolean wakesCluster(Caller caller) {
    AtomicBoolean woken = new AtomicBoolean();
    var gateway =
        new ForwardingQueryGateway(local.node().gateway()) {
          @Override
          public void expectQuery(String cluster, Duration delay) {
            woken.set(true);
          }
        };
    new ClusterService(
            new WarehouseSettingsCache(local.node().meta()),
            gateway,
            user -> reader.blocksAny(user.tenant(), Stream.of(user)))
        .wake(caller, "default");
    return woken.get();
  }

  /** Creates a user with a role of the same name. */
  private Caller member(String name) {
    for (String sql :
        List.of(
            "CREATE USER #",
            "CREATE ROLE #",
            "GRANT ROLE # TO USER #",
            "GRANT SELECT, INSERT, UPDATE ON t TO ROLE #")) {
      local.run(sql.replace("#", name));
    }
    return new UserDirectory(local.node().meta()).findByName("default", name).orElseThrow();
  }

  private QueryHandle run(Caller caller, String sql) {
    return local.sql().run(QueryRequest.of(caller, sql, Origin.of(Origin.Kind.CLI)));
  }

  private static BillRequest by(BillGrouping grouping) {
    return new BillRequest(null, null, grouping, null, null, null, null);
  }

  private static void assertRefused(ThrowingCallable call, ErrorCode code) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(WeirException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @Test
  void shouldShareThePodTimeAmongAllWorkloads(@TempDir Path temp) throws IOException {
    local.run(
        "COPY t FROM '"
            + local.upload(Files.writeString(temp.resolve("t.csv"), "id\n500\n"))
            + "'");
    local.run("CREATE DYNAMIC TABLE d TARGET_LAG = '1 hour' AS SELECT id FROM t");
    local.run("OPTIMIZE t");
    var unused =
        local
            .node()
            .rows()
            .send(
                new RowBatch(ADMIN, "default.t", RowBatch.NDJSON, Map.of()),
                new ByteArrayInputStream("{\"id\": 600}".getBytes(StandardCharsets.UTF_8)));
    // A write first applies the streamed row.
    local.run("DELETE FROM t WHERE id = 1");
    Caller ada = member("ada");
    assertThatThrownBy(() -> run(ada, "SELECT ('x' || id)::INTEGER FROM t"))
        .isInstanceOf(WeirException.class);
    long now = System.currentTimeMillis();
    bill.putPodTime(ADMIN, "spare", new PodTimeReading(now - 1_000, now, 50, 100));

    Failsafe.with(EVENTUALLY)
        .run(
            () -> {
              assertThat(bill.read(ADMIN, by(BillGrouping.WORKLOAD)).groups())
                  .filteredOn(group -> group.share().podSeconds() > 0)
                  .extracting(BillGroup::key)
                  .containsExactlyInAnyOrder(
                      "QUERY", "WRITE", "LOAD", "REFRESH", "STREAM", "MAINTENANCE", "UNUSED");
              double pods = 50 + bill.readPodTime(ADMIN, "default").podSeconds();
              for (BillGrouping grouping : BillGrouping.values()) {
                assertThat(bill.read(ADMIN, by(grouping)).total().podSeconds())
                    .isCloseTo(pods, within(1e-6));
              }
              for (String sql : List.of("SHOW BILL", "SHOW BILL BY TEAM")) {
                assertThat(
                        NamedRows.read(run(ADMIN, sql), 100).stream()
                            .mapToDouble(row -> row.path("pod_seconds").asDouble())
                            .sum())
                    .isCloseTo(pods, within(1e-6));
              }
            });
    assertThat(bill.read(ada, by(BillGrouping.USER)).groups())
        .extracting(
            BillGroup::key,
            group -> group.share().operations(),
            group -> group.share().busySeconds() > 0)
        .containsExactly(tuple("ada", 1L, true));
    assertThat(NamedRows.read(run(ada, "SHOW BILL"), 100))
        .extracting(row -> row.path("user").asText())
        .containsOnly("ada");
    assertThat(bill.download(ADMIN, by(BillGrouping.CLUSTER)).bytes())
        .asString(StandardCharsets.UTF_8)
        .contains("\"spare\",0,0,50,50,100\r\n");
    assertRefused(
        () -> bill.putPodTime(ada, "spare", new PodTimeReading(now, now, 1, 1)),
        ErrorCode.PERMISSION_DENIED);
    assertRefused(
        () -> bill.putPodTime(ADMIN, "spare", new PodTimeReading(now, Long.MAX_VALUE, 1, 1)),
        ErrorCode.BAD_REQUEST);
  }

  @Test
  void shouldBillStreamsAndMaintenanceToTheTeamOfTheTable() throws Exception {
    List.of(
            "CREATE NAMESPACE shop",
            "CREATE ROLE sales",
            "CREATE ROLE ops",
            "GRANT CREATE ON NAMESPACE shop TO ROLE sales")
        .forEach(local::run);
    var meta = local.node().meta();
    var settings = new WarehouseSettingsCache(meta).load().toBuilder();
    settings.addTeamsBuilder().setNamespace("sales").setRole("sales").addKinds("Table");
    settings.addTeamsBuilder().setNamespace("ops").setRole("ops").addKinds("Table");
    WarehouseSettingsCache.put(meta, settings.build());
    Ownership managed =
        Ownership.none(ManagedKind.TABLE, "shop.ops").withOwner("ops/ops").withTeam("ops");
    assertThat(new OwnershipStore(meta).put(ADMIN.tenant(), managed)).isTrue();

    for (String team : List.of("sales", "ops")) {
      String table = "shop." + team;
      budgets.put(ADMIN, team, new BudgetRequest(null, 1e3, null, true), false);
      local.run("CREATE TABLE " + table + " PRIMARY KEY (id) AS SELECT 1 AS id");
      var unused =
          local
              .node()
              .rows()
              .send(
                  new RowBatch(ADMIN, table, RowBatch.NDJSON, Map.of()),
                  new ByteArrayInputStream("{\"id\": 2}".getBytes(StandardCharsets.UTF_8)));
      local.run("DELETE FROM " + table + " WHERE id = 1");
      local.run("OPTIMIZE " + table);

      BillRequest ofTeam =
          new BillRequest(null, null, BillGrouping.WORKLOAD, team, null, null, null);
      Failsafe.with(EVENTUALLY)
          .run(
              () -> {
                assertThat(bill.read(ADMIN, ofTeam).groups())
                    .extracting(BillGroup::key)
                    .containsExactlyInAnyOrder("STREAM", "MAINTENANCE");
                assertThat(budgets.read(ADMIN, team).used()).isPositive();
              });
    }
  }

  @Test
  void shouldWarnOrRefuseOnceABudgetIsExhausted() {
    Caller warned = member("warned");
    Caller refused = member("refused");
    String uncached = "SELECT max(id + random()) FROM t";
    run(refused, "SELECT sum(id) FROM t");
    budgets.put(ADMIN, "warned", new BudgetRequest(null, 1e-12, null, false), false);
    budgets.put(ADMIN, "refused", new BudgetRequest(null, 1e-12, null, true), false);

    Failsafe.with(EVENTUALLY)
        .run(
            () -> {
              assertThat(run(warned, uncached).status().warnings())
                  .singleElement()
                  .asString()
                  .contains("role warned", "exhausted");
              assertRefused(() -> run(refused, uncached), ErrorCode.BUDGET_EXCEEDED);
            });
    assertRefused(() -> run(refused, "INSERT INTO t VALUES (900)"), ErrorCode.BUDGET_EXCEEDED);
    assertRefused(
        () ->
            local
                .node()
                .rows()
                .send(
                    new RowBatch(refused, "t", RowBatch.NDJSON, Map.of()),
                    new ByteArrayInputStream("{\"id\": 900}".getBytes(StandardCharsets.UTF_8))),
        ErrorCode.BUDGET_EXCEEDED);
    assertThat(wakesCluster(refused)).isFalse();
    assertThat(wakesCluster(warned)).isTrue();
    assertThat(run(refused, "SELECT sum(id) FROM t").status().stats().cacheHit()).isTrue();
    assertThat(NamedRows.read(run(refused, "SELECT 1"), 1)).hasSize(1);
    assertThat(NamedRows.read(run(refused, "SHOW BUDGETS"), 10))
        .extracting(row -> row.path("role").asText() + " " + row.path("state").asText())
        .containsExactly("refused EXHAUSTED");
    assertRefused(() -> budgets.delete(refused, "refused", false), ErrorCode.PERMISSION_DENIED);

    budgets.put(ADMIN, "refused", new BudgetRequest(null, 1e3, null, true), false);
    Failsafe.with(EVENTUALLY)
        .run(() -> assertThat(run(refused, uncached).status().warnings()).isEmpty());
  }

  @Test
  void shouldValidateBudgetsAndNotPassThemToANewRole() {
    local.run("CREATE ROLE brief");
    BudgetRequest valid = new BudgetRequest(5.0, null, null, null);
    for (BudgetRequest invalid :
        List.of(
            new BudgetRequest(1.0, 1.0, null, null),
            new BudgetRequest(null, null, null, null),
            new BudgetRequest(Double.NaN, null, null, null),
            new BudgetRequest(1.0, null, 0, null))) {
      assertRefused(() -> budgets.put(ADMIN, "brief", invalid, false), ErrorCode.BAD_REQUEST);
    }
    assertRefused(() -> budgets.put(ADMIN, "missing", valid, false), ErrorCode.RESOURCE_NOT_FOUND);
    assertThat(budgets.put(ADMIN, "brief", valid, true).state())
        .isEqualTo(BudgetUse.BudgetState.NO_PRICE);
    assertRefused(() -> budgets.delete(ADMIN, "brief", false), ErrorCode.BAD_REQUEST);

    local.run("DROP ROLE brief");
    local.run("CREATE ROLE brief");
    assertRefused(() -> budgets.read(ADMIN, "brief"), ErrorCode.RESOURCE_NOT_FOUND);
  }
}
