package dev.weir.web.trash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.crds.sharing.Visibility;
import dev.weir.database.content.TrashRepository;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.report.ReportRun;
import dev.weir.database.report.ReportRunRepository;
import dev.weir.database.schedule.ScheduleRepository;
import dev.weir.web.WebNode;
import dev.weir.web.api.console.SavedQueryRequest;
import dev.weir.web.api.console.SavedQueryResponse;
import dev.weir.web.api.content.RestoredObject;
import dev.weir.web.api.content.TrashItem;
import dev.weir.web.api.content.TrashRequest;
import dev.weir.web.api.home.AttentionItem;
import dev.weir.web.api.notebook.CommentRequest;
import dev.weir.web.api.notebook.CommentResponse;
import dev.weir.web.api.notebook.NotebookResponse;
import dev.weir.web.api.search.HitKind;
import dev.weir.web.api.search.SearchHit;
import dev.weir.web.api.sharing.GuestRequest;
import dev.weir.web.api.sharing.SharingGrant;
import dev.weir.web.api.sharing.SharingRequest;
import dev.weir.web.content.ContentChanges;
import dev.weir.web.content.ManagedTrash;
import dev.weir.web.notebook.NotebookService;
import dev.weir.web.testing.TestingDashboards;
import dev.weir.web.testing.TestingWebWarehouse;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the trash. Only ada is an administrator. */
class TrashIT {
  private static final String NOTEBOOK = "why-late";
  private static final String REPORT =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Report", "metadata": {"name": "daily"},
       "spec": {"title": "Daily", "warehouseRef": {"name": "local"}, "after": ["default.flights"],
        "content": {"sql": "SELECT count(*) AS n FROM flights"},
        "recipients": [{"mail": {"to": ["ada@example.test"]}}]}}
      """;

  private static final String MODEL =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Model", "metadata": {"name": "trips"},
       "spec": {"title": "Trips", "warehouseRef": {"name": "local"}, "table": "flights",
        "visibility": "Private",
        "measures": [{"name": "departures", "title": "Takeoffs", "aggregate": "Count"}]}}
      """;
  private static final String DASHBOARD_OF_MODEL =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "board"},
       "spec": {"title": "Board", "warehouseRef": {"name": "local"},
        "charts": [{"name": "total", "type": "Table",
         "structuredQuery": {"model": "trips", "measures": [{"measure": "departures"}]}}]}}
      """;

  private final TestingWebWarehouse warehouse = new TestingWebWarehouse();
  private final Caller ada = warehouse.ada();
  private final Caller bob = warehouse.bob();
  private final Caller eve = warehouse.eve();
  private WebNode.Ports ports;
  private WebNode node;

  @BeforeEach
  void start(@TempDir Path folder) {
    ports = warehouse.ports(folder);
    node = WebNode.start(WebConfig.standard("http://127.0.0.1:7400"), ports);
  }

  @AfterEach
  void stop() {
    node.close();
    warehouse.close();
  }

  @Test
  void shouldRestoreANotebookBesideAnotherThatTookItsName() {
    // Given
    NotebookService notebooks = node.content().notebooks();
    notebooks.put(bob, NOTEBOOK, TestingDashboards.notebook("First"), OptionalLong.of(0));
    List<SharingGrant> grants = List.of(new SharingGrant("eve", null, true));
    node.library()
        .sharing()
        .put(bob, "notebook", NOTEBOOK, new SharingRequest(Visibility.PRIVATE, grants));
    notebooks.comments().add(eve, NOTEBOOK, new CommentRequest("delays", "Why?", null));
    var versions = notebooks.listVersions(bob, NOTEBOOK);
    assertThatThrownBy(() -> trash(eve, ContentKind.NOTEBOOK, NOTEBOOK))
        .hasMessageContaining("belongs to bob");

    // When
    TrashItem item = trash(bob, ContentKind.NOTEBOOK, NOTEBOOK);

    // Then
    assertThatThrownBy(() -> notebooks.read(bob, NOTEBOOK)).hasMessageContaining("no notebook");
    assertThat(node.library().search().search(bob, "first", 10)).isEmpty();
    assertThat(node.library().trash().list(bob).items()).containsExactly(item);
    assertThat(node.library().trash().list(ada).items()).containsExactly(item);
    assertThat(node.library().trash().list(eve).items()).isEmpty();
    assertThatThrownBy(() -> node.library().trash().restore(eve, item.id()))
        .hasMessageContaining("not in");
    assertThatThrownBy(() -> node.library().trash().delete(eve, item.id()))
        .hasMessageContaining("not in");

    // When
    notebooks.put(eve, NOTEBOOK, TestingDashboards.notebook("Second"), OptionalLong.of(0));
    RestoredObject restored = node.library().trash().restore(bob, item.id());

    // Then
    String slug = "why-late-restored";
    assertThat(restored).isEqualTo(new RestoredObject(ContentKind.NOTEBOOK, slug, "First", true));
    NotebookResponse notebook = notebooks.read(eve, slug);
    assertThat(notebook.editable()).isTrue();
    assertThat(notebook.resource().at("/spec/visibility").asText()).isEqualTo("Private");
    assertThat(notebook.resource().at("/metadata/name").asText()).isEqualTo(slug);
    assertThat(notebook.resource().at("/status/url").asText()).endsWith("/n/" + slug);
    assertThat(notebooks.listVersions(bob, slug)).isEqualTo(versions);
    assertThat(notebooks.comments().list(bob, slug))
        .extracting(CommentResponse::text)
        .containsExactly("Why?");
    assertThat(notebooks.read(eve, NOTEBOOK).owner()).isEqualTo("eve");
    assertThat(notebooks.comments().list(eve, NOTEBOOK)).isEmpty();
    assertThatThrownBy(() -> node.library().trash().restore(bob, item.id()))
        .hasMessageContaining("not in");
  }

  @Test
  void shouldStopGuestsAndSchedulesUntilRestored() {
    // Given an embedded dashboard, and a report that has failed
    String dashboard = TestingDashboards.onTime("On time");
    node.content().dashboards().service().put(ada, "on-time", dashboard, OptionalLong.of(0));
    GuestRequest embed = new GuestRequest("readers", List.of("https://a.example"), 600L);
    String url = node.access().guests().add(ada, "on-time", embed).url();
    String token = url.substring(url.lastIndexOf('/') + 1);
    node.content().reports().service().put(ada, "daily", REPORT, OptionalLong.of(0));
    new ReportRunRepository(ports.database())
        .put(
            new ReportRun(
                "default", "daily", "j", ReportRun.State.FAILED, 1, 2, null, 0, "", null));
    ScheduleRepository schedules = new ScheduleRepository(ports.database());
    assertThat(node.data().readers().read(bob, "default", "flights").toString())
        .doesNotContain("Daily");

    // When
    List<TrashItem> items =
        List.of(
            trash(ada, ContentKind.DASHBOARD, "on-time"), trash(ada, ContentKind.REPORT, "daily"));

    // Then a new dashboard of that name does not revive the token
    node.content().dashboards().service().put(ada, "on-time", dashboard, OptionalLong.of(0));
    assertThat(node.access().guests().listSites(token)).isEmpty();
    assertThat(schedules.listVersions(ContentKind.REPORT)).isEmpty();
    assertThat(node.library().home().read(ada).attention()).isEmpty();

    // When the released API deletes that dashboard, which bypasses the trash
    node.content().dashboards().service().delete(ada, "on-time");
    items.forEach(item -> node.library().trash().restore(ada, item.id()));

    // Then
    assertThat(node.library().trash().list(ada).items()).isEmpty();
    assertThat(
            node.access().guests().authenticate(token, "GET", "/api/v1/dashboards/on-time").roles())
        .containsExactly("readers");
    assertThat(schedules.listVersions(ContentKind.REPORT)).hasSize(1);
    assertThat(node.library().home().read(ada).attention())
        .extracting(AttentionItem::link)
        .containsExactly("/reports/daily");
  }

  @Test
  void shouldFindAModelOnlyWhileItIsSharedAndNotInTheTrash() {
    // Given a dashboard that works for a user who cannot find its private model
    node.content().models().put(ada, "trips", MODEL, OptionalLong.of(0));
    node.content().dashboards().service().put(ada, "board", DASHBOARD_OF_MODEL, OptionalLong.of(0));
    Runnable chart = () -> node.content().dashboards().charts().read(bob, "board", "total", null);
    chart.run();
    assertThat(node.library().search().search(bob, "takeoffs", 10)).isEmpty();

    // When
    node.library()
        .sharing()
        .put(ada, "model", "trips", new SharingRequest(Visibility.EVERYONE, List.of()));

    // Then only users who can see its table find it
    assertThat(node.library().search().search(bob, "takeoffs", 10))
        .extracting(SearchHit::kind)
        .containsExactly(HitKind.MODEL);
    assertThat(node.library().search().search(eve, "takeoffs", 10)).isEmpty();
    assertThatThrownBy(() -> trash(ada, ContentKind.MODEL, "trips")).hasMessageContaining("Board");

    // When the dashboard is restored without its model
    TrashItem dashboard = trash(ada, ContentKind.DASHBOARD, "board");
    TrashItem model = trash(ada, ContentKind.MODEL, "trips");
    node.library().trash().restore(ada, dashboard.id());

    // Then
    assertThat(node.library().search().search(bob, "takeoffs", 10)).isEmpty();
    assertThatThrownBy(chart::run).hasMessageContainingAll("model", "trips");
    node.library().trash().restore(ada, model.id());
    chart.run();
  }

  @Test
  void shouldDeleteItemsOnRequestAndAfterTheirRetention() {
    // Given
    SavedQueryResponse query =
        node.library()
            .console()
            .addQuery(bob, new SavedQueryRequest("One", "SELECT 1", true, null));
    node.library().trash().restore(bob, trash(bob, ContentKind.QUERY, query.id()).id());
    assertThat(node.library().console().listQueries(bob)).containsExactly(query);
    node.content()
        .notebooks()
        .put(bob, NOTEBOOK, TestingDashboards.notebook("N"), OptionalLong.of(0));
    TrashItem expiring = trash(bob, ContentKind.NOTEBOOK, NOTEBOOK);

    // When
    node.library().trash().delete(bob, trash(bob, ContentKind.QUERY, query.id()).id());
    purgeAt(expiring.expiresEpochMillis() - 1);

    // Then
    assertThat(node.library().console().listQueries(bob)).isEmpty();
    assertThat(node.library().trash().list(bob).items()).containsExactly(expiring);

    // When
    purgeAt(expiring.expiresEpochMillis());

    // Then
    assertThat(new TrashRepository(ports.database()).list("default", 0)).isEmpty();
  }

  private void purgeAt(long epochMillis) {
    InstantSource clock = InstantSource.fixed(Instant.ofEpochMilli(epochMillis));
    try (TrashService later =
        new TrashService(
            ports.database(),
            node.library().console(),
            new ContentChanges(),
            new ManagedTrash(
                ports.database(),
                new OwnershipStore(ports.meta()),
                new ContentChanges(),
                ports.audit(),
                clock),
            (caller, key) -> {},
            ports.audit(),
            clock)) {
      later.purge();
    }
  }

  private TrashItem trash(Caller caller, ContentKind kind, String slug) {
    return node.library().trash().add(caller, new TrashRequest(kind, slug));
  }
}
