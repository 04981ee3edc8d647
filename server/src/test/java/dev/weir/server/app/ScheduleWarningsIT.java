package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.OidcSettings;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.testing.TestingIdentityProvider;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how authors learn that their schedules depend on a sign-in. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(300)
class ScheduleWarningsIT {
  private static final String WARNINGS = "/api/v1/schedule-warnings";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;

  @Test
  void shouldWarnAndThenRefuseToRefreshWithFewerRoles() throws Exception {
    MetaServiceBlockingStub meta = node.meta();
    WarehouseSettings before = new WarehouseSettingsCache(meta).load();
    TestingApi admin = new TestingApi(base, node.adminToken());
    try (TestingIdentityProvider provider = TestingIdentityProvider.start(Map.of());
        TestingMailbox mailbox = new TestingMailbox()) {
      OidcSettings.Builder oidc =
          OidcSettings.newBuilder()
              .setIssuerUrl(provider.issuer())
              .setClientId(TestingIdentityProvider.CLIENT_ID)
              .setRolesClaim("groups");
      meta.putWarehouseSettings(before.toBuilder().setOidc(oidc).build());
      for (String sql :
          List.of(
              "CREATE SCHEMA absent",
              "CREATE TABLE absent.source AS SELECT 1 AS id",
              "CREATE ROLE absentees",
              "GRANT ALL ON SCHEMA absent TO ROLE absentees")) {
        admin.succeed(sql);
      }
      provider.putUser("absentee", "absentees");
      TestingApi author = new TestingApi(base, provider.accessToken("absentee"));

      put(author, "Notebook", "absent", "cells: [{name: one, type: Query, sql: SELECT 1}]");
      put(
          admin,
          "Report",
          "absent",
          "suspend: true, schedule: {cron: '0 7 * * *'}, content: {notebookRef: {name: absent}}, recipients: [{bucket: {prefix: reports/absent}}]");
      assertThat(
              List.of(
                  author.get(WARNINGS).body(),
                  author.get(WARNINGS + "?notebook=absent").body(),
                  admin.get(WARNINGS + "?report=absent").body(),
                  author
                      .succeed(
                          "CREATE DYNAMIC TABLE absent.derived TARGET_LAG = '1 hour' AS FROM absent.source")
                      .path("warnings")
                      .toString()))
          .allSatisfy(text -> assertThat(text).contains("schedules of absentee stop at"));
      assertThat(admin.get(WARNINGS).body()).isEqualTo("[]");
      assertThat(author.get(WARNINGS + "?report=absent").body()).isEqualTo("[]");
      TestingAccess access =
          new TestingAccess("absentreader", admin, meta, node.metadata().coordination().jobs());
      author.succeed("CREATE VIEW absent.shown AS FROM absent.source");
      // The author retains a role without rows, which would empty the administrator's table.
      TestingAccess.ok(
          access.tryPut(
              admin,
              "/api/v1/roles/#",
              """
          {"members": ["absentee"], "grants": [
            {"object": "absent.source", "privileges": ["Select"], "rowFilter": "id = 2"}]}"""));
      admin.succeed(
          "CREATE DYNAMIC TABLE absent.copied TARGET_LAG = '1 hour' AS FROM absent.shown");
      TestingAccess.ok(
          TestingApi.send(
              admin
                  .request("/api/v1/users/absentee")
                  .header("Content-Type", "application/json")
                  .method(
                      "PATCH", BodyPublishers.ofString("{\"email\": \"absentee@example.com\"}"))));

      List<TestingApi> guests =
          List.of(embed(admin, author, "source"), embed(admin, admin, "shown"));

      meta.putWarehouseSettings(before.toBuilder().setOidc(oidc.setRolesLifetimeMillis(1)).build());

      assertThat(admin.get(WARNINGS + "?report=absent").body()).contains("stopped at");
      assertThat(admin.fail("ALTER DYNAMIC TABLE absent.derived REFRESH").toString())
          .contains("have expired");
      assertThat(admin.fail("ALTER DYNAMIC TABLE absent.copied REFRESH").toString())
          .contains("absentee", "expired roles");
      assertThat(admin.rows("FROM absent.copied")).hasToString("[[1]]");
      assertThat(List.of(chart(guests.getFirst(), "source"), chart(guests.getLast(), "shown")))
          .allSatisfy(error -> assertThat(error).contains("expired").doesNotContain("absentee"));
      for (int run = 0; run < 2; run++) {
        assertThat(access.runNotebook("absent").path("state").asText()).isEqualTo("FAILED");
        assertThat(mailbox.mailsTo("absentee@example.com")).hasSize(1);
      }
      assertThat(TestingMailbox.text(mailbox.mailsTo("absentee@example.com").getFirst()))
          .contains("have expired", "ServiceUser");
    } finally {
      meta.putWarehouseSettings(before);
      admin.delete("/api/v1/dashboards/absent-source");
      admin.delete("/api/v1/dashboards/absent-shown");
      admin.delete("/api/v1/reports/absent");
      admin.delete("/api/v1/notebooks/absent");
      admin.succeed("DROP SCHEMA IF EXISTS absent CASCADE");
    }
  }

  /** Returns a guest of the author's dashboard on a table or view. */
  private TestingApi embed(TestingApi admin, TestingApi author, String relation) {
    put(
        author,
        "Dashboard",
        "absent-" + relation,
        "visibility: Everyone, charts: [{name: c, type: Table, sql: FROM absent."
            + relation
            + "}]");
    String url =
        TestingAccess.ok(
                admin.post(
                    "/api/v1/dashboards/absent-" + relation + "/guests",
                    "{\"role\": \"absentees\", \"sites\": [\"https://a.example\"]}"))
            .path("url")
            .asText();
    return new TestingApi(base, url.substring(url.lastIndexOf('/') + 1));
  }

  private static String chart(TestingApi guest, String relation) {
    return guest.post("/api/v1/dashboards/absent-" + relation + "/charts/c/data", "{}").body();
  }

  private static void put(TestingApi user, String kind, String name, String spec) {
    String yaml =
        "apiVersion: weir.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: {warehouseRef: {name: local}, title: Absent, %s}"
            .formatted(kind, name, spec);
    String json =
        ResourceWriter.toTree(ResourceParser.parse("test", yaml).getFirst().resource()).toString();
    TestingAccess.ok(
        TestingApi.send(
            user.request("/api/v1/" + kind.toLowerCase(Locale.ROOT) + "s/" + name)
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(json))));
  }
}
