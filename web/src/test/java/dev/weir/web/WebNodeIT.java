package dev.weir.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.content.dashboard.FilterValue;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.access.SessionRequest;
import dev.weir.web.api.catalog.TableResponse;
import dev.weir.web.api.content.VersionResponse;
import dev.weir.web.api.dashboard.DashboardResponse;
import dev.weir.web.api.home.HomeResponse;
import dev.weir.web.api.search.HitKind;
import dev.weir.web.api.search.SearchHit;
import dev.weir.web.api.search.TextPart;
import dev.weir.web.dashboard.DashboardService;
import dev.weir.web.rows.EncodedRows;
import dev.weir.web.session.OpenedSession;
import dev.weir.web.testing.TestingDashboards;
import dev.weir.web.testing.TestingWebWarehouse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the web services against a real on-disk database. */
class WebNodeIT {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @TempDir Path folder;
  private final TestingWebWarehouse warehouse = new TestingWebWarehouse();
  private WebNode node;

  @BeforeEach
  void start() {
    node = WebNode.start(WebConfig.standard("http://127.0.0.1:7400"), warehouse.ports(folder));
  }

  @AfterEach
  void stop() {
    node.close();
    warehouse.close();
  }

  @Test
  void shouldPersistADashboardAcrossARestart() {
    // Given
    DashboardResponse stored = put("On time", OptionalLong.empty());

    // When
    node.close();
    start();

    // Then
    DashboardResponse found = dashboards().read(warehouse.ada(), "on-time");
    assertThat(found).isEqualTo(stored);
    assertThat(found.version()).isEqualTo(1);
    JsonNode resource = found.resource();
    assertThat(resource.at("/metadata/labels/team").asText()).isEqualTo("ops");
    assertThat(resource.at("/metadata/generation").asLong()).isEqualTo(1);
    assertThat(resource.at("/status/charts").asInt()).isEqualTo(3);
    assertThat(resource.at("/status/queries").asInt()).isEqualTo(3);
    assertThat(resource.at("/status/url").asText()).isEqualTo("http://127.0.0.1:7400/d/on-time");
    assertThat(resource.at("/status/conditions/0/type").asText()).isEqualTo("Ready");
    assertThat(resource.at("/status/conditions/0/status").asText()).isEqualTo("True");
    assertThat(dashboards().list(warehouse.ada()))
        .singleElement()
        .satisfies(
            summary -> {
              assertThat(summary.title()).isEqualTo("On time");
              assertThat(summary.folder()).isEqualTo("Operations");
              assertThat(summary.charts()).isEqualTo(3);
              assertThat(summary.ready()).isTrue();
            });
  }

  @Test
  void shouldSkipTheWriteWhenADashboardIsUnchanged() {
    // Given
    DashboardResponse first = put("On time", OptionalLong.empty());

    // When
    DashboardResponse second = put("On time", OptionalLong.empty());
    DashboardResponse changed = put("On time, renamed", OptionalLong.empty());

    // Then
    assertThat(second).isEqualTo(first);
    assertThat(changed.version()).isEqualTo(2);
    assertThat(changed.resource().at("/metadata/generation").asLong()).isEqualTo(2);
    assertThat(changed.resource().at("/metadata/uid"))
        .isEqualTo(first.resource().at("/metadata/uid"));
  }

  @Test
  void shouldReturnEarlierVersions() {
    // Given
    put("On time", OptionalLong.empty());
    put("On time, renamed", OptionalLong.empty());

    // Then
    assertThat(dashboards().listVersions(warehouse.ada(), "on-time"))
        .extracting(VersionResponse::version, VersionResponse::savedBy)
        .containsExactly(tuple(2L, "ada"), tuple(1L, "ada"));

    // When
    String before = dashboards().readVersion(warehouse.ada(), "on-time", 1).toString();
    DashboardResponse restored =
        dashboards().put(warehouse.ada(), "on-time", before, OptionalLong.of(2));

    // Then
    assertThat(restored.version()).isEqualTo(3);
    assertThat(restored.resource().at("/spec/title").asText()).isEqualTo("On time");
    assertCode(
        ErrorCode.RESOURCE_NOT_FOUND,
        () -> dashboards().readVersion(warehouse.ada(), "on-time", 9));
    assertCode(
        ErrorCode.RESOURCE_NOT_FOUND, () -> dashboards().listVersions(warehouse.ada(), "gone"));
  }

  @Test
  void shouldListAllProblemsAndRetainTheStoredVersion() {
    // Given
    DashboardResponse old = put("On time", OptionalLong.empty());

    // When
    assertThatThrownBy(
            () ->
                dashboards()
                    .put(
                        warehouse.ada(),
                        "on-time",
                        TestingDashboards.broken(),
                        OptionalLong.empty()))

        // Then
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.INVALID_RESOURCE);
              assertThat(e.getMessage().lines())
                  .hasSize(6)
                  .anyMatch(line -> line.startsWith("spec.queries[1].sql: "))
                  .anyMatch(
                      line ->
                          line.contains(
                              "spec.charts[2].sql: chart \"drop\": expected a query but found DROP"))
                  .anyMatch(
                      line ->
                          line.startsWith("spec.charts[0].encoding.x: ")
                              && line.contains("did you mean \"day\"?"))
                  .anyMatch(
                      line ->
                          line.startsWith("spec.filters[0].targets[0].column: ")
                              && line.contains("did you mean \"origin\"?"))
                  .anyMatch(
                      line ->
                          line.startsWith("spec.filters[1].targets[0].column: ")
                              && line.contains("VARCHAR"))
                  .anyMatch(
                      line ->
                          line.startsWith("spec.layout[1]: ")
                              && line.contains("\"rest\" overlaps chart \"days\""));
            });
    assertThat(dashboards().read(warehouse.ada(), "on-time")).isEqualTo(old);
  }

  @Test
  void shouldValidateInADryRunWithoutStoring() {
    // Given
    DashboardResponse old = put("On time", OptionalLong.empty());
    String gone = TestingDashboards.onTime("Later").replace("FROM flights", "FROM arrivals");
    String notebook = TestingDashboards.notebook("Why late");

    // When
    dashboards().check(warehouse.ada(), "on-time", TestingDashboards.onTime("Other"));
    node.content().notebooks().check(warehouse.ada(), "why-late", notebook);

    // Then the dry run fails with the same errors as a real write
    for (String broken : List.of(TestingDashboards.broken(), gone, "{\"kind\": ")) {
      WeirException stored =
          catchThrowableOfType(
              WeirException.class,
              () -> dashboards().put(warehouse.ada(), "on-time", broken, OptionalLong.empty()));
      assertThatThrownBy(() -> dashboards().check(warehouse.ada(), "on-time", broken))
          .isInstanceOfSatisfying(
              WeirException.class,
              e -> {
                assertThat(e.code()).isEqualTo(stored.code());
                assertThat(e).hasMessage(stored.getMessage());
              });
    }
    assertCode(
        ErrorCode.TABLE_NOT_FOUND, () -> dashboards().check(warehouse.ada(), "on-time", gone));
    assertCode(
        ErrorCode.INVALID_RESOURCE,
        () ->
            node.content()
                .notebooks()
                .check(
                    warehouse.ada(), "why-late", notebook.replace("[\"delay\"]", "[\"dealy\"]")));
    assertCode(
        ErrorCode.PERMISSION_DENIED,
        () -> dashboards().check(warehouse.bob(), "on-time", TestingDashboards.onTime("Mine")));

    // And nothing was stored
    assertThat(dashboards().read(warehouse.ada(), "on-time")).isEqualTo(old);
    assertThat(node.content().notebooks().list(warehouse.ada())).isEmpty();
  }

  @Test
  void shouldStoreNothingWhenTheGatewayIsUnavailable() {
    // Given
    warehouse.gateway().setUnavailable(true);

    // Then
    assertCode(ErrorCode.UNAVAILABLE, () -> put("On time", OptionalLong.empty()));
    assertThat(dashboards().list(warehouse.ada())).isEmpty();
  }

  @Test
  void shouldRejectAStaleVersion() {
    // Given
    put("First", OptionalLong.empty());
    put("Second", OptionalLong.of(1));

    // Then
    assertCode(ErrorCode.COMMIT_CONFLICT, () -> put("Late", OptionalLong.of(1)));
    assertCode(ErrorCode.COMMIT_CONFLICT, () -> put("Early", OptionalLong.of(7)));
    assertThat(dashboards().read(warehouse.ada(), "on-time").resource().at("/spec/title").asText())
        .isEqualTo("Second");
  }

  @Test
  void shouldAcceptExactlyOneConcurrentWriteOfAVersion() throws Exception {
    // Given
    put("Start", OptionalLong.empty());

    // When
    List<Object> outcomes = race(8, i -> put("Writer " + i, OptionalLong.of(1)));

    // Then
    assertThat(outcomes).filteredOn(DashboardResponse.class::isInstance).hasSize(1);
    assertThat(outcomes)
        .filteredOn(WeirException.class::isInstance)
        .hasSize(7)
        .allSatisfy(
            e -> assertThat(((WeirException) e).code()).isEqualTo(ErrorCode.COMMIT_CONFLICT));
  }

  @Test
  void shouldLoseNoVersionInConcurrentUnconditionalWrites() throws Exception {
    // When
    List<Object> outcomes = race(6, i -> put("Writer " + i, OptionalLong.empty()));

    // Then
    assertThat(outcomes).allMatch(DashboardResponse.class::isInstance);
    assertThat(dashboards().read(warehouse.ada(), "on-time").version()).isEqualTo(6);
  }

  @Test
  void shouldAllowOnlyOwnersAndAdministratorsToEdit() {
    // Given
    put("Of Ada", OptionalLong.empty());

    // Then
    assertCode(
        ErrorCode.PERMISSION_DENIED,
        () ->
            dashboards()
                .put(
                    warehouse.bob(),
                    "on-time",
                    TestingDashboards.onTime("Of Bob"),
                    OptionalLong.empty()));
    assertCode(ErrorCode.PERMISSION_DENIED, () -> dashboards().delete(warehouse.bob(), "on-time"));
    dashboards().delete(warehouse.ada(), "on-time");
    assertCode(ErrorCode.RESOURCE_NOT_FOUND, () -> dashboards().read(warehouse.ada(), "on-time"));
    assertCode(ErrorCode.RESOURCE_NOT_FOUND, () -> dashboards().delete(warehouse.ada(), "on-time"));
  }

  @Test
  void shouldRejectAResourceWhoseNameDiffersFromTheSlug() {
    assertCode(
        ErrorCode.INVALID_RESOURCE,
        () ->
            dashboards()
                .put(
                    warehouse.ada(),
                    "other",
                    TestingDashboards.onTime("Other"),
                    OptionalLong.empty()));
    assertCode(
        ErrorCode.RESOURCE_NOT_FOUND, () -> dashboards().read(warehouse.ada(), "NOT~A~SLUG"));
  }

  @Test
  void shouldShowFailingDashboardsOnTheHomePage() {
    // Given a dashboard whose table loses a column after it was accepted
    put("On time", OptionalLong.empty());
    warehouse.gateway().execute("ALTER TABLE flights DROP COLUMN delay");
    warehouse.gateway().execute("ALTER TABLE flights DROP COLUMN day");
    assertThatThrownBy(() -> chart("days", null)).isInstanceOf(WeirException.class);

    // When
    HomeResponse home = node.library().home().read(warehouse.ada());

    // Then
    assertThat(home.attention())
        .singleElement()
        .satisfies(item -> assertThat(item.link()).isEqualTo("/d/on-time"));
    assertThat(dashboards().list(warehouse.ada()).getFirst().ready()).isFalse();
  }

  @Test
  void shouldRecordVisitsAndFavorites() {
    // Given
    put("On time", OptionalLong.empty());
    assertThat(node.library().home().read(warehouse.bob()).firstVisit()).isTrue();

    // When
    dashboards().read(warehouse.bob(), "on-time");
    node.data().tables().read(warehouse.bob(), "default", "flights");
    node.library().home().addFavourite(warehouse.bob(), "dashboard", "on-time");
    node.library().home().addFavourite(warehouse.bob(), "dashboard", "on-time");
    node.library().home().addFavourite(warehouse.bob(), "table", "default.flights");

    // Then
    HomeResponse home = node.library().home().read(warehouse.bob());
    assertThat(home.firstVisit()).isFalse();
    assertThat(home.tables()).isEqualTo(1);
    assertThat(home.recent())
        .extracting(item -> item.kind() + " " + item.slug())
        .containsExactlyInAnyOrder("TABLE default.flights", "DASHBOARD on-time");
    assertThat(home.favourites()).hasSize(2);
    assertThat(dashboards().read(warehouse.bob(), "on-time").favourite()).isTrue();
    assertThat(dashboards().read(warehouse.ada(), "on-time").favourite()).isFalse();
    node.library().home().removeFavourite(warehouse.bob(), "dashboard", "on-time");
    assertThat(node.library().home().read(warehouse.bob()).favourites()).hasSize(1);
    assertCode(
        ErrorCode.RESOURCE_NOT_FOUND,
        () -> node.library().home().addFavourite(warehouse.eve(), "table", "default.flights"));
    assertCode(
        ErrorCode.BAD_REQUEST,
        () -> node.library().home().addFavourite(warehouse.eve(), "column", "x"));
  }

  @Test
  void shouldShowOnlyObjectsVisibleToTheCaller() {
    // Given
    put("On time", OptionalLong.empty());

    // When
    TableResponse full = node.data().tables().read(warehouse.ada(), "default", "flights");
    TableResponse narrowed = node.data().tables().read(warehouse.bob(), "default", "flights");

    // Then
    assertThat(full.primaryKey()).containsExactly("id");
    assertThat(full.sortOrder()).containsExactly("id ASC");
    assertThat(full.rows()).isEqualTo(1000);
    assertThat(full.files()).isEqualTo(2);
    assertThat(full.snapshots()).isEqualTo(2);
    assertThat(full.usedBy())
        .singleElement()
        .satisfies(use -> assertThat(use.kind()).isEqualTo(ContentKind.DASHBOARD));
    assertThat(full.columns().get(0).max()).isEqualTo("999");
    assertThat(full.columns().get(1).min()).isEqualTo("ATL");
    assertThat(full.columns().get(1).nullCount()).isEqualTo(10);
    assertThat(full.columns().get(3).min()).isEqualTo("2001-01-01");
    assertThat(narrowed.columns()).allMatch(column -> column.min() == null);
    assertThat(narrowed.columns()).allMatch(column -> column.nullCount() == null);
    assertCode(
        ErrorCode.TABLE_NOT_FOUND,
        () -> node.data().tables().read(warehouse.eve(), "default", "flights"));
    assertThat(node.data().catalog().read(warehouse.eve()).namespaces().getFirst().tables())
        .isEmpty();
    assertThatThrownBy(() -> node.data().tables().read(warehouse.ada(), "default", "flihgts"))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.hint()).contains("default.flights"));
  }

  @Test
  void shouldListSnapshotsAndFiles() {
    // When
    var snapshots = node.data().tables().listSnapshots(warehouse.ada(), "default", "flights", 100);
    var files = node.data().tables().listFiles(warehouse.ada(), "default", "flights", 100, null);
    var before =
        node.data()
            .tables()
            .listFiles(warehouse.ada(), "default", "flights", 100, snapshots.getLast().id());

    // Then
    assertThat(snapshots).hasSize(2);
    assertThat(snapshots.getFirst().current()).isTrue();
    assertThat(snapshots.getFirst().addedRows()).isEqualTo(400);
    assertThat(snapshots.getFirst().parentId()).isEqualTo(snapshots.getLast().id());
    assertThat(files).extracting(file -> file.min().get("id")).containsExactly("0", "600");
    assertThat(files.getFirst().rowGroups()).isEqualTo(1);
    assertThat(before).hasSize(1);
    assertThat(node.data().tables().listFiles(warehouse.bob(), "default", "flights", 1, null))
        .singleElement()
        .satisfies(file -> assertThat(file.min()).isEmpty());
    assertCode(
        ErrorCode.BAD_REQUEST,
        () -> node.data().tables().listFiles(warehouse.ada(), "default", "flights", 10, "12"));
    assertCode(
        ErrorCode.BAD_REQUEST,
        () -> node.data().tables().listFiles(warehouse.ada(), "default", "flights", 10, "x"));
    assertCode(
        ErrorCode.BAD_REQUEST,
        () -> node.data().tables().listSnapshots(warehouse.ada(), "default", "flights", 0));
  }

  @Test
  void shouldFindByName() {
    // Given
    put("On time", OptionalLong.empty());
    node.content()
        .notebooks()
        .put(
            warehouse.ada(),
            "why-late",
            TestingDashboards.notebook("Why late"),
            OptionalLong.empty());

    // Then
    assertThat(search("on")).extracting(SearchHit::slug).first().isEqualTo("on-time");
    assertThat(search("fligh")).extracting(SearchHit::slug).first().isEqualTo("default.flights");
    assertThat(search("flihgts")).extracting(SearchHit::slug).contains("default.flights");
    assertThat(search("ORIG"))
        .extracting(SearchHit::slug)
        .first()
        .isEqualTo("default.flights.origin");
    assertThat(search("late"))
        .extracting(SearchHit::kind)
        .containsExactly(HitKind.NOTEBOOK, HitKind.CELL);
    assertThat(search("late").getFirst().titleParts())
        .containsExactly(new TextPart("Why ", false), new TextPart("late", true));
    SearchHit cell = search("avg delay").getFirst();
    assertThat(cell.part()).isEqualTo("delays");
    assertThat(cell.excerpt()).contains(new TextPart("avg", true));
    assertThat(search("ada")).extracting(SearchHit::kind).contains(HitKind.PERSON);
    assertThat(search("@ada why")).extracting(SearchHit::slug).containsOnly("why-late");
    assertThat(search("@bob why")).isEmpty();
    assertThat(search("")).hasSize(3);
    assertThat(search("zzz")).isEmpty();
    assertThat(node.library().search().search(warehouse.eve(), "flights", 10)).isEmpty();

    // When
    int objects = node.library().search().rebuild(warehouse.ada()).objects();

    // Then the index holds a dashboard, a notebook, their owner and a table
    assertThat(objects).isEqualTo(4);
    assertThat(search("late")).hasSize(2);
    assertCode(ErrorCode.PERMISSION_DENIED, () -> node.library().search().rebuild(warehouse.bob()));

    // When
    node.content().notebooks().delete(warehouse.ada(), "why-late");

    // Then
    assertThat(search("late")).isEmpty();
  }

  @Test
  void shouldAcceptANotebookWithAnInvalidQueryAndReportTheError() {
    // When
    var good =
        node.content()
            .notebooks()
            .put(
                warehouse.ada(),
                "why-late",
                TestingDashboards.notebook("Why late"),
                OptionalLong.empty());
    var unfinished =
        node.content()
            .notebooks()
            .put(
                warehouse.ada(),
                "why-late",
                TestingDashboards.notebook("Why late").replace("FROM flights", "FROM flihgts"),
                OptionalLong.empty());

    // Then
    assertThat(good.resource().at("/status/cells").asInt()).isEqualTo(3);
    assertThat(good.resource().at("/status").has("lastError")).isFalse();
    assertThat(unfinished.resource().at("/status/lastError").asText()).contains("flihgts");
    assertCode(
        ErrorCode.INVALID_RESOURCE,
        () ->
            node.content()
                .notebooks()
                .put(
                    warehouse.ada(),
                    "why-late",
                    TestingDashboards.notebook("Why late").replace("[\"delay\"]", "[\"dealy\"]"),
                    OptionalLong.empty()));
    assertThat(node.content().notebooks().list(warehouse.bob())).hasSize(1);
  }

  @Test
  void shouldBindASessionToItsToken() {
    // Given
    OpenedSession opened =
        node.access().sessions().open(new SessionRequest(TestingWebWarehouse.BOB));
    node.close();
    start();

    // Then a session outlives the process
    assertThat(node.access().sessions().find(opened.secret()).principal()).isEqualTo("bob");

    // When the token is revoked and the session is no longer cached
    warehouse.revoke(TestingWebWarehouse.BOB);
    node.close();
    start();

    // Then
    assertCode(ErrorCode.UNAUTHENTICATED, () -> node.access().sessions().find(opened.secret()));
    assertCode(ErrorCode.UNAUTHENTICATED, () -> node.access().sessions().find("x"));
    assertCode(
        ErrorCode.UNAUTHENTICATED,
        () -> node.access().sessions().open(new SessionRequest(TestingWebWarehouse.BOB)));
  }

  @Test
  void shouldEndASessionImmediately() {
    // Given
    OpenedSession opened =
        node.access().sessions().open(new SessionRequest(TestingWebWarehouse.ADA));
    assertThat(node.access().sessions().find(opened.secret()).admin()).isTrue();

    // When
    node.access().sessions().close(opened.secret());

    // Then
    assertCode(ErrorCode.UNAUTHENTICATED, () -> node.access().sessions().find(opened.secret()));
  }

  private DashboardService dashboards() {
    return node.content().dashboards().service();
  }

  private DashboardResponse put(String title, OptionalLong version) {
    return dashboards().put(warehouse.ada(), "on-time", TestingDashboards.onTime(title), version);
  }

  private EncodedRows chart(String chart, Map<String, FilterValue> filters) {
    return node.content()
        .dashboards()
        .charts()
        .read(
            warehouse.ada(),
            "on-time",
            chart,
            new ChartDataRequest(filters, null, null, null, null));
  }

  private List<SearchHit> search(String text) {
    return node.library().search().search(warehouse.ada(), text, 10);
  }

  static void assertCode(ErrorCode code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(code));
  }

  interface Numbered {
    Object run(int number) throws Exception;
  }

  static List<Object> race(int writers, Numbered work) throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(writers)) {
      List<Callable<Object>> calls = new ArrayList<>();
      for (int i = 0; i < writers; i++) {
        int number = i;
        calls.add(
            () -> {
              try {
                return work.run(number);
              } catch (WeirException e) {
                return e;
              }
            });
      }
      List<Object> outcomes = new ArrayList<>();
      for (Future<Object> call : threads.invokeAll(calls)) {
        outcomes.add(call.get());
      }
      return outcomes;
    }
  }
}
