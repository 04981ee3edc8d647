package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.ApiHeaders;
import dev.weir.contracts.meta.MetaAuthenticator;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.database.activity.AuditLog;
import dev.weir.web.session.ViewAsService;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests versions and checks of roles, and an administrator's view as a user or role. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class RoleEditingIT {
  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject AuditLog audit;
  private TestingCalls admin;

  @BeforeEach
  void connect() {
    admin = new TestingCalls(new TestingApi(base, node.adminToken()), Map.of());
  }

  private static String role(String member, String object, String policy) {
    return "{'members': ['%s'], 'grants': [{'object': '%s', 'privileges': ['SELECT'], %s}]}"
        .formatted(member, object, policy);
  }

  private static String cookie(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    return response.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
  }

  private static JsonNode run(TestingCalls calls, String sql) {
    String id = calls.call("POST /queries", "{'sql': '" + sql + "'}").path("id").asText();
    return calls.call("GET /queries/" + id + "?wait=30");
  }

  private static String rows(TestingCalls calls, String sql) {
    return calls
        .call("GET /queries/" + run(calls, sql).path("id").asText() + "/rows")
        .path("rows")
        .toString();
  }

  @Test
  void shouldRefuseAStaleVersionAndAManagedRole() {
    String body = "{'members': ['%s'], 'grants': []}";
    String read =
        admin
            .with("If-Match", "0")
            .call("PUT /roles/edited", body.formatted("a"))
            .path("version")
            .asText();
    assertThat(admin.call("GET /roles/edited").path("version").asText()).isEqualTo(read);
    admin.with("If-Match", read).call("PUT /roles/edited", body.formatted("b"));

    assertThat(admin.with("If-Match", read).fail("PUT /roles/edited", body.formatted("c")))
        .startsWith("COMMIT_CONFLICT");
    assertThat(admin.with("If-Match", "0").fail("PUT /roles/edited", body.formatted("c")))
        .startsWith("ALREADY_EXISTS");
    assertThat(admin.call("GET /roles/edited").path("members")).hasToString("[\"b\"]");

    String applied =
        admin
            .with(ApiHeaders.RECONCILER, "true")
            .call("PUT /roles/edited", body.formatted("b"))
            .path("version")
            .asText();
    assertThat(admin.with("If-Match", applied).fail("PUT /roles/edited", body.formatted("c")))
        .contains("resource manages");
    assertThat(admin.fail("POST /users", "{'name': 'edna', 'roles': ['edited']}"))
        .contains("resource manages");
  }

  @Test
  void shouldCheckFiltersAndMasksAgainstTheTable() {
    admin
        .api()
        .succeed(
            "CREATE TABLE checked PRIMARY KEY (id) AS SELECT range AS id, DATE '2026-01-01' AS day FROM range(5)");
    Function<String, JsonNode> check =
        policy ->
            admin.call("POST /roles/r/check", role("a", "default.checked", policy)).at("/grants/0");

    assertThat(check.apply("'rowFilter': 'id < 2', 'columnMasks': {'day': 'NULL'}"))
        .hasToString("{\"problems\":[],\"warnings\":[],\"visibleRows\":2,\"totalRows\":5}");
    for (String filter :
        List.of(
            "gone = 1",
            "id IN (FROM checked)",
            "true) OR (true",
            "day = `soon`",
            "sum(id) > 1",
            "id::VARCHAR = current_role")) {
      assertThat(check.apply("'rowFilter': '" + filter + "'").path("problems"))
          .as(filter)
          .hasSize(1);
    }
    assertThat(check.apply("'columnMasks': {'gone': 'NULL'}").path("problems")).hasSize(1);
  }

  @Test
  void shouldViewAsAUserReadOnlyUnderTheAdministratorsName() {
    admin.api().succeed("CREATE TABLE viewed PRIMARY KEY (id) AS SELECT range AS id FROM range(5)");
    admin.call("POST /users", "{'name': 'vera'}");
    admin.call(
        "PUT /roles/viewers",
        role("vera", "default.viewed", "'rowFilter': 'id < 2'")
            .replace("'SELECT'", "'SELECT', 'DELETE'"));
    String session =
        cookie(admin.as(null).send("POST /session", "{'token': '" + node.adminToken() + "'}"));
    TestingCalls browser = admin.as(null).with("X-Weir-Request", "1").with("Cookie", session);
    String count = "SELECT count(*) FROM viewed";
    assertThat(rows(browser, count)).isEqualTo("[[5]]");

    for (String target : List.of("{'user': 'vera'}", "{'role': 'viewers'}")) {
      TestingCalls view =
          browser.with(
              "Cookie", session + "; " + cookie(browser.send("PUT /session/view-as", target)));
      assertThat(rows(view, count)).isEqualTo("[[2]]");
      assertThat(run(view, count).path("principal").asText()).isEqualTo("admin");
      assertThat(run(view, "DELETE FROM viewed").at("/error/message").asText())
          .contains("Nothing can be changed");
      assertThat(view.fail("POST /queries", "{'sql': 'DELETE FROM viewed', 'async': true}"))
          .startsWith("PERMISSION_DENIED");
      for (String operation :
          List.of("POST /tokens", "POST /saved-queries", "POST /exports", "GET /users")) {
        assertThat(view.fail(operation, "{}")).startsWith("PERMISSION_DENIED");
      }
      assertThat(view.call("GET /session").path("admin").asBoolean()).isFalse();
      for (String page :
          List.of(
              "home",
              "dashboards",
              "notebooks",
              "reports",
              "catalog",
              "search?q=viewed",
              "jobs",
              "queries")) {
        view.call("GET /" + page);
      }
      assertThat(cookie(view.send("DELETE /session/view-as", ""))).matches("weir_view_as=\"*");
    }

    assertThat(rows(browser, count)).isEqualTo("[[5]]");
    assertThat(admin.audit("object=vera"))
        .contains(
            "admin view-as User vera OK",
            "admin exit-view-as User vera OK",
            "admin request (as vera) POST /api/v1/tokens PERMISSION_DENIED");
    TestingCalls vera = admin.as(TestingApi.newToken("vera", meta).getToken());
    assertThat(vera.call("GET /queries")).isEmpty();
    assertThat(vera.fail("PUT /session/view-as", "{'role': 'viewers'}"))
        .startsWith("PERMISSION_DENIED");
    assertThatTheViewEnds(
        session, cookie(browser.send("PUT /session/view-as", "{'user': 'vera'}")));
  }

  private void assertThatTheViewEnds(String sessionCookie, String viewCookie) {
    String session = sessionCookie.substring(sessionCookie.indexOf('=') + 1);
    String view = viewCookie.substring(viewCookie.indexOf('=') + 1);
    Caller caller = new MetaAuthenticator(meta).authenticate(node.adminToken());
    ViewAsService later =
        new ViewAsService(
            new UserDirectory(meta),
            audit,
            InstantSource.offset(InstantSource.system(), Duration.ofMinutes(31)));

    assertThatThrownBy(() -> later.authorize(caller, session, view, "GET", "/api/v1/home"))
        .hasMessageContaining("has ended");
    assertThat(later.find(caller, "A".repeat(43), view)).as("in another session").isEmpty();
  }
}
