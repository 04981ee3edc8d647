package dev.weir.web.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.sharing.Visibility;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.WebNode;
import dev.weir.web.api.console.SavedQueryRequest;
import dev.weir.web.api.content.TrashRequest;
import dev.weir.web.api.dashboard.DashboardResponse;
import dev.weir.web.api.home.ContentItem;
import dev.weir.web.api.home.HomeResponse;
import dev.weir.web.api.search.SearchHit;
import dev.weir.web.api.sharing.SharingGrant;
import dev.weir.web.api.sharing.SharingRecipient;
import dev.weir.web.api.sharing.SharingRequest;
import dev.weir.web.api.sharing.SharingResponse;
import dev.weir.web.dashboard.DashboardService;
import dev.weir.web.testing.TestingDashboards;
import dev.weir.web.testing.TestingWebWarehouse;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests private content. Users bob and eve are not administrators, and eve can read no table. */
class SharingIT {
  private static final String SLUG = "on-time";
  private static final String NOTEBOOK = "why-late";
  private static final SharingGrant EVE_VIEWS = new SharingGrant("eve", null, false);
  private static final SharingGrant EVE_EDITS = new SharingGrant("eve", null, true);

  private final TestingWebWarehouse warehouse = new TestingWebWarehouse();
  private final Caller ada = warehouse.ada();
  private final Caller bob = warehouse.bob();
  private final Caller eve = warehouse.eve();
  private WebNode node;
  private DashboardService dashboards;

  @BeforeEach
  void start(@TempDir Path folder) {
    node = WebNode.start(WebConfig.standard("http://127.0.0.1:7400"), warehouse.ports(folder));
    dashboards = node.content().dashboards().service();
  }

  @AfterEach
  void stop() {
    node.close();
    warehouse.close();
  }

  @Test
  void shouldTreatPrivateContentAsMissingForOtherUsers() {
    // Given the errors for objects that do not exist
    List<ThrowingCallable> requests =
        List.of(
            () -> dashboards.read(bob, SLUG),
            () -> dashboards.listVersions(bob, SLUG),
            () -> dashboards.readVersion(bob, SLUG, 1),
            () -> dashboards.delete(bob, SLUG),
            () -> node.content().dashboards().charts().read(bob, SLUG, "total", null),
            () -> node.access().guests().removeAll(bob, SLUG),
            () -> node.library().home().addFavourite(bob, "dashboard", SLUG),
            () -> node.library().sharing().read(bob, "dashboard", SLUG),
            () -> share(bob, "dashboard", SLUG, Visibility.EVERYONE),
            () -> node.library().trash().add(bob, new TrashRequest(ContentKind.DASHBOARD, SLUG)),
            () -> node.content().notebooks().read(bob, NOTEBOOK),
            () -> node.content().notebooks().comments().list(bob, NOTEBOOK));
    List<String> missing = requests.stream().map(SharingIT::errorText).toList();

    // When
    put(ada, privately(TestingDashboards.onTime("On time")), OptionalLong.of(0));
    node.content()
        .notebooks()
        .put(ada, NOTEBOOK, privately(TestingDashboards.notebook("Late")), OptionalLong.of(0));

    // Then
    assertThat(requests.stream().map(SharingIT::errorText)).containsExactlyElementsOf(missing);
    assertThat(dashboards.list(bob)).isEmpty();
    assertThat(node.content().notebooks().list(bob)).isEmpty();
    for (String text : List.of("time", "late", "ada", "@ada")) {
      assertThat(search(bob, text)).as(text).isEmpty();
      assertThat(search(ada, text)).as(text).isNotEmpty();
    }
    assertThat(search(bob, "")).containsExactly("default.flights");
    assertThat(node.library().home().read(bob).toString()).doesNotContain(SLUG, NOTEBOOK);
    assertThat(node.data().tables().read(bob, "default", "flights").usedBy()).isEmpty();
    assertThat(node.data().readers().read(bob, "default", "flights").objects()).isEmpty();
    String own = privately(TestingDashboards.onTime("Of Bob"));
    assertThat(errorText(() -> put(bob, own, OptionalLong.of(0))))
        .startsWith("COMMIT_CONFLICT")
        .doesNotContain("ada", "On time");
    assertThat(errorText(() -> put(bob, own, OptionalLong.empty())))
        .startsWith("PERMISSION_DENIED")
        .doesNotContain("ada", "On time");
    // A resource without the field does not publish it by omission.
    assertThat(errorText(() -> put(ada, TestingDashboards.onTime("Open"), OptionalLong.empty())))
        .contains("INVALID_RESOURCE", "spec.visibility");
    assertThat(dashboards.read(ada, SLUG).version()).isEqualTo(1);
  }

  @Test
  void shouldShareWithAUserAndStayPrivateWithoutGrants() {
    // Given
    put(bob, privately(TestingDashboards.onTime("On time")), OptionalLong.of(0));

    // When
    SharingResponse shared = share(bob, "dashboard", SLUG, Visibility.PRIVATE, EVE_EDITS);

    // Then
    assertThat(shared.recipients())
        .containsExactly(new SharingRecipient(EVE_EDITS, "eve", true, List.of("default.flights")));
    HomeResponse home = node.library().home().read(eve);
    assertThat(home.shared()).extracting(ContentItem::slug).containsExactly(SLUG);
    assertThat(home.recent()).isEmpty();
    DashboardResponse seen = dashboards.read(eve, SLUG);
    assertThat(seen.editable()).isTrue();
    assertThat(seen.resource().at("/spec/grants"))
        .hasToString("[{\"user\":\"eve\",\"privileges\":[\"Update\"]}]");
    assertCode(
        ErrorCode.PERMISSION_DENIED, () -> share(eve, "dashboard", SLUG, Visibility.EVERYONE));
    SharingGrant unknown = new SharingGrant("nobody", null, false);
    assertCode(
        ErrorCode.INVALID_RESOURCE,
        () -> share(bob, "dashboard", SLUG, Visibility.PRIVATE, unknown));
    SharingGrant both = new SharingGrant("eve", "readers", false);
    assertCode(
        ErrorCode.BAD_REQUEST, () -> share(bob, "dashboard", SLUG, Visibility.PRIVATE, both));

    // When the last grant is removed while a query is broken
    warehouse.gateway().execute("ALTER TABLE flights DROP COLUMN day");
    share(bob, "dashboard", SLUG, Visibility.PRIVATE);

    // Then
    assertCode(ErrorCode.RESOURCE_NOT_FOUND, () -> dashboards.read(eve, SLUG));
    assertThat(node.library().home().read(eve).recent()).isEmpty();

    // When
    share(bob, "dashboard", SLUG, Visibility.EVERYONE);

    // Then
    assertThat(dashboards.read(eve, SLUG).editable()).isFalse();
  }

  @Test
  void shouldNotLetAnEditorPublishANotebook() {
    // Given
    String notebook = privately(TestingDashboards.notebook("Late"));
    node.content().notebooks().put(bob, NOTEBOOK, notebook, OptionalLong.of(0));
    share(bob, "notebook", NOTEBOOK, Visibility.PRIVATE, EVE_EDITS);
    String seen = node.content().notebooks().read(eve, NOTEBOOK).resource().toString();

    // When
    node.content()
        .notebooks()
        .put(eve, NOTEBOOK, seen.replace("Late", "Early"), OptionalLong.of(2));

    // Then
    String published = seen.replace("\"Private\"", "\"Everyone\"");
    assertThat(
            errorText(
                () -> node.content().notebooks().put(eve, NOTEBOOK, published, OptionalLong.of(3))))
        .contains("can only be changed by its owner, bob");
  }

  @Test
  void shouldShareSavedQueriesAndRankThemByUse() {
    // Given
    String sql = "SELECT median(delay) FROM flights";
    String idle =
        node.library()
            .console()
            .addQuery(bob, new SavedQueryRequest("Wait A", sql, false, null))
            .id();
    String used =
        node.library()
            .console()
            .addQuery(bob, new SavedQueryRequest("Wait B", sql, false, null))
            .id();
    node.library().console().readQuery(bob, used);
    Consumer<Boolean> edit =
        shared ->
            node.library()
                .console()
                .putQuery(eve, idle, new SavedQueryRequest("Edited", sql, shared, null));

    // Then
    assertThat(search(bob, "wait")).containsExactly(used, idle);
    assertThat(search(bob, "median")).containsExactly(used, idle);
    assertThat(search(eve, "wait")).isEmpty();

    // When
    SharingResponse shared = share(bob, "query", idle, Visibility.PRIVATE, EVE_VIEWS);

    // Then
    assertThat(shared.recipients().getFirst().missingTables()).containsExactly("default.flights");
    assertThat(search(eve, "wait")).containsExactly(idle);
    assertCode(ErrorCode.PERMISSION_DENIED, () -> edit.accept(false));

    // When
    share(bob, "query", idle, Visibility.PRIVATE, EVE_EDITS);
    edit.accept(false);

    // Then an editor can neither publish nor delete it
    assertThat(search(eve, "edited")).containsExactly(idle);
    assertCode(ErrorCode.PERMISSION_DENIED, () -> edit.accept(true));
    assertCode(ErrorCode.PERMISSION_DENIED, () -> node.library().console().deleteQuery(eve, idle));

    // When
    share(bob, "query", idle, Visibility.PRIVATE);

    // Then
    assertThat(node.library().console().listQueries(eve)).isEmpty();
    assertThat(search(eve, "edited")).isEmpty();
  }

  private SharingResponse share(
      Caller caller, String kind, String slug, Visibility visibility, SharingGrant... grants) {
    return node.library()
        .sharing()
        .put(caller, kind, slug, new SharingRequest(visibility, List.of(grants)));
  }

  private void put(Caller caller, String json, OptionalLong version) {
    dashboards.put(caller, SLUG, json, version);
  }

  private List<String> search(Caller caller, String text) {
    return node.library().search().search(caller, text, 10).stream().map(SearchHit::slug).toList();
  }

  private static String privately(String json) {
    return json.replace("\"warehouseRef\"", "\"visibility\": \"Private\", \"warehouseRef\"");
  }

  private static String errorText(ThrowingCallable call) {
    WeirException error = catchThrowableOfType(WeirException.class, call);
    return error.code() + " " + error.getMessage() + " " + error.hint();
  }

  private static void assertCode(ErrorCode code, ThrowingCallable call) {
    assertThat(errorText(call)).startsWith(code.name());
  }
}
