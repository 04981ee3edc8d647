package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.RestClient;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the audit log entries for actions performed through each API. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class AuditIT {
  private static final String AUDIT = "/api/v1/audit";
  private static final String DASHBOARD =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "%s"},
       "spec": {"warehouseRef": {"name": "local"}, "title": "Audited",
         "queries": [{"name": "q", "sql": "SELECT 1 AS n"}],
         "charts": [{"name": "n", "title": "N", "type": "BigNumber", "query": "q",
                     "encoding": {"value": "n"}}]}}
      """;
  private static final String NOTEBOOK =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Notebook", "metadata": {"name": "%s"},
       "spec": {"warehouseRef": {"name": "local"}, "title": "Audited",
         "cells": [{"name": "a", "type": "Text", "text": "hello"}]}}
      """;

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  private TestingApi admin;

  @BeforeEach
  void connect() {
    admin = new TestingApi(base, node.adminToken());
  }

  @Test
  void shouldRecordSuccessfulAndFailedSignIns() {
    // Given
    TestingApi anonymous = new TestingApi(base, null);
    TestingApi user = admin.asNewUser("signer", meta);

    // When
    HttpResponse<String> good =
        anonymous.post("/api/v1/session", "{\"token\": \"" + user.token() + "\"}");
    assertThat(good.statusCode()).isEqualTo(200);
    assertThat(anonymous.post("/api/v1/session", "{\"token\": \"weir_wrong\"}").statusCode())
        .isEqualTo(401);
    String cookie = good.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
    assertThat(
            TestingApi.send(
                    anonymous
                        .request("/api/v1/session")
                        .header("Cookie", cookie)
                        .header("X-Weir-Request", "1")
                        .DELETE())
                .statusCode())
        .isEqualTo(204);

    // Then
    assertThat(log("signer")).containsExactly("signer sign-out  OK", "signer sign-in  OK");
    assertThat(log(null)).contains(" sign-in  UNAUTHENTICATED");
    assertThat(admin.get(AUDIT).body()).doesNotContain("weir_wrong", user.token());
  }

  @Test
  void shouldRecordEditsAndAtMostOneViewPerMinute() {
    // Given
    TestingApi user = admin.asNewUser("editor", meta);

    // When
    assertThat(put(user, "/api/v1/dashboards/audited", DASHBOARD.formatted("audited")))
        .isEqualTo(200);
    assertThat(
            put(user, "/api/v1/notebooks/ops~audited", namespaced(NOTEBOOK.formatted("audited"))))
        .isEqualTo(200);
    for (int i = 0; i < 5; i++) {
      assertThat(user.get("/api/v1/dashboards/audited").statusCode()).isEqualTo(200);
      assertThat(user.get("/api/v1/notebooks/ops~audited").statusCode()).isEqualTo(200);
    }
    assertThat(put(user, "/api/v1/dashboards/audited", DASHBOARD.formatted("other")))
        .isEqualTo(422);
    assertThat(user.delete("/api/v1/dashboards/audited").statusCode()).isEqualTo(204);
    assertThat(user.delete("/api/v1/notebooks/ops~audited").statusCode()).isEqualTo(204);

    // Then
    assertThat(log("editor"))
        .containsExactly(
            "editor delete Notebook ops/audited OK",
            "editor delete Dashboard default/audited OK",
            "editor view Notebook ops/audited OK",
            "editor view Dashboard default/audited OK",
            "editor apply Notebook ops/audited OK",
            "editor apply Dashboard default/audited OK");
  }

  @Test
  void shouldOmitReadsOfTheReconcilerButNotOfUsers() {
    // Given
    TestingApi user = admin.asNewUser("hider", meta);
    admin.succeed("CREATE TABLE polled (id BIGINT PRIMARY KEY)");
    admin.succeed("GRANT SELECT ON polled TO ROLE hider");
    put(admin, "/api/v1/dashboards/polled", DASHBOARD.formatted("polled"));
    put(admin, "/api/v1/notebooks/polled", NOTEBOOK.formatted("polled"));
    List<String> paths =
        List.of(
            "/api/v1/dashboards/polled",
            "/api/v1/notebooks/polled",
            "/api/v1/catalog/default/polled");

    // When the administrator and a user both send read requests that are marked as coming from the
    // reconciler
    for (String token : List.of(admin.token(), user.token())) {
      try (RestClient api =
          RestClient.forReconciler(base, () -> token, Duration.ofMinutes(1), null)) {
        paths.forEach(path -> assertThat(api.find(path)).isPresent());
      }
    }

    // Then
    assertThat(log("hider")).filteredOn(entry -> entry.matches(".* view .*polled OK")).hasSize(3);
    assertThat(log("admin")).noneMatch(entry -> entry.matches(".* view .*polled OK"));

    // When the administrator opens the same objects without the reconciler marker
    paths.forEach(path -> assertThat(admin.get(path).statusCode()).isEqualTo(200));

    // Then
    assertThat(log("admin")).filteredOn(entry -> entry.matches(".* view .*polled OK")).hasSize(3);
    admin.delete("/api/v1/dashboards/polled");
    admin.delete("/api/v1/notebooks/polled");
    admin.succeed("DROP TABLE polled");
  }

  @Test
  void shouldRecordCreatedAndRevokedTokens() {
    // Given
    TestingApi user = admin.asNewUser("maker", meta);

    // When
    JsonNode created = TestingApi.json(user.post("/api/v1/tokens", "{}"));
    String id = created.path("id").asText();
    assertThat(user.delete("/api/v1/tokens/" + id).statusCode()).isEqualTo(204);

    // Then
    assertThat(log("maker"))
        .containsExactly(
            "maker revoke Token " + id + " of maker OK",
            "maker create Token " + id + " of maker OK");
    assertThat(admin.get(AUDIT).body()).doesNotContain(created.path("token").asText());
  }

  @Test
  void shouldRecordGrantsWithGrantorAndGrantee() {
    // Given a second administrator, whose log contains only this test's actions
    TestingApi boss = newAdmin("boss");
    boss.succeed("CREATE TABLE granted (id BIGINT, PRIMARY KEY (id))");

    // When
    boss.succeed("CREATE USER grantee");
    boss.succeed("CREATE ROLE audited");
    boss.succeed("GRANT  SELECT\n ON granted TO ROLE audited");
    boss.succeed("GRANT ROLE audited TO USER grantee");
    boss.succeed("REVOKE SELECT ON granted FROM ROLE audited");
    boss.fail("GRANT SELECT ON granted TO ROLE nobodys");
    boss.succeed("DROP ROLE audited");
    boss.succeed("DROP USER grantee");
    assertThat(put(boss, "/api/v1/roles/audited-yaml", "{\"members\": [], \"grants\": []}"))
        .isEqualTo(200);
    assertThat(boss.delete("/api/v1/roles/audited-yaml").statusCode()).isEqualTo(204);

    // Then
    assertThat(log("boss"))
        .containsExactly(
            "boss delete WarehouseRole audited-yaml OK",
            "boss apply WarehouseRole audited-yaml OK",
            "boss drop user DROP USER grantee OK",
            "boss drop role DROP ROLE audited OK",
            "boss grant GRANT SELECT ON granted TO ROLE nobodys RESOURCE_NOT_FOUND",
            "boss revoke REVOKE SELECT ON granted FROM ROLE audited OK",
            "boss grant role GRANT ROLE audited TO USER grantee OK",
            "boss grant GRANT SELECT ON granted TO ROLE audited OK",
            "boss create role CREATE ROLE audited OK",
            "boss create user CREATE USER grantee OK",
            "boss create table Table default.granted OK");
  }

  @Test
  void shouldRecordTableChangesBySqlAndIcebergRestWithoutRowValues() {
    // Given
    TestingApi owner = newAdmin("owner");
    String tables = "/iceberg/v1/namespaces/default/tables";

    // When
    owner.succeed("CREATE TABLE changed PRIMARY KEY (id) AS SELECT 4711 AS id");
    owner.succeed("INSERT INTO changed VALUES (4712)");
    owner.succeed("ALTER TABLE changed ADD COLUMN note VARCHAR");
    owner.succeed("TRUNCATE changed");
    assertThat(
            owner
                .post(
                    tables + "/changed",
                    """
      {"requirements": [], "updates": [{"action": "set-properties", "updates": {"a": "b"}}]}""")
                .statusCode())
        .isEqualTo(200);
    assertThat(owner.get(tables + "/changed").statusCode()).isEqualTo(200);
    assertThat(owner.delete(tables + "/changed").statusCode()).isEqualTo(204);

    // Then
    assertThat(log("owner"))
        .containsExactly(
            "owner drop table Table default.changed OK",
            "owner alter table Table default.changed OK",
            "owner truncate Table default.changed OK",
            "owner alter table ALTER TABLE changed ADD COLUMN note VARCHAR OK",
            "owner create table as Table default.changed OK");
  }

  @Test
  void shouldRecordDeniedRequestsOnEveryApi() {
    // Given objects that a user may view but not change
    admin.succeed("CREATE TABLE refused (id BIGINT, PRIMARY KEY (id))");
    assertThat(put(admin, "/api/v1/dashboards/admins", DASHBOARD.formatted("admins")))
        .isEqualTo(200);
    TestingApi user = admin.asNewUser("climber2", meta);
    admin.succeed("GRANT SELECT ON refused TO ROLE climber2");

    // When
    for (int i = 0; i < 3; i++) {
      user.fail("DELETE FROM refused WHERE id = 4711");
      assertThat(user.get("/api/v1/roles?secret=1").statusCode()).isEqualTo(403);
    }
    user.fail("GRANT SELECT ON refused TO ROLE climber2");
    assertThat(user.post("/api/v1/tokens", "{\"user\": \"admin\"}").statusCode()).isEqualTo(403);
    assertThat(put(user, "/api/v1/dashboards/admins", DASHBOARD.formatted("admins")))
        .isEqualTo(403);
    assertThat(user.delete("/api/v1/dashboards/admins").statusCode()).isEqualTo(403);
    assertThat(user.delete("/iceberg/v1/namespaces/default/tables/refused").statusCode())
        .isEqualTo(403);
    assertThat(user.get(AUDIT + "?limit=1").statusCode()).isEqualTo(403);

    // Then each denial is recorded once, without values
    List<String> log = log("climber2");
    assertThat(log).hasSize(8).allMatch(line -> line.endsWith(" PERMISSION_DENIED"));
    assertThat(log.removeLast()).startsWith("climber2 query ").contains("DELETE", "refused");
    assertThat(log)
        .containsExactly(
            "climber2 request GET /api/v1/audit PERMISSION_DENIED",
            "climber2 request DELETE /iceberg/v1/namespaces/default/tables/refused"
                + " PERMISSION_DENIED",
            "climber2 request DELETE /api/v1/dashboards/admins PERMISSION_DENIED",
            "climber2 request PUT /api/v1/dashboards/admins PERMISSION_DENIED",
            "climber2 request POST /api/v1/tokens PERMISSION_DENIED",
            "climber2 grant GRANT SELECT ON refused TO ROLE climber2 PERMISSION_DENIED",
            "climber2 request GET /api/v1/roles PERMISSION_DENIED");
    assertThat(admin.get(AUDIT + "?user=climber2").body()).doesNotContain("4711", "secret");
    admin.delete("/api/v1/dashboards/admins");
  }

  @Test
  void shouldPageThroughAllEntries() {
    // Given
    TestingApi user = admin.asNewUser("pager", meta);
    for (int i = 0; i < 7; i++) {
      user.post("/api/v1/tokens", "{}");
    }

    // When
    List<String> ids = new ArrayList<>();
    List<Integer> sizes = new ArrayList<>();
    String before = "";
    while (before != null) {
      JsonNode page = TestingApi.json(admin.get(AUDIT + "?user=pager&limit=3" + before));
      page.path("entries").forEach(entry -> ids.add(entry.path("id").asText()));
      sizes.add(page.path("entries").size());
      before = page.path("next").isNull() ? null : "&before=" + page.path("next").asText();
    }

    // Then
    assertThat(sizes).containsExactly(3, 3, 1);
    assertThat(new HashSet<>(ids)).hasSize(7);
    assertThat(TestingApi.json(admin.get(AUDIT + "?user=nobody")).path("entries")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"limit=0", "limit=1001", "limit=-1", "limit=x", "before=x", "before=1-"})
  void shouldRejectInvalidQueryParameters(String query) {
    HttpResponse<String> response = admin.get(AUDIT + "?" + query);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
    assertThat(TestingApi.error(response).path("code").asText()).isEqualTo("BAD_REQUEST");
  }

  /** Returns a user's audit entries as lines, newest first. */
  private List<String> log(String user) {
    JsonNode page =
        TestingApi.json(admin.get(AUDIT + "?limit=1000" + (user == null ? "" : "&user=" + user)));
    List<String> lines = new ArrayList<>();
    for (JsonNode entry : page.path("entries")) {
      assertThat(entry.path("epochMillis").asLong()).isPositive();
      lines.add(
          String.join(
              " ",
              entry.path("user").asText(),
              entry.path("action").asText(),
              entry.path("object").asText(),
              entry.path("outcome").asText()));
    }
    return lines;
  }

  private TestingApi newAdmin(String name) {
    admin.succeed("CREATE USER " + name + " ADMIN");
    return new TestingApi(base, TestingApi.newToken(name, meta).getToken());
  }

  private static String namespaced(String resource) {
    return resource.replace("\"metadata\": {", "\"metadata\": {\"namespace\": \"ops\", ");
  }

  private static int put(TestingApi user, String path, String body) {
    return TestingApi.send(
            user.request(path)
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(body)))
        .statusCode();
  }
}
