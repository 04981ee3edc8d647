package dev.weir.web.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.WebConfig;
import dev.weir.web.WebNode;
import dev.weir.web.api.access.RoleRequest;
import dev.weir.web.api.dashboard.DashboardResponse;
import dev.weir.web.api.dashboard.DashboardSummary;
import dev.weir.web.api.sharing.GuestRequest;
import dev.weir.web.dashboard.DashboardService;
import dev.weir.web.testing.TestingDashboards;
import dev.weir.web.testing.TestingWebWarehouse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests access to a dashboard owned by ada. User bob has the role readers, and eve has no role. */
class SharedDashboardIT {
  private static final String PATH = "/api/v1/dashboards/on-time";

  @TempDir Path folder;
  private final TestingWebWarehouse warehouse = new TestingWebWarehouse();
  private final Caller ada = warehouse.ada();
  private final Caller bob = warehouse.bob();
  private final Caller eve = warehouse.eve();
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
  void shouldShowADashboardToItsRolesOnly() {
    // Given
    put(ada, dashboard("[\"Select\"]"));

    // Then
    assertThat(dashboards().list(bob)).extracting(DashboardSummary::slug).contains("on-time");
    assertThat(dashboards().read(bob, "on-time").editable()).isFalse();
    assertThat(dashboards().list(eve)).isEmpty();
    assertThatThrownBy(() -> dashboards().read(eve, "on-time"))
        .hasMessageContaining("There is no dashboard");
    assertThatThrownBy(() -> dashboards().listVersions(eve, "on-time"))
        .hasMessageContaining("There is no dashboard");
    assertThatThrownBy(
            () -> node.content().dashboards().charts().read(eve, "on-time", "total", null))
        .hasMessageContaining("There is no dashboard");
    assertThat(node.library().search().search(eve, "time", 10)).isEmpty();
    assertThat(node.library().home().read(eve).recent()).isEmpty();
    assertThatThrownBy(() -> put(ada, TestingDashboards.onTime("Without grants")))
        .hasMessageContaining("spec.visibility: missing");
  }

  @Test
  void shouldAllowEditorsToChangeEverythingExceptGrants() {
    // Given
    put(ada, dashboard("[\"Update\"]"));

    // When
    DashboardResponse changed = put(bob, dashboard("[\"Update\"]").replace("On time", "Late"));

    // Then
    assertThat(changed.version()).isEqualTo(2);
    assertThat(changed.owner()).isEqualTo("ada");
    assertThatThrownBy(() -> put(bob, dashboard("[\"Select\"]")))
        .hasMessageContaining("can only be changed by its owner, ada");
    assertThatThrownBy(() -> dashboards().delete(bob, "on-time"))
        .hasMessageContaining("belongs to ada");
  }

  @Test
  void shouldShowEarlierVersionsOnlyToEditors() {
    put(ada, TestingDashboards.onTime("Confidential"));
    put(ada, dashboard("[\"Select\"]"));

    assertThat(dashboards().listVersions(bob, "on-time"))
        .singleElement()
        .matches(saved -> saved.version() == 2);
    assertThat(dashboards().readVersion(bob, "on-time", 2).toString())
        .doesNotContain("Confidential");
    assertThatThrownBy(() -> dashboards().readVersion(bob, "on-time", 1))
        .hasMessageContaining("Only editors");

    put(ada, dashboard("[\"Select\", \"Update\"]"));

    assertThat(dashboards().listVersions(bob, "on-time")).hasSize(3);
    assertThat(dashboards().readVersion(bob, "on-time", 1).toString()).contains("Confidential");
  }

  @Test
  void shouldRestrictAGuestToOneDashboard() {
    // Given
    put(ada, dashboard("[\"Select\"]"));
    node.admin().roles().put(ada, "readers", new RoleRequest(List.of("bob"), List.of()), false);
    List<String> sites = List.of("https://intranet.example");

    // When
    String url = guests().add(ada, "on-time", new GuestRequest("readers", sites, 60L)).url();
    String token = url.substring(url.lastIndexOf('/') + 1);

    // Then
    assertThat(url).startsWith("http://127.0.0.1:7400/embed/on-time/guest_");
    assertThat(guests().listSites(token)).isEqualTo(sites);
    Caller guest = guests().authenticate(token, "GET", PATH);
    assertThat(guest.roles()).containsExactly("readers");
    assertThat(dashboards().read(guest, "on-time").resource().toString())
        .contains("On time")
        .doesNotContain("SELECT");
    assertThat(chart(guest)).contains("\"snapshotId\":\"8\"").doesNotContain("default.");
    assertThat(chart(bob)).contains("default.airports");
    assertThat(guests().authenticate(token, "POST", PATH + "/charts/total/data")).isEqualTo(guest);
    for (String other : List.of("s", "/on-time-2", "/versions", "/charts/total/preview")) {
      assertThatThrownBy(() -> guests().authenticate(token, "GET", PATH + other))
          .hasMessageContaining("only grants access to its own dashboard");
    }
    assertThatThrownBy(() -> guests().authenticate(token, "PUT", PATH))
        .hasMessageContaining("only grants access to its own dashboard");

    // When
    guests().removeAll(ada, "on-time");

    // Then
    assertThat(guests().listSites(token)).isEmpty();
    assertThatThrownBy(() -> guests().authenticate(token, "GET", PATH))
        .hasMessageContaining("has expired or was revoked");
  }

  @Test
  void shouldRejectAnInvalidSiteAndARoleThatTheCallerLacks() {
    // Given
    put(ada, dashboard("[\"Select\"]"));
    put(bob, dashboard("[\"Select\"]").replace("\"on-time\"", "\"of-bob\""));

    // Then
    for (String wrong : List.of("intranet", "https://a.example/x", "https://a; script-src *")) {
      assertThatThrownBy(
              () -> guests().add(ada, "on-time", new GuestRequest("readers", List.of(wrong), null)))
          .hasMessageContaining("not a valid site origin");
    }
    GuestRequest admins = new GuestRequest("admins", List.of("https://a.example"), null);
    assertThatThrownBy(() -> guests().add(bob, "of-bob", admins))
        .hasMessageContaining("do not have the role");
    assertThatThrownBy(() -> guests().add(bob, "on-time", admins))
        .hasMessageContaining("can only be managed by its owner, ada");
  }

  private static String dashboard(String privileges) {
    return TestingDashboards.onTime("On time")
        .replace(
            "\"folder\": \"Operations\"",
            "\"grants\": [{\"role\": \"readers\", \"privileges\": " + privileges + "}]");
  }

  private DashboardResponse put(Caller caller, String json) {
    String slug = json.contains("\"of-bob\"") ? "of-bob" : "on-time";
    return dashboards().put(caller, slug, json, OptionalLong.empty());
  }

  private String chart(Caller caller) {
    return new String(
        node.content().dashboards().charts().read(caller, "on-time", "total", null).json(),
        StandardCharsets.UTF_8);
  }

  private DashboardService dashboards() {
    return node.content().dashboards().service();
  }

  private GuestService guests() {
    return node.access().guests();
  }
}
