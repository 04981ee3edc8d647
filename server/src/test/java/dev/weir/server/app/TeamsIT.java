package dev.weir.server.app;

import static dev.weir.server.app.TestingTeams.PLATFORM;
import static dev.weir.server.app.TestingTeams.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.caller.TeamToken;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.testing.TestingSchedule;
import dev.weir.queue.NewJob;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests team namespaces in standalone mode. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(300)
class TeamsIT {
  private static final AtomicInteger RUNS = new AtomicInteger();
  private static final String READY = "AsSpecified";
  private static final String BUCKET = "bucket: {prefix: reports/central}";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  private TestingApi admin;
  private TestingTeams teams;
  private Path folder;
  private String red;
  private String blue;

  @BeforeEach
  void createTeams() throws IOException {
    admin = new TestingApi(base, node.adminToken());
    folder = Files.createTempDirectory(node.folder().root(), "teams");
    teams = new TestingTeams(admin, "team" + RUNS.incrementAndGet(), folder.resolve("all.yaml"));
    red = teams.red;
    blue = teams.blue;
    for (String team : List.of(red, blue)) {
      Files.writeString(folder.resolve(team + ".csv"), "item\nof-" + team + "\n");
      teams.apply(team, "Table", "orders", loaded(team, team + ".csv"), READY);
    }
  }

  @AfterEach
  void deleteResources() {
    teams.close();
  }

  @Test
  void shouldSeparateEqualNamesAndRefuseTheRightsOfAnAdministrator() {
    for (String team : List.of(red, blue)) {
      teams.apply(team, "Model", "sales", "title: M, table: " + team + ".orders", READY);
      teams.apply(
          team,
          "Dashboard",
          "sales",
          "title: D, charts: [{name: c, type: Table, structuredQuery: {model: sales, dimensions: [{field: item}]}}]",
          READY);
      assertThat(chart(admin, team)).contains("of-" + team);
      assertThat(get("dashboards/" + team + "~sales").path("owner").asText())
          .isEqualTo("team/" + team);
    }

    teams.apply(red, "Dashboard", "other", dashboard(blue), "TableNotFound");
    teams.apply(red, "Table", "copy", dynamic(red, blue), "TableNotFound");
    String bucket = report(red, "bucket: {prefix: reports/%s}");
    teams.apply(red, "Report", "own", bucket.formatted(red), READY);
    teams.apply(red, "Report", "other", bucket.formatted(blue), "outside the team's directory");
    teams.apply(red, "Report", "longer", bucket.formatted(red + "2"), "outside the team's");
    teams.apply(red, "Report", "up", bucket.formatted(red + "/../" + blue), "not a valid path");
    teams.apply("unlisted", "Dashboard", "other", dashboard(blue), "NotAllowed");
    teams.applyAnnotated(
        red,
        "Dashboard",
        "other",
        "weir.dev/certified: 'true'",
        dashboard(red),
        "Only administrators can certify");
    assertThat(teams.as(red).fail("CREATE USER intruder").path("code").asText())
        .isEqualTo("PERMISSION_DENIED");
    assertThat(teams.as(red).post("/api/v1/tokens", "{}").statusCode()).isBetween(400, 499);
    assertThat(admin.fail("CREATE USER \"team/" + red + "\"").toString()).contains("reserved");
    admin.succeed("CREATE USER \"team/unlisted\"");
    admin.succeed("DROP USER \"team/unlisted\"");
    String token = Objects.requireNonNull(admin.asNewUser(red + "user", meta).token());
    assertThat(
            new TestingApi(base, new TeamToken(red, token).format())
                .get("/api/v1/dashboards")
                .statusCode())
        .isEqualTo(403);
    TestingAccess.await(
        "the audit entry",
        () -> get("audit?action=apply&user=team/" + red).toString().contains("sales"));

    // A guest with the other team's role is limited by the author too.
    assertThat(chart(guest(red, red), red)).contains("of-" + red);
    admin.succeed("GRANT SELECT ON NAMESPACE " + red + " TO ROLE " + blue);
    TestingApi guest = guest(red, blue);
    assertThat(chart(guest, red)).contains("of-" + red);
    teams.list(entry(red, "absent"));
    teams.await(red, "Dashboard", "sales", "its role 'absent' does not exist");
    assertThat(chart(guest, red)).doesNotContain("of-" + red);
    teams.list(entry(red, blue));
    teams.await(red, "Dashboard", "sales", READY);
    assertThat(chart(guest, red)).contains("of-" + red);
  }

  @Test
  void shouldNeitherTakeNorBlockTheTableOfAnotherTeam() throws IOException {
    String claim = table(blue) + ", tableName: orders";
    teams.apply(red, "Table", "claim", claim, "lacks SELECT, ALTER, CREATE, DROP");
    assertThat(teams.delete(red, "Table", "claim")).doesNotContain(blue + "/");
    teams.apply(red, "Table", "future", table(blue), "lacks SELECT, ALTER, CREATE, DROP");
    teams.apply(blue, "Table", "future", table(blue), READY);
    assertThat(teams.delete(blue, "Table", "future")).contains("was dropped");
    teams.apply(blue, "Table", "future", table(blue), READY);

    admin.succeed("GRANT ALL ON " + blue + ".orders TO ROLE " + red);
    teams.apply(red, "Table", "claim", claim, "is managed by a resource in another namespace");
    assertThat(teams.delete(blue, "Table", "orders")).contains("another namespace adopts it");
    teams.await(red, "Table", "claim", "1 row");

    teams.apply(red, "Table", "raw", loaded(red, "bucket:any.csv"), "only administrators can load");
    Files.createSymbolicLink(
        folder.resolve("link.csv"),
        Files.writeString(folder.resolveSibling("outside.csv"), "item\nx\n"));
    teams.apply(red, "Table", "raw", loaded(red, "link.csv"), "outside the resource's directory");
  }

  @Test
  void shouldReadOnlyTheTeamsSecretsAndDeleteNothingWhileSuspended() throws IOException {
    List<String> received = new CopyOnWriteArrayList<>();
    HttpServer hook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    hook.createContext(
        "/",
        exchange -> {
          received.add(exchange.getRequestURI().getPath());
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    hook.start();
    try {
      String url = "http://127.0.0.1:" + hook.getAddress().getPort();
      writeSecret("team-hook", "url", url + "/platform");
      writeSecret(Teams.SECRETS, Teams.secretKey(red, "team-hook", "url"), url + "/red");
      String recipient = "webhook: {urlSecretRef: {name: team-hook, key: url}}";
      teams.apply(red, "Report", "daily", report(red, recipient), READY);
      teams.apply(blue, "Report", "daily", report(blue, recipient), READY);
      assertThat(teams.runReport(blue, "daily").toString()).contains("does not exist");

      teams.list();
      teams.await(red, "Report", "daily", "NotAllowed");
      assertThat(teams.runReport(red, "daily").toString()).contains("does not list it");
      assertThat(teams.delete(blue, "Table", "orders")).contains("was kept");
      assertThat(teams.delete(blue, "Report", "daily")).contains("was kept");
      assertThat(admin.rows("FROM " + blue + ".orders")).hasSize(1);
      teams.list("{namespace: %s, role: %s, kinds: [Table]}".formatted(red, red));
      assertThat(teams.runReport(red, "daily").toString()).contains("not allowed to have a report");

      teams.list(entry(red, red), entry(blue, blue));
      assertThat(teams.runReport(red, "daily").toString()).contains("SUCCEEDED");
      assertThat(teams.runReport(blue, "daily").toString()).contains("its resource was deleted");
      assertThat(received).containsExactly("/red");
    } finally {
      hook.stop(0);
    }
  }

  @Test
  void shouldExpireNoRowsWhileSuspended() {
    teams.apply(
        red,
        "Table",
        "events",
        "namespace: "
            + red
            + ", columns: [{name: day, type: DATE}], retention: {rows: {column: day, days: 1}}",
        READY);
    teams.list();
    teams.await(red, "Table", "events", "NotAllowed");
    admin.succeed("INSERT INTO " + red + ".events VALUES ('2001-01-01')");

    assertThat(maintainEvents()).contains("were not deleted", "is suspended");
    assertThat(teams.delete(red, "Table", "events")).contains("was kept");
    assertThat(maintainEvents()).contains("is suspended");
    assertThat(admin.rows("FROM " + red + ".events")).hasSize(1);

    teams.list(entry(red, red), entry(blue, blue));
    assertThat(maintainEvents()).contains("SUCCEEDED");
    assertThat(admin.rows("FROM " + red + ".events")).isEmpty();
  }

  private String maintainEvents() {
    String table = "{\"namespace\": [\"" + red + "\"], \"name\": \"events\"}";
    NewJob job = NewJob.of("default", "admin", "upkeep", "Table " + red + ".events", table);
    String path = "jobs/" + node.metadata().coordination().jobs().submit(job).id();
    TestingAccess.await(path, () -> get(path).path("state").asText().matches("SUCCEEDED|FAILED"));
    return get(path).toString();
  }

  @Test
  void shouldApplyTheRolesFolderAndClusterGrantsAndRunSchedulesAsTheTeam() {
    TestingApi user = admin.asNewUser(red + "user", meta);
    String path = "/api/v1/dashboards/" + red + "~sales";
    occupyBeforeListing(user);
    // The trigger fires only once, so the team must stay listed from here on.
    teams.apply(red, "Notebook", "etl", notebook(red, "CREATE USER intruder"), "Ready");
    teams.apply(red, "Dashboard", "sales", dashboard(red), "move that object to the trash");
    TestingAccess.ok(
        admin.post("/api/v1/trash", "{\"kind\": \"dashboard\", \"slug\": \"" + red + "~sales\"}"));

    String sharing = "/api/v1/folders/sharing?path=" + red;
    TestingAccess.ok(
        put(admin, sharing, "{\"grants\": [{\"role\": \"" + red + "\", \"editor\": true}]}"));
    teams.applyCluster(blue, "");
    teams.applyCluster(red, "grants: [{role: " + red + "}]");
    assertThat(user.post("/api/v1/clusters/" + blue + "/wake", "{}").statusCode()).isEqualTo(204);
    assertThat(user.post("/api/v1/clusters/" + red + "/wake", "{}").statusCode()).isEqualTo(403);
    String inFolder = ", folder: " + red;
    String onCluster = ", computeClusterRef: {name: " + red + "}";
    teams.apply(blue, "Dashboard", "sales", dashboard(blue) + inFolder, "may not add content");
    teams.apply(blue, "Dashboard", "sales", dashboard(blue) + onCluster, "may not use cluster");
    teams.await(blue, "Dashboard", "sales", "PermissionDenied");
    teams.await(blue, "Dashboard", "sales", "spec.computeClusterRef: team/" + blue);
    teams.await(blue, "Dashboard", "sales", ". Fix the listed problems");
    String allowed = dashboard(red) + inFolder + onCluster;
    teams.apply(red, "Dashboard", "sales", allowed, READY);
    assertThat(user.get(path).statusCode()).isIn(403, 404);
    String grant = ", grants: [{user: " + red + "user, privileges: [Select]}]";
    teams.apply(red, "Dashboard", "sales", allowed + grant, READY);
    assertThat(TestingAccess.ok(user.get(path)).path("owner").asText()).isEqualTo("team/" + red);
    assertThat(chart(user, red)).doesNotContain("of-" + red);
    admin.delete(sharing);

    TestingAccess.await(
        "the scheduled run",
        () ->
            get("notebooks/" + red + "~etl/runs")
                .toString()
                .contains("CREATE USER is restricted to administrators"));
  }

  /** Once the team is listed, the user retains the dashboard but gets no other name or file. */
  private void occupyBeforeListing(TestingApi user) {
    String mine =
        "title: Mine, visibility: Private, charts: [{name: c, type: Table, sql: SELECT 1}]";
    String report =
        report(red, "bucket: {prefix: reports/" + red + "}")
            .replace("FROM " + red + ".orders", "SELECT 1");
    assertThat(teams.save(user, "Dashboard", "sales", mine).body()).contains("is reserved");
    assertThat(teams.save(user, "Report", "mine-0123abcd", report).body())
        .contains("belongs to the team");
    teams.list(entry(blue, blue));
    TestingAccess.ok(teams.save(user, "Dashboard", "sales", mine));
    TestingAccess.ok(teams.save(user, "Report", "mine", report));
    teams.list(entry(red, red), entry(blue, blue));
    TestingAccess.ok(teams.save(user, "Dashboard", "sales", mine));
    assertThat(teams.runReport(red, "mine").toString()).contains("belongs to the team");
    user.delete("/api/v1/reports/" + red + "~mine");
  }

  @Test
  @Tag("long")
  void shouldMoveExistingContentWhenTheWarehousesNamespaceGetsARole() {
    teams.apply(PLATFORM, "Report", "wide", report(blue, BUCKET), READY);
    teams.apply(PLATFORM, "Table", "wide", dynamic(red, blue), READY);
    teams.apply(PLATFORM, "Table", "narrow", dynamic(red, red), READY);
    teams.apply(PLATFORM, "Dashboard", "pruned", dashboard(red), READY);
    teams.delete(PLATFORM, "Dashboard", "pruned");
    String refresh = "ALTER DYNAMIC TABLE " + red + ".wide REFRESH";

    teams.list("{namespace: central, role: %s, kinds: [Model]}".formatted(blue));

    teams.await(PLATFORM, "Table", "narrow", "NotAllowed");
    assertThat(admin.fail(refresh.replace("wide", "narrow")).toString())
        .contains("not allowed to have a table");

    teams.list(entry(PLATFORM, red));

    teams.await(PLATFORM, "Report", "wide", "QueryInvalid");
    teams.await(PLATFORM, "Table", "wide", "TableNotFound");
    teams.apply(PLATFORM, "Dashboard", "pruned", dashboard(red), READY);
    assertThat(get("dashboards/central~pruned").path("owner").asText()).isEqualTo("team/central");
    assertThat(get("catalog/" + red + "/narrow").at("/dynamic/author").asText())
        .isEqualTo("team/central");
    assertThat(teams.runReport(PLATFORM, "wide").toString()).contains("TABLE_NOT_FOUND");
    assertThat(admin.fail(refresh).toString()).contains("TABLE_NOT_FOUND");

    teams.list();

    teams.await(PLATFORM, "Table", "wide", READY);
    TestingAccess.await(
        "the owner", () -> get("reports/central~wide").path("owner").asText().equals("admin"));
    assertThat(teams.runReport(PLATFORM, "wide").toString()).contains("SUCCEEDED");
    admin.succeed(refresh);
    assertThat(get("catalog/" + red + "/narrow").at("/dynamic/author").asText()).isEqualTo("admin");
  }

  @Test
  @Tag("long")
  void shouldPauseAndResumeSchedulesAndRefreshes() {
    teams.apply(red, "Table", "live", dynamic(red, red).replace("1 hour", "10 seconds"), READY);
    teams.apply(red, "Notebook", "etl", notebook(red, "CREATE USER intruder"), "RunFailed");
    teams.apply(blue, "Notebook", "etl", notebook(blue, "SELECT 1"), READY);
    String runs = "notebooks/" + red + "~etl/runs";
    JsonNode before = get(runs);
    assertThat(before.toString()).contains("CREATE USER is restricted to administrators");

    teams.list("{namespace: %s, role: %s, kinds: [Model]}".formatted(red, red), entry(blue, blue));
    admin.succeed("INSERT INTO " + red + ".orders VALUES ('later')");
    // Two runs of the other team prove that the scheduler has checked the first team's trigger.
    for (int i = 0; i < 2; i++) {
      JsonNode last = get("notebooks/" + blue + "~etl/runs");
      admin.succeed("INSERT INTO " + blue + ".orders VALUES ('later')");
      TestingAccess.await("a run", () -> !get("notebooks/" + blue + "~etl/runs").equals(last));
    }
    TestingAccess.await(
        "the refusal",
        () -> get("catalog/" + red + "/live").toString().contains("not allowed to have a table"));
    assertThat(get(runs)).isEqualTo(before);
    assertThat(admin.rows("FROM " + red + ".live")).hasSize(1);

    teams.list(entry(red, red));
    TestingAccess.await("the run", () -> !get(runs).equals(before));
    TestingAccess.await("the refresh", () -> admin.rows("FROM " + red + ".live").size() == 2);
  }

  @Test
  @Tag("long")
  void shouldNameOnlyOwnContentInWarningsAndFollowTheRole() {
    admin.succeed("GRANT SELECT ON NAMESPACE " + red + " TO ROLE " + blue);
    teams.apply(red, "Table", "derived", dynamic(red, red), READY);
    String charts = ", charts: [{name: c, type: Table, sql: SELECT item FROM " + red + ".derived}]";
    teams.apply(red, "Dashboard", "sales", "title: Mine" + charts, READY);
    teams.apply(blue, "Dashboard", "sales", "title: Theirs" + charts, READY);

    admin.succeed("REVOKE SELECT ON NAMESPACE " + red + " FROM ROLE " + blue);
    teams.await(blue, "Dashboard", "sales", "QueryInvalid");
    admin.succeed("GRANT SELECT ON NAMESPACE " + red + " TO ROLE " + blue);
    teams.await(blue, "Dashboard", "sales", READY);

    String renamed = dynamic(red, red).replace("FROM", "SELECT item AS other FROM");
    assertThat(teams.apply(red, "Table", "derived", renamed, READY))
        .contains("Mine", "1 object")
        .doesNotContain("Theirs");
  }

  private static String table(String namespace) {
    return "namespace: "
        + namespace
        + ", deletionPolicy: Delete, columns: [{name: item, type: VARCHAR}]";
  }

  private static String loaded(String namespace, String source) {
    return table(namespace) + ", load: [{format: Csv, source: '" + source + "'}]";
  }

  private static String dynamic(String namespace, String source) {
    return "namespace: %s, deletionPolicy: Delete, dynamic: {query: FROM %s.orders, targetLag: 1 hour}"
        .formatted(namespace, source);
  }

  private static String dashboard(String source) {
    return "title: D, charts: [{name: c, type: Table, sql: FROM " + source + ".orders}]";
  }

  private static String notebook(String trigger, String sql) {
    return "title: Etl, after: [%s.orders], cells: [{name: c, type: Query, sql: %s}]"
        .formatted(trigger, sql);
  }

  private static String report(String source, String recipient) {
    return "title: R, schedule: {cron: '%s'}, format: Csv, content: {sql: FROM %s.orders}, recipients: [{%s}]"
        .formatted(TestingSchedule.CRON, source, recipient);
  }

  private static String chart(TestingApi viewer, String team) {
    return viewer.post("/api/v1/dashboards/" + team + "~sales/charts/c/data", "{}").body();
  }

  private TestingApi guest(String team, String role) {
    String url =
        TestingAccess.ok(
                admin.post(
                    "/api/v1/dashboards/" + team + "~sales/guests",
                    "{\"role\": \"" + role + "\", \"sites\": [\"https://a.example\"]}"))
            .path("url")
            .asText();
    return new TestingApi(base, url.substring(url.lastIndexOf('/') + 1));
  }

  private void writeSecret(String name, String key, String value) throws IOException {
    Files.writeString(
        Files.createDirectories(node.folder().root().resolve("secrets/" + name)).resolve(key),
        value);
  }

  private static HttpResponse<String> put(TestingApi caller, String path, String json) {
    return TestingApi.send(
        caller
            .request(path)
            .header("Content-Type", "application/json")
            .PUT(BodyPublishers.ofString(json)));
  }

  private JsonNode get(String path) {
    return TestingAccess.ok(admin.get("/api/v1/" + path));
  }
}
