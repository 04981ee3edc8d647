package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.WarehouseSettingsFactory;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.RenewNodeRequest;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.ForwardingQueryGateway;
import dev.weir.contracts.query.GatewayReport;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.rows.RowBatch;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.PriceRepository;
import dev.weir.database.activity.UsageRepository;
import dev.weir.database.content.ContentRepository;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.web.api.activity.PriceRequest;
import dev.weir.web.api.activity.UsageGroup;
import dev.weir.web.api.activity.UsageMeasures;
import dev.weir.web.api.activity.UsagePrice;
import dev.weir.web.api.activity.UsageResponse;
import dev.weir.web.api.catalog.ColumnProfileResponse;
import dev.weir.web.api.compute.ClusterNode;
import dev.weir.web.api.compute.ComputeResponse;
import dev.weir.web.api.compute.StreamOverview;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.catalog.ColumnProfiler;
import dev.weir.web.compute.ComputeService;
import dev.weir.web.compute.StreamOverviewService;
import dev.weir.web.rows.NamedRows;
import dev.weir.web.usage.PriceService;
import dev.weir.web.usage.UsageGrouping;
import dev.weir.web.usage.UsageRequest;
import dev.weir.web.usage.UsageService;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests usage, prices, streams and column profiles against SQL on a real engine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ActivityIT {
  private static final Caller ADMIN = TestingQueryRunner.ADMIN;
  private static final Origin SALES = new Origin(Origin.Kind.DASHBOARD, "default/sales", "total");

  private TestingLocal local;
  private StandaloneNode node;
  private Caller ada;
  private PriceService prices;
  private UsageService usage;
  private CatalogService catalog;

  @BeforeAll
  void start(@TempDir Path temp) throws IOException {
    local = new TestingLocal(temp.resolve("data"));
    node = local.node();
    local.run(
        """
        CREATE TABLE t PRIMARY KEY (id) AS SELECT range AS id,
          CASE range % 4 WHEN 0 THEN NULL WHEN 1 THEN 'O''Hare' ELSE 'Oslo' END AS "ci""ty",
          CASE range WHEN 0 THEN 'NaN'::DOUBLE ELSE (range % 30) / 10 END AS score,
          DATE '1969-12-01' + (range % 90)::INTEGER AS day, [range] AS parts,
          TIMESTAMPTZ '2026-01-01 00:00:00+00' + to_minutes(range) AS seen,
          repeat('x', 300) AS secret FROM range(10000)""");
    local.run("CREATE USER ada");
    Grant grant =
        Grant.newBuilder()
            .setObject("default.t")
            .addPrivileges(Privilege.SELECT)
            .setRowFilter("id < 100")
            .putColumnMasks("secret", "'hidden'")
            .build();
    var unused =
        node.meta()
            .putRole(
                Role.newBuilder()
                    .setTenant("default")
                    .setName("few")
                    .addMembers("ada")
                    .addGrants(grant)
                    .build());
    ada = new UserDirectory(node.meta()).list("default").getFirst();
    MetadataDatabase database = node.metadata().database();
    prices =
        new PriceService(
            new WarehouseSettingsCache(node.meta()),
            new PriceRepository(database),
            node.metadata().audit());
    usage =
        new UsageService(
            node.metadata().history(),
            new UsageRepository(database),
            prices,
            new ContentRepository(database),
            InstantSource.system());
    catalog = new CatalogService(new MetaServiceCalls(node.meta()), node.catalog());
  }

  @AfterAll
  void stop() {
    local.close();
  }

  @Test
  void shouldWarnOfNodesOfAnotherVersion() {
    var share = new GatewayReport.ClusterShare("etl", false, false, 1, 0, 0, 8);
    QueryGateway onPods =
        new ForwardingQueryGateway(node.gateway()) {
          @Override
          public List<GatewayReport> inspect(Caller caller) {
            return List.of(new GatewayReport(null, List.of(share), List.of(), false, null));
          }
        };
    ComputeService compute =
        new ComputeService(
            onPods,
            new MetaServiceCalls(node.meta()),
            usage,
            node.metadata().coordination().jobs());
    registerNode("new", VersionCheck.VERSION);
    assertThat(compute.read(ADMIN, null).warnings()).isEmpty();

    registerNode("old", "");

    ComputeResponse mixed = compute.read(ADMIN, null);
    assertThat(mixed.warnings())
        .singleElement()
        .asString()
        .contains("etl has nodes of another version");
    assertThat(mixed.clusters().getFirst().nodes())
        .filteredOn(ClusterNode::accepting)
        .extracting(ClusterNode::id)
        .containsExactly("new");
  }

  private void registerNode(String id, String version) {
    RenewNodeRequest.Builder lease = RenewNodeRequest.newBuilder().setTtlMillis(60_000);
    lease
        .getNodeBuilder()
        .setId(id)
        .setCluster("etl")
        .setHost("127.0.0.1")
        .setPort(1)
        .setAccepting(true)
        .setVersion(version);
    var unused = node.meta().renewNode(lease.build());
  }

  private List<JsonNode> rows(Caller caller, String sql, Origin origin) {
    return NamedRows.read(node.gateway().run(QueryRequest.of(caller, sql, origin)), 1_000);
  }

  private static UsageRequest by(UsageGrouping grouping) {
    return new UsageRequest(null, null, grouping, null, null, null, null);
  }

  private static void assertRefused(ThrowingCallable call, ErrorCode code) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(WeirException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @Test
  void shouldReportTheTotalsOfShowUsageInEveryGrouping() {
    for (Caller caller : List.of(ADMIN, ada, ada)) {
      rows(caller, "SELECT sum(id) FROM t", SALES);
    }

    for (Caller caller : List.of(ADMIN, ada)) {
      for (UsageGrouping grouping : UsageGrouping.values()) {
        UsageResponse found = usage.read(caller, by(grouping));
        boolean byObject = grouping.name().matches("DASHBOARD|REPORT|NOTEBOOK");
        List<JsonNode> shown =
            rows(caller, "SHOW USAGE", Origin.of(Origin.Kind.CLI)).stream()
                .filter(row -> !byObject || row.path("origin").asText().equals(grouping.name()))
                .toList();

        assertThat(found.total().queries()).isEqualTo((long) sum(shown, "queries"));
        assertThat(found.total().cacheHits()).isEqualTo((long) sum(shown, "cache_hits"));
        assertThat(found.total().bytesScanned()).isEqualTo((long) sum(shown, "bytes_scanned"));
        assertThat(found.total().cpuSeconds()).isCloseTo(sum(shown, "cpu_seconds"), within(1e-9));
        assertThat(found.groups().stream().mapToLong(group -> group.usage().queries()).sum())
            .isEqualTo(found.total().queries());
      }
    }
    assertThat(usage.read(ada, by(UsageGrouping.USER)).groups())
        .extracting(UsageGroup::key)
        .containsExactly("ada");
    assertThat(usage.read(ada, by(UsageGrouping.DASHBOARD)).groups())
        .extracting(UsageGroup::key, group -> group.usage().queries(), UsageGroup::title)
        .containsExactly(tuple("default/sales", 2L, null));
  }

  private static double sum(List<JsonNode> rows, String column) {
    return rows.stream().mapToDouble(row -> row.path(column).asDouble()).sum();
  }

  @Test
  void shouldReportARangeThatRetentionCuts() {
    LocalDate old = LocalDate.of(2000, 1, 1);

    UsageResponse found =
        usage.read(ADMIN, new UsageRequest(old, null, UsageGrouping.DAY, null, null, null, null));

    assertThat(found.retentionCut()).isTrue();
    assertThat(found.days()).hasSize(UsageRepository.RETENTION_DAYS + 1);
    assertThat(usage.read(ADMIN, by(UsageGrouping.DAY)).retentionCut()).isFalse();
    assertRefused(
        () ->
            usage.read(
                ADMIN, new UsageRequest(old, old, UsageGrouping.DAY, null, null, null, null)),
        ErrorCode.BAD_REQUEST);
  }

  @Test
  void shouldPreferThePriceOfTheWarehouse() throws InterruptedException {
    Caller formula = TestingCallers.admin("default", "=1+\"1\"", "");
    QueryStatus status =
        node.gateway().run(TestingQueryRunner.request("SELECT max(id) FROM t")).status();
    node.metadata()
        .history()
        .record(
            new FinishedQuery(
                formula, "c", status.ofJob("1", status.submittedEpochMillis()), null));
    assertRefused(() -> prices.put(ada, new PriceRequest(1.0, "EUR")), ErrorCode.PERMISSION_DENIED);
    assertRefused(() -> prices.put(ADMIN, new PriceRequest(-1.0, "EUR")), ErrorCode.BAD_REQUEST);
    assertRefused(() -> prices.put(ADMIN, new PriceRequest(1.0, "euro")), ErrorCode.BAD_REQUEST);

    prices.put(ADMIN, new PriceRequest(7200.0, "EUR"));

    UsageMeasures total = usage.read(ADMIN, by(UsageGrouping.USER)).total();
    assertThat(total.cost()).isPositive().isCloseTo(2 * total.cpuSeconds(), within(1e-9));
    assertThat(
            new String(
                usage.download(ADMIN, by(UsageGrouping.USER)).bytes(), StandardCharsets.UTF_8))
        .startsWith("user,queries,")
        .contains("\r\n\"'=1+\"\"1\"\"\",1,0,0,0,1,")
        .endsWith(",EUR\r\n");

    String yaml =
        "apiVersion: weir.dev/v1alpha1\nkind: Warehouse\nmetadata: {name: lake}\n"
            + "spec: {pricing: {cpuHour: 0.05, currency: USD}}";
    Warehouse warehouse = (Warehouse) ResourceParser.parse("lake.yaml", yaml).getFirst().resource();
    WarehouseSettingsCache.put(
        node.meta(), WarehouseSettingsFactory.standalone(warehouse, List.of()));

    assertThat(prices.find("default")).isEqualTo(new UsagePrice(0.05, "USD", true));
    assertRefused(() -> prices.delete(ADMIN), ErrorCode.BAD_REQUEST);
  }

  @Test
  void shouldListStreamsWithTheClusterThatWritesTheirRows() throws IOException {
    local.run("CREATE TABLE sent (id BIGINT, PRIMARY KEY (id))");
    local.run("CREATE TABLE other (id BIGINT, PRIMARY KEY (id)) WITH (stream_cluster = 'etl')");
    local.run(
        TestingStreams.createSql(
            "other", TestingStreams.bucket("other", "", ", \"suspend\": true")));
    var unused =
        node.rows()
            .send(
                new RowBatch(ADMIN, "default.sent", RowBatch.NDJSON, Map.of()),
                new ByteArrayInputStream("{\"id\": 1}".getBytes(StandardCharsets.UTF_8)));
    StreamOverviewService streams =
        new StreamOverviewService(node.gateway(), new MetaStreamCalls(node.meta()), catalog);

    assertThat(streams.list(ADMIN))
        .extracting(StreamOverview::name, StreamOverview::clusters)
        .containsExactly(tuple("other", List.of("etl")), tuple("default.sent", List.of("default")));
    assertRefused(() -> streams.list(ada), ErrorCode.PERMISSION_DENIED);
  }

  private ColumnProfileResponse profile(Caller caller, String column, long exactRowsMax) {
    return new ColumnProfiler(catalog, node.gateway(), exactRowsMax)
        .profile(caller, "default", "t", column);
  }

  @Test
  void shouldCountTheValuesOfEachBinAsSqlDoes() {
    Map<String, String> positions =
        Map.of("id", "id", "score", "score", "day", "epoch_ms(day)", "seen", "epoch_ms(seen)");
    positions.forEach(
        (column, position) -> {
          ColumnProfileResponse found = profile(ADMIN, column, 10_000);
          String bins =
              found.histogram().stream()
                  .map(bin -> "('%s'::DOUBLE, '%s'::DOUBLE)".formatted(bin.from(), bin.to()))
                  .collect(Collectors.joining(", "));
          String counts =
              "SELECT count(id) AS n FROM (VALUES %s) b(lo, hi) LEFT JOIN t ON %s >= lo AND %s < hi GROUP BY lo ORDER BY lo"
                  .formatted(bins, position, position);

          assertThat(found.histogram().stream().map(ColumnProfileResponse.ValueBin::count).toList())
              .as(column)
              .hasSizeBetween(10, 32)
              .isEqualTo(
                  rows(ADMIN, counts, Origin.of(Origin.Kind.CLI)).stream()
                      .map(row -> row.path("n").asLong())
                      .toList());
          assertThat(found.histogram().stream().mapToLong(bin -> bin.count()).sum())
              .isEqualTo(column.equals("score") ? 9_999 : 10_000);
        });
  }

  @Test
  void shouldProfileOnlyTheRowsAndValuesThatTheCallerMayRead() {
    assertThat(profile(ada, "ci\"ty", 10_000))
        .isEqualTo(
            new ColumnProfileResponse(
                "ci\"ty",
                "VARCHAR",
                100,
                25,
                2L,
                "O'Hare",
                "Oslo",
                false,
                75,
                List.of(
                    new ColumnProfileResponse.FrequentValue("Oslo", 50),
                    new ColumnProfileResponse.FrequentValue("O'Hare", 25)),
                List.of()));
    assertThat(profile(ada, "secret", 10_000).toString()).contains("hidden").doesNotContain("xx");
    assertThat(profile(ADMIN, "secret", 10_000).max()).isEqualTo("x".repeat(200) + "…");
    assertThat(profile(ADMIN, "parts", 10_000).distinct()).isNull();
    assertRefused(() -> profile(ADMIN, "nope", 10_000), ErrorCode.COLUMN_NOT_FOUND);
  }

  @Test
  void shouldSampleALargeTableButKeepItsCountsAndBoundsExact() {
    ColumnProfileResponse found = profile(ADMIN, "id", 5_000);

    assertThat(found.sampled()).isTrue();
    assertThat(found.profiledValues()).isBetween(700L, 1_300L);
    assertThat(found.distinct()).isBetween(5_000L, 10_000L);
    assertThat(List.<Object>of(found.rows(), found.min(), found.max()))
        .containsExactly(10_000L, "0", "9999");
  }
}
