package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.SECRET;
import static dev.weir.server.app.TestingAccess.cell;
import static dev.weir.server.app.TestingAccess.ok;
import static dev.weir.server.app.TestingAccess.report;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.queue.Coordination;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that no user gains another user's permissions through a shared notebook or report, a
 * token, or a reused name.
 */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class DelegatedAccessIT {
  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject Coordination coordination;

  private TestingAccess setUp(String name) {
    return new TestingAccess(
        name, new TestingApi(base, node.adminToken()), meta, coordination.jobs());
  }

  private static final String EDITORS =
      "\"grants\": [{\"role\": \"#\", \"privileges\": [\"Update\"]}], ";
  private static final String BUCKET = "\"bucket\": {\"prefix\": \"reports/#\"}";

  @Test
  void shouldRunANotebookAsItsLastEditorEvenAfterTheOwnerUnsharesIt() {
    TestingAccess access = setUp("escalating");
    String grant = cell("GRANT DELETE ON # TO ROLE #");
    String path = access.put(access.admin, "Notebook", "#", EDITORS + cell("SELECT 1"));
    access.put(access.user, "Notebook", "#", EDITORS + grant);

    assertThat(access.runNotebook("#").at("/error/message").asText()).contains("administrators");
    assertThat(ok(access.admin.get(path + "/run")).toString())
        .contains("\"principal\":\"escalating\"");

    access.put(access.admin, "Notebook", "#", "\"visibility\": \"Everyone\", " + grant);
    assertThat(access.runNotebook("#").at("/error/message").asText())
        .contains("may no longer edit");
    assertThat(access.user.fail("DELETE FROM escalating").path("code").asText())
        .isEqualTo("PERMISSION_DENIED");

    access.put(access.admin, "Notebook", "#", cell("SELECT 2"));
    assertThat(access.runNotebook("#").path("state").asText()).isEqualTo("SUCCEEDED");
  }

  @Test
  void shouldLimitAReportToTheEditorWhoChangedItsNotebookLater() {
    TestingAccess access = setUp("piggyback");
    access.put(access.admin, "Notebook", "#", EDITORS + cell("SELECT 1"));
    String report =
        access.put(
            access.admin,
            "Report",
            "#",
            report("\"notebookRef\": {\"name\": \"#\"}", BUCKET).replace("Csv", "Excel"));
    access.put(access.user, "Notebook", "#", EDITORS + cell("SELECT person FROM #"));
    assertThat(access.runReport(report).path("state").asText()).isEqualTo("SUCCEEDED");

    access.sql("REVOKE SELECT ON # FROM ROLE #");

    assertThat(access.runReport(report).at("/error/code").asText()).isEqualTo("TABLE_NOT_FOUND");
  }

  @Test
  void shouldLimitAReportToTheEditorWhoWroteItsNotebookEarlier() {
    TestingAccess access = setUp("prewritten");
    access.put(access.user, "Notebook", "#", cell("SELECT person FROM #"));
    String report =
        access.put(
            access.admin,
            "Report",
            "#",
            report("\"notebookRef\": {\"name\": \"#\"}", BUCKET).replace("Csv", "Excel"));
    assertThat(access.runReport(report).path("state").asText()).isEqualTo("SUCCEEDED");

    access.sql("REVOKE SELECT ON # FROM ROLE #");

    assertThat(access.runReport(report).at("/error/code").asText()).isEqualTo("TABLE_NOT_FOUND");
  }

  @Test
  void shouldNotTreatADroppedRecipientAsAnExternalAddress() {
    TestingAccess access = setUp("mailing");
    access.sql("CREATE USER \"cy@a.example\"");
    String spec =
        report("\"sql\": \"SELECT person FROM #\"", "\"mail\": {\"to\": [\"Cy@a.example\"]}");
    String path = access.put(access.admin, "Report", "#", spec);

    access.sql("DROP USER \"cy@a.example\"");

    assertThat(access.runReport(path).at("/error/message").asText()).contains("former user");
  }

  private static String filtered(String member, String filter) {
    return """
        {"members": ["%s"], "grants": [{"object": "default.#", "privileges": ["Select"], "rowFilter": "%s"}]}"""
        .formatted(member, filter);
  }

  @Test
  void shouldHideCatalogRowsOfOtherUsersInANotebook() {
    TestingAccess access = setUp("catalogued");
    for (String sql : List.of("SHOW GRANTS", "SELECT * FROM information_schema.tables")) {
      String path = access.put(access.admin, "Notebook", "#", cell(sql));
      access.runNotebook("#");

      assertThat(ok(access.admin.get(path + "/results"))).hasSize(1);
      assertThat(ok(access.user.get(path + "/results"))).isEmpty();
    }
  }

  @Test
  void shouldNotReviveSharingOrAGuestTokenWithARoleOfTheSameName() {
    TestingAccess access = setUp("revived");
    String spec =
        EDITORS
            + "\"charts\": [{\"name\": \"c\", \"type\": \"Table\", \"sql\": \"SELECT person FROM #\"}]";
    String path = access.put(access.admin, "Dashboard", "#", spec);
    TestingApi guest = access.guest(access.admin, path);
    assertThat(ok(access.admin.get(path + "/guests")).at("/0/active").asBoolean()).isTrue();

    access.sql(
        "DROP ROLE #", "CREATE ROLE #", "GRANT SELECT ON # TO ROLE #", "GRANT ROLE # TO USER #");
    access.put(access.admin, "Dashboard", "#", spec.replace("person", "id"));

    assertThat(access.user.get(path).statusCode()).isEqualTo(404);
    assertThat(guest.get(path).statusCode()).isEqualTo(401);
    JsonNode listed = ok(access.admin.get(path + "/guests")).get(0);
    assertThat(listed.path("active").asBoolean()).isFalse();
    assertThat(access.admin.delete(path + "/guests/" + listed.path("id").asText()).statusCode())
        .isEqualTo(204);
    assertThat(ok(access.admin.get(path + "/guests"))).isEmpty();
  }

  @Test
  void shouldNotNameAMissingColumnOrTableToAGuest() {
    TestingAccess access = setUp("unnamed");
    String charts =
        "\"charts\": [{\"name\": \"c\", \"type\": \"Table\", \"sql\": \"SELECT person FROM #\"}]";
    String path = access.put(access.admin, "Dashboard", "#", EDITORS + charts);
    TestingApi guest = access.guest(access.admin, path);
    String data = path + "/charts/c/data";

    access.sql("ALTER TABLE # RENAME COLUMN person TO persons");
    assertThat(guest.post(data, "{}").body()).contains("COLUMN_NOT_FOUND").doesNotContain("person");

    access.sql("DROP TABLE #");
    assertThat(guest.post(data, "{}").body()).contains("TABLE_NOT_FOUND").doesNotContain("unnamed");
    assertThat(access.admin.post(data, "{}").body()).contains("unnamed");
  }

  @Test
  void shouldNotNameTablesInAnyResponseToAGuest() throws IOException, InterruptedException {
    TestingAccess access = setUp("discreet");
    access.sql("ALTER TABLE # RENAME TO #_layoffs");
    String spec =
        """
    `filters`: [{`name`: `f`, `type`: `Values`, `targets`: [{`table`: `#_layoffs`, `column`: `pay`}]}],
    `charts`: [{`name`: `c`, `type`: `Table`, `sql`: `SELECT count(*) AS n FROM #_layoffs`},
      {`name`: `cast`, `type`: `Table`, `sql`: `SELECT #_layoffs.person::INT AS n FROM #_layoffs`},
      {`name`: `warned`, `type`: `Table`, `sql`: `SELECT TIMETZ '12:00:00+02' AS noon`},
      {`name`: `top`, `type`: `Table`, `structuredQuery`: {`table`: `#_layoffs`,
        `dimensions`: [{`field`: `id`, `top`: {`count`: 1}}], `measures`: [{`aggregate`: `Count`}]}}]""";
    String path =
        access.put(access.user, "Dashboard", "embedded-names", EDITORS + spec.replace('`', '"'));
    TestingApi guest = access.guest(access.user, path);
    String data = path + "/charts/c/data";

    JsonNode before = ok(guest.post(data, "{}")).path("stats");
    access.sql("INSERT INTO #_layoffs VALUES (2, 'Ann', 1)");
    JsonNode after = ok(guest.post(data, "{}")).path("stats");
    List<String> shown =
        new ArrayList<>(List.of(before.toString(), ok(guest.get(path)).toString()));
    shown.add(guest.post(path + "/charts/cast/data", "{}").body());
    shown.add(guest.post(path + "/charts/cast/csv", "{}").body());
    shown.add(guest.post(data, "{\"filters\": {\"f\": {\"values\": [\"x\"]}}}").body());
    access.sql("DROP TABLE #_layoffs");
    shown.add(guest.get(path + "/filters/f/options").body());
    shown.add(
        guest
            .post(
                data, "{\"crossFilters\": [{\"chart\": \"top\", \"mark\": {\"other\": [\"id\"]}}]}")
            .body());
    shown.add(pdfText(guest, path));

    assertThat(shown)
        .allSatisfy(
            text ->
                assertThat(text)
                    .doesNotContainIgnoringCase(
                        "discreet", "layoffs", "person", Sha256.hex("default.discreet_layoffs")));
    assertThat(shown.getLast()).contains("The query reads a table");
    assertThat(before.has("rollup")).isFalse();
    assertThat(after.at("/tables/0/name")).isEqualTo(before.at("/tables/0/name"));
    assertThat(after.at("/tables/0/snapshotId")).isNotEqualTo(before.at("/tables/0/snapshotId"));
    assertThat(ok(guest.post(path + "/charts/warned/data", "{}")).path("notices").toString())
        .contains("inexact")
        .doesNotContain("noon");
  }

  private static String pdfText(TestingApi api, String dashboard)
      throws IOException, InterruptedException {
    HttpRequest request =
        api.request(dashboard + "/pdf")
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{}"))
            .build();
    try (HttpClient client = HttpClient.newHttpClient();
        PDDocument pdf = Loader.loadPDF(client.send(request, BodyHandlers.ofByteArray()).body())) {
      return new PDFTextStripper().getText(pdf);
    }
  }

  @Test
  void shouldKeepAGrantWithItsTable() {
    TestingAccess access = setUp("followed");

    access.sql("ALTER TABLE # RENAME TO #_moved");
    access.createTable("other");

    assertThat(access.user.rows("SELECT person FROM followed_moved").toString()).contains(SECRET);
    assertThat(access.user.fail("SELECT * FROM followed").path("code").asText())
        .isEqualTo("TABLE_NOT_FOUND");
    access.sql("DROP TABLE #_moved", "ALTER TABLE # RENAME TO #_moved");
    assertThat(access.user.fail("SELECT * FROM followed_moved").path("code").asText())
        .isEqualTo("TABLE_NOT_FOUND");
  }

  @ParameterizedTest
  @ValueSource(strings = {"REVOKE ROLE # FROM USER #", "DROP USER #"})
  void shouldCloseTheSocketOfAUserWhoLosesANotebook(String loss) {
    TestingAccess access = setUp("watching" + loss.length());
    access.put(access.admin, "Notebook", "#", EDITORS + cell("SELECT 1"));
    try (TestingSocket socket = TestingSocket.as(access.user)) {
      socket.next();
      socket.send(access.named("{\"type\": \"join\", \"notebook\": \"#\"}"));
      assertThat(socket.next().path("type").asText()).isEqualTo("joined");

      access.sql(loss);

      assertThat(socket.closeCode()).isEqualTo(1012);
    }
  }

  @Test
  void shouldReserveWebhookSecretsForAdministrators() {
    TestingAccess access = setUp("hooking");
    String spec =
        report(
            "\"sql\": \"SELECT 1\"",
            "\"webhook\": {\"type\": \"Json\", \"urlSecretRef\": {\"name\": \"chat\", \"key\": \"url\"}}");

    assertThat(
            access
                .tryPut(access.user, "/api/v1/reports/#", access.resource("Report", "#", spec))
                .statusCode())
        .isEqualTo(403);
  }

  @Test
  void shouldEndATokenWithTheTokenThatCreatedIt() {
    TestingAccess access = setUp("minting");
    JsonNode parent =
        ok(
            access.admin.post(
                "/api/v1/tokens", "{\"user\": \"minting\", \"lifetimeSeconds\": 600}"));
    JsonNode child = ok(as(parent).post("/api/v1/tokens", "{\"lifetimeSeconds\": 315360000}"));
    JsonNode grandchild = ok(as(child).post("/api/v1/tokens", "{}"));
    JsonNode successor = ok(as(parent).post("/api/v1/tokens", "{}"));
    assertThat(child.path("expiresEpochMillis")).isEqualTo(parent.path("expiresEpochMillis"));
    assertThat(child.path("warnings")).hasSize(1);

    as(successor).delete("/api/v1/tokens/" + parent.path("id").asText());

    assertThat(
            Stream.of(parent, child, grandchild, successor)
                .map(token -> as(token).get("/api/v1/session").statusCode()))
        .containsExactly(401, 401, 401, 200);
  }

  private TestingApi as(JsonNode token) {
    return new TestingApi(base, token.path("token").asText());
  }

  @Test
  void shouldRecordNoPasswordOfARefusedStatement() {
    TestingAccess access = setUp("connecting");
    String create = "CREATE CONNECTION c AS '{\"type\": \"PostgreSQL\", \"password\": tangerine}'";
    for (String sql :
        List.of(
            create,
            "CREATE CONNECTION c PASSWORD 'tangerine'",
            "ATTACH 'postgres://u:tangerine@h/d'",
            "CREATE USER u PASSWORD 'tangerine'",
            "CREATE SECRET s (SECRET 'tangerine')")) {
      access.admin.fail(sql);
      access.user.fail(sql);
    }
    String async =
        TestingApi.JSON.createObjectNode().put("sql", create).put("async", true).toString();
    assertThat(access.user.post("/api/v1/queries", async).statusCode()).isEqualTo(403);

    for (String path : List.of("queries", "jobs", "audit")) {
      assertThat(ok(access.admin.get("/api/v1/" + path)).toString())
          .as(path)
          .doesNotContain("tangerine");
    }
  }

  @Test
  void shouldHideTheRowCountOfAFilteredTable() {
    TestingAccess access = setUp("counted");
    access.sql(
        "CREATE OR REPLACE TABLE # PRIMARY KEY (id) AS SELECT range AS id FROM range(77123)");
    assertThat(access.user.rows("SHOW FILES FROM counted").toString()).contains("77123");
    ok(access.tryPut(access.admin, "/api/v1/roles/#", filtered("counted", "id % 1000 = 0")));
    String count = "(?<![\\w.])77,?123(?!\\w)";

    for (String sql :
        List.of(
            "SHOW FILES FROM #",
            "SHOW SNAPSHOTS FROM #",
            "EXPLAIN SELECT * FROM #",
            "EXPLAIN ANALYZE SELECT * FROM #",
            "SELECT * FROM #")) {
      assertThat(access.user.rows(access.named(sql)).toString())
          .as(sql)
          .doesNotContainPattern(count);
      assertThat(access.user.succeed(access.named(sql)).at("/stats/rowsTotal").asLong()).isZero();
    }
    for (String path : List.of("", "/files", "/snapshots")) {
      assertThat(ok(access.user.get("/api/v1/catalog/default/counted" + path)).toString())
          .as(path)
          .doesNotContainPattern(count);
    }
  }
}
