package dev.weir.server.app;

import static dev.weir.client.testing.TestingApi.error;
import static dev.weir.client.testing.TestingApi.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.testing.TestingGitServer;
import dev.weir.contracts.testing.TestingSchedule;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Follows changes of managed content from a draft to a real Git repository and to their diff. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(300)
class ProposalsIT {
  private static final String PATH = "content/till.yaml";
  private static final String SECRET = "kind: Secret\ndata: confidential\n---\n";
  private static final String HEADER = "apiVersion: weir.dev/v1alpha1\nmetadata: {name: till}\n";
  private static final String CONTENT =
      """
      %1$skind: Model
      spec:
        warehouseRef: {name: local}
        table: till
        measures: [{name: takings, aggregate: Sum, field: gross}]
        title: Model # reviewed
      ---
      %1$skind: Dashboard
      spec:
        warehouseRef: {name: local}
        title: Dashboard
        charts:
          - name: shops
            type: Table
            structuredQuery: {model: till, dimensions: [{field: shop}], measures: [{measure: takings}]}
          - {name: written, type: Table, sql: "SELECT count(*) FROM MODEL('till')"}
      ---
      %1$skind: Notebook
      spec:
        warehouseRef: {name: local}
        title: Notebook
        folder: Tills
        schedule: {cron: %2$s}
        cells: [{name: one, type: Query, sql: SELECT 1}]
      ---
      %1$skind: Report
      spec:
        warehouseRef: {name: local}
        title: Report
        schedule: {cron: %2$s}
        content: {sql: SELECT 1}
        recipients: [{bucket: {prefix: reports/till}}]
      """
          .formatted(HEADER, TestingSchedule.CRON);
  private static final List<String> KINDS = List.of("Model", "Dashboard", "Notebook", "Report");

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  private final List<String> created = new ArrayList<>();
  private TestingApi admin;
  private TestingApi analyst;
  private Path folder;
  private Path password;

  @AfterEach
  void deleteContent() {
    created.reversed().forEach(admin::delete);
  }

  @Test
  void shouldProposeDraftsAndShowTheirEffect() throws Exception {
    admin = new TestingApi(base, node.adminToken());
    folder = Files.createDirectories(node.folder().root().resolve("proposals/git")).getParent();
    try (TestingGitServer git = new TestingGitServer(folder.resolve("git"))) {
      deploy(git);
      for (String kind : KINDS) {
        proposeTitle(git, kind.equals("Report") ? admin : analyst, kind);
      }
      showChangedNumbers();
      proposeForTeam(git);
      String draft = open(analyst, "notebook");
      rename(analyst, draft, "Retained");
      refuseOtherUsers(draft);
      reportGitFailures(git, draft);
      reportChangedSources(git, draft);
      assertThat(read(analyst, draft).at("/spec/title").asText()).isEqualTo("Retained");
      assertThat(git.git("branch", "--list", "weir/*").lines()).hasSize(KINDS.size() + 1);
    }
  }

  private void deploy(TestingGitServer git) throws Exception {
    git.commit("staging/till.yaml", CONTENT);
    git.commit("content/template.yaml", "{{ weir.dev till");
    git.commit(PATH, SECRET + CONTENT);
    Path secret = Files.createDirectories(node.folder().root().resolve("secrets/till-git"));
    Files.writeString(secret.resolve("username"), TestingGitServer.USERNAME);
    password = Files.writeString(secret.resolve("password"), TestingGitServer.PASSWORD);
    admin.succeed(
        "CREATE TABLE till AS FROM (VALUES ('north', 120, 100), ('south', 9000, 8000)) v(shop, gross, net)");
    analyst = admin.asNewUser("till_analyst", meta);
    put(
        admin,
        "/api/v1/roles/till-north",
        """
        {"members": ["till_analyst"], "grants": [
          {"object": "default.till", "privileges": ["SELECT"], "rowFilter": "shop = 'north'"}]}""");
    KINDS.forEach(kind -> created.add("/api/v1/resources/" + kind + "/till"));
    created.addFirst("/api/v1/resources/Warehouse/local");
    put(
        admin,
        "/api/v1/resources",
        """
        apiVersion: weir.dev/v1alpha1
        kind: Warehouse
        metadata: {name: local}
        spec:
          profile: Development
          teams: [{namespace: tills, role: till-north}]
          repositories:
            - {namespace: tills, url: "%1$s", path: team, secretRef: {name: till-git}}
            - {url: "%1$s", path: ./content/, secretRef: {name: till-git}, roles: [till_analyst]}
        ---
        %2$s"""
            .formatted(git.url(), CONTENT));
    TestingAccess.await(
        "the content",
        () ->
            KINDS.stream()
                .allMatch(
                    kind ->
                        admin.get(path(kind.toLowerCase(Locale.ROOT) + "/till")).statusCode()
                            == 200));
  }

  private void proposeTitle(TestingGitServer git, TestingApi user, String kind) throws IOException {
    String label = kind.toLowerCase(Locale.ROOT);
    String draft = open(user, label);
    assertThat(read(user, draft).path("spec").has("folder")).isFalse();
    if (kind.equals("Report")) {
      assertError(user.post(path(draft) + "/run", "{}"), "BAD_REQUEST", "cannot be sent");
    } else {
      assertThat(read(user, draft).path("spec").has("schedule")).isFalse();
    }
    assertError(push(user, draft), "BAD_REQUEST", "no changes");

    rename(user, draft, "Proposed");
    String patch =
        succeed(user.post("/api/v1/drafts/" + draft + "/patch", "{}")).path("patch").asText();
    String branch = succeed(push(user, draft)).path("branch").asText();

    String expected = SECRET + CONTENT.replace("title: " + kind, "title: Proposed");
    assertThat(git.git("show", branch + ":" + PATH)).isEqualTo(expected);
    assertThat(git.git("log", "--format=%s", "--numstat", "main.." + branch))
        .isEqualTo("Rename it\n\n1\t1\t" + PATH + "\n");
    assertThat(TestingGitServer.apply(folder, PATH, SECRET + CONTENT, patch)).isEqualTo(expected);
    assertThat(patch).doesNotContain("confidential", "apiVersion");
    assertThat(open(user, label)).isEqualTo(draft);
    assertThat(read(user, draft).path("status").has("nextRunTime")).isFalse();
    assertThat(read(user, label + "/till").at("/spec/title").asText()).isEqualTo(kind);
    assertError(push(user, draft), "ALREADY_EXISTS", branch);
  }

  private void proposeForTeam(TestingGitServer git) throws IOException {
    String source =
        CONTENT
            .substring(0, CONTENT.indexOf("    - {name: written"))
            .replace("{name: local}", "{name: local, namespace: default}");
    git.commit("team/till.yaml", source);
    created.add("/api/v1/resources/Model/till?namespace=tills");
    created.add("/api/v1/resources/Dashboard/till?namespace=tills");
    put(
        admin,
        "/api/v1/resources",
        source.replace("{name: till}", "{name: till, namespace: tills}"));
    TestingAccess.await(
        "the team's dashboard", () -> admin.get(path("dashboard/tills~till")).statusCode() == 200);
    String draft = open(analyst, "dashboard", "tills~till");
    rename(analyst, draft, "Proposed");

    assertError(push(analyst, draft), "PERMISSION_DENIED", "may not use the repository");
    String branch = succeed(push(admin, draft)).path("branch").asText();

    assertThat(git.git("show", branch + ":team/till.yaml"))
        .isEqualTo(source.replace("title: Dashboard", "title: Proposed"));
  }

  private void showChangedNumbers() throws Exception {
    String model = CONTENT.substring(0, CONTENT.indexOf("---")).replace("gross", "net");
    Path file =
        Files.writeString(
            folder.resolve("model.yaml"), model + "---\n" + model.replace("till", "planned"));
    ProcessBuilder cli =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "dev.weir.cli.WeirCli",
            "diff",
            "--url",
            base.toString(),
            "--markdown",
            "-f",
            file.toString());
    cli.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    cli.environment().put("WEIR_TOKEN", analyst.token());

    Process process = cli.redirectErrorStream(true).start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .contains(
            "`Model/till` changes",
            "`Model/planned` is new",
            "It fails on the current tables",
            "\n| 120 | 100 |",
            "`Dashboard/till` uses a changed model",
            "| `north` | 120 | 100 |",
            "Chart written: cannot be compared")
        .doesNotContain("south", "-draft-");
    assertThat(process.waitFor()).isZero();
    assertThat(analyst.post("/api/v1/dashboards/till/charts/shops/data", "{}").body())
        .containsPattern("\"north\",\"?120");
  }

  private void refuseOtherUsers(String draft) {
    TestingApi other = admin.asNewUser("till_other", meta);
    assertError(other.get(path(draft)), "RESOURCE_NOT_FOUND", "no notebook");
    assertError(push(other, draft), "RESOURCE_NOT_FOUND", "no notebook");
    assertError(other.post("/api/v1/drafts/report/till", ""), "RESOURCE_NOT_FOUND", "no report");
    String own = open(other, "notebook");
    rename(other, own, "Mine");
    String patch = "/api/v1/drafts/" + own + "/patch";
    assertError(push(other, own), "PERMISSION_DENIED", "may not use the repository");
    assertError(other.post(patch, "{}"), "PERMISSION_DENIED", "may not use the repository");
    ObjectNode request = TestingApi.JSON.createObjectNode();
    request.putObject("file").put("path", PATH).put("text", CONTENT);
    assertThat(other.post(patch, request.toString()).body()).contains("+  title: Mine");
    assertError(other.post(patch, "{\"file\": {}}"), "BAD_REQUEST", "path");
  }

  private void reportGitFailures(TestingGitServer git, String draft) throws IOException {
    Path hook = Files.createDirectories(folder.resolve("git/.git/hooks")).resolve("pre-receive");
    Files.writeString(hook, "#!/bin/sh\necho confidential\nexit 1\n");
    assertThat(hook.toFile().setExecutable(true)).isTrue();
    assertError(push(analyst, draft), "PERMISSION_DENIED", "pre-receive hook declined");
    Files.delete(hook);
    Files.writeString(password, "expired");
    assertError(push(analyst, draft), "UNAVAILABLE", "refused the credentials");
    Files.writeString(password, TestingGitServer.PASSWORD);
    git.git("branch", "-m", "trunk");
    assertError(push(analyst, draft), "UNAVAILABLE", "branch does not exist");
    git.git("branch", "-m", "main");
    git.commit(PATH, CONTENT + "---\n" + CONTENT);
    assertError(push(analyst, draft), "BAD_REQUEST", "more than once");
  }

  private void reportChangedSources(TestingGitServer git, String draft) throws Exception {
    String changed = CONTENT.replace("name: one", "name: confidential");
    git.commit(PATH, changed);
    assertError(push(analyst, draft), "COMMIT_CONFLICT", "not deployed");
    put(admin, "/api/v1/resources", changed);
    TestingAccess.await(
        "the change", () -> read(admin, "notebook/till").toString().contains("confidential"));
    assertError(push(analyst, draft), "COMMIT_CONFLICT", "since this draft was created");
    assertThat(open(analyst, "notebook")).isNotEqualTo(draft);
  }

  /** Returns the user's draft as {@code KIND/SLUG}. */
  private String open(TestingApi user, String kind) {
    return open(user, kind, "till");
  }

  private String open(TestingApi user, String kind, String slug) {
    String draft =
        kind
            + "/"
            + succeed(user.post("/api/v1/drafts/" + kind + "/" + slug, "")).path("slug").asText();
    created.add(path(draft));
    return draft;
  }

  /** Saves a draft without its annotations, as the editors do. */
  private static void rename(TestingApi user, String draft, String title) {
    ObjectNode resource = read(user, draft);
    resource.remove("status");
    resource.withObjectProperty("metadata").retain("name", "namespace");
    resource.withObjectProperty("spec").put("title", title);
    put(user, path(draft), resource.toString());
  }

  private static HttpResponse<String> push(TestingApi user, String draft) {
    return user.post("/api/v1/drafts/" + draft + "/proposals", "{\"message\": \"Rename it\"}");
  }

  private static ObjectNode read(TestingApi user, String object) {
    return (ObjectNode) succeed(user.get(path(object))).path("resource");
  }

  private static String path(String object) {
    return "/api/v1/" + object.replace("/", "s/");
  }

  private static void put(TestingApi user, String path, String body) {
    succeed(
        TestingApi.send(
            user.request(path)
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(body))));
  }

  private static JsonNode succeed(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return json(response);
  }

  private static void assertError(HttpResponse<String> response, String code, String message) {
    assertThat(error(response).toString())
        .contains(code, message)
        .doesNotContain("confidential", TestingGitServer.PASSWORD, "127.0.0.1");
  }
}
