package dev.weir.server.app;

import static dev.weir.server.app.TestingMailbox.attachment;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.sun.net.httpserver.HttpServer;
import dev.weir.client.testing.TestingApi;
import dev.weir.config.ServerSettings;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.testing.TestingSchedule;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import jakarta.mail.Message;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests reports end to end, from YAML to delivery to a real local mail server and web server. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class ReportIT {
  private static final String HEAD =
      TestingSchedule.fill(
          """
      apiVersion: weir.dev/v1alpha1
      kind: Report
      metadata: { name: %s }
      spec:
        warehouseRef: { name: local }
        title: %s
        schedule: { cron: "DISTANT_CRON" }
      """);

  private static TestingMailbox mails;

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject ServerSettings settings;
  @Inject MetaServiceBlockingStub meta;

  /** Starts the mail server at the address that the process was configured with. */
  @BeforeAll
  static void startMailServer() {
    mails = new TestingMailbox();
  }

  @AfterAll
  static void stopMailServer() {
    mails.close();
  }

  private void apply(TestingApi api, String yaml) {
    HttpResponse<String> response =
        TestingApi.send(
            api.request("/api/v1/resources")
                .header("Content-Type", "application/yaml")
                .PUT(BodyPublishers.ofString(yaml)));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
  }

  private TestingApi prepare() throws InterruptedException {
    TestingApi admin = new TestingApi(base, node.adminToken());
    apply(
        admin,
        """
        apiVersion: weir.dev/v1alpha1
        kind: Warehouse
        metadata: { name: local }
        spec: { profile: Development }
        """);
    admin.succeed(
        "CREATE TABLE IF NOT EXISTS sent (id BIGINT, origin VARCHAR, delay DOUBLE, PRIMARY KEY (id))");
    admin.succeed("DELETE FROM sent WHERE true");
    admin.succeed("INSERT INTO sent VALUES (1, 'ORD', 10), (2, 'JFK', 50)");
    return admin;
  }

  /** Adds a user who can see only the flights from JFK. */
  private void addReaderOfOneAirport(TestingApi admin, String user) throws InterruptedException {
    String role = user.replaceAll("\\W.*", "s");
    admin.succeed("CREATE USER \"" + user + "\"");
    apply(
        admin,
        """
        apiVersion: weir.dev/v1alpha1
        kind: WarehouseRole
        metadata: { name: %s }
        spec:
          warehouseRef: { name: local }
          members: ["%s"]
          grants: [{ object: default.sent, privileges: [Select], rowFilter: "origin = 'JFK'" }]
        """
            .formatted(role, user));
    await(
        admin,
        "/api/v1/resources/wrole/" + role,
        one -> one.path("phase").asText().equals("Ready"));
  }

  private static HttpResponse<String> awaitThumbnail(TestingApi api) throws InterruptedException {
    HttpResponse<String> response = api.get("/api/v1/dashboards/delays/thumbnail");
    while (response.statusCode() == 204) {
      Thread.sleep(50);
      response = api.get("/api/v1/dashboards/delays/thumbnail");
    }
    return response;
  }

  private static JsonNode await(TestingApi api, String path, Predicate<JsonNode> condition)
      throws InterruptedException {
    JsonNode response = TestingApi.json(api.get(path));
    while (!condition.test(response)) {
      Thread.sleep(50);
      response = TestingApi.json(api.get(path));
    }
    return response;
  }

  /** Runs a report, waits for its job to finish and returns its last run. */
  private static JsonNode run(TestingApi api, String name) throws InterruptedException {
    await(
        api,
        "/api/v1/resources/report/" + name,
        report -> report.path("phase").asText().equals("Ready"));
    String job =
        TestingApi.json(api.post("/api/v1/reports/" + name + "/run", "{}")).path("id").asText();
    await(
        api, "/api/v1/jobs/" + job, one -> one.path("state").asText().matches("SUCCEEDED|FAILED"));
    return TestingApi.json(api.get("/api/v1/reports/" + name)).at("/runs/0");
  }

  @Test
  void shouldSendEachRecipientTheirOwnRows() throws Exception {
    // Given a user who can see the rows of one airport and is identified by email address
    TestingApi admin = prepare();
    addReaderOfOneAirport(admin, "bob@example.com");
    apply(
        admin,
        HEAD.formatted("rows", "Rows & more")
            + """
                content: { sql: "SELECT origin, delay FROM sent ORDER BY id" }
                format: Csv
                recipients:
                  - mail: { to: [all@example.com, bob@example.com, also@example.com] }
                  - bucket: { prefix: reports/rows }
              """);

    // When
    JsonNode run = run(admin, "rows");

    // Then
    assertThat(run.path("state").asText()).as(run.toString()).isEqualTo("SENT");
    assertThat(run.path("sent").asInt()).isEqualTo(4);
    Message all = mails.mailsTo("all@example.com").getFirst();
    Message bobs = mails.mailsTo("bob@example.com").getFirst();
    assertThat(all.getSubject()).isEqualTo("Rows & more");
    assertThat(all.getHeader("Message-ID")[0]).contains(run.path("job").asText());
    assertThat(new String(attachment(all), StandardCharsets.UTF_8)).contains("ORD,10", "JFK,50");
    assertThat(new String(attachment(bobs), StandardCharsets.UTF_8))
        .contains("JFK,50")
        .doesNotContain("ORD");
    assertThat(attachment(mails.mailsTo("also@example.com").getFirst())).isEqualTo(attachment(all));
    try (Stream<Path> files = Files.list(node.folder().objects().resolve("reports/rows"))) {
      assertThat(files.toList())
          .singleElement()
          .satisfies(f -> assertThat(f).hasBinaryContent(attachment(all)));
    }
    assertThat(admin.get("/api/v1/resources/report").body()).contains("2 recipients; last run ");
  }

  @Test
  void shouldSendARecipientOnlyRowsThatTheAuthorMayReadToo() throws Exception {
    TestingAccess access =
        new TestingAccess("author", prepare(), meta, node.metadata().coordination().jobs());
    access.sql(
        "CREATE USER \"boss@example.com\"",
        "INSERT INTO # VALUES (2, 'both', 20), (3, 'author', 30)");
    String role =
        """
        {"members": ["%s"], "grants": [{"object": "default.#", "privileges": ["Select"],
          "rowFilter": "%s", "columnMasks": {"%s": "-1"}}]}""";
    TestingAccess.ok(
        access.tryPut(access.admin, "/api/v1/roles/#", role.formatted("#", "id >= 2", "pay")));
    TestingAccess.ok(
        access.tryPut(
            access.admin,
            "/api/v1/roles/boss",
            role.formatted("boss@example.com", "id <= 2", "id")));
    String spec =
        TestingAccess.report(
            "\"sql\": \"SELECT * FROM #\"", "\"mail\": {\"to\": [\"boss@example.com\"]}");

    JsonNode job = access.runReport(access.put(access.user, "Report", "#", spec));

    assertThat(job.path("state").asText()).as(job.toString()).isEqualTo("SUCCEEDED");
    Message mail = mails.mailsTo("boss@example.com").getFirst();
    assertThat(new String(attachment(mail), StandardCharsets.UTF_8).lines().skip(1))
        .containsExactly("-1,both,-1");
    assertThat(TestingMailbox.text(mail)).contains("only rows that author can also read");
  }

  @Test
  void shouldSendNoRowsToRoleMemberWithoutUser() throws Exception {
    TestingApi admin = prepare();
    apply(
        admin,
        """
        apiVersion: weir.dev/v1alpha1
        kind: WarehouseRole
        metadata: { name: newcomers }
        spec:
          warehouseRef: { name: local }
          members: ["new@example.com"]
          grants: [{ object: default.sent, privileges: [Select], rowFilter: "origin = 'JFK'" }]
        """);
    await(
        admin,
        "/api/v1/resources/wrole/newcomers",
        role -> role.path("phase").asText().equals("Ready"));
    apply(
        admin,
        HEAD.formatted("newcomers", "For a newcomer")
            + """
                content: { sql: "SELECT origin FROM sent" }
                format: Csv
                recipients: [{ mail: { to: [new@example.com] } }]
              """);

    JsonNode run = run(admin, "newcomers");

    assertThat(run.path("state").asText()).as(run.toString()).isEqualTo("FAILED");
    assertThat(run.path("message").asText()).contains("new@example.com");
    assertThat(mails.mailsTo("new@example.com")).isEmpty();
  }

  @Test
  void shouldSendADashboardAsPdf() throws Exception {
    // Given
    TestingApi admin = prepare();
    apply(
        admin,
        """
        apiVersion: weir.dev/v1alpha1
        kind: Dashboard
        metadata: { name: delays }
        spec:
          warehouseRef: { name: local }
          title: Delays
          filters: [{ name: origin, type: Values, targets: [{ table: sent, column: origin }] }]
          charts:
            - name: bars
              type: Bar
              sql: "SELECT origin, delay FROM sent ORDER BY id"
              encoding: { x: origin, "y": [delay] }
        """);
    apply(
        admin,
        HEAD.formatted("delays", "Delays")
            + """
                content: { dashboardRef: { name: delays }, filters: { origin: JFK } }
                recipients: [{ mail: { to: [pdf@example.com] } }]
              """);

    // When
    JsonNode run = run(admin, "delays");

    // Then
    assertThat(run.path("state").asText()).as(run.toString()).isEqualTo("SENT");
    Message mail = mails.mailsTo("pdf@example.com").getFirst();
    assertThat(new String(attachment(mail), 0, 5, StandardCharsets.US_ASCII)).isEqualTo("%PDF-");
    assertThat(GreenMailUtil.getBody(mail))
        .contains("Origin: JFK", "/d/delays?asof=", "&f.origin", "The link shows this data until ");
    assertThat(admin.rows("SHOW TAGS FROM sent").toString()).contains("weir-report-");
    apply(
        admin,
        HEAD.formatted("bars", "Bars")
            + """
                format: Csv
                content: { dashboardRef: { name: delays }, chart: bars }
                recipients: [{ mail: { to: [bars@example.com] } }]
              """);
    assertThat(run(admin, "bars").path("state").asText()).isEqualTo("SENT");
    assertThat(GreenMailUtil.getBody(mails.mailsTo("bars@example.com").getFirst()))
        .contains("The link shows this data until ");
    assertThat(admin.get("/api/v1/reports/delays/file").headers().firstValue("Content-Type"))
        .contains("application/pdf");

    // And the dashboard list shows a thumbnail to users who can see all rows
    assertThat(awaitThumbnail(admin).headers().firstValue("Content-Type")).contains("image/png");
    addReaderOfOneAirport(admin, "carl");
    TestingApi carl = new TestingApi(base, TestingApi.newToken("carl", meta).getToken());
    assertThat(carl.get("/api/v1/dashboards/delays/thumbnail").statusCode()).isEqualTo(204);

    // And the report fails once the dashboard is deleted
    assertThat(admin.delete("/api/v1/resources/dashboard/delays").statusCode()).isEqualTo(200);
    JsonNode without = run(admin, "delays");
    assertThat(without.path("state").asText()).isEqualTo("FAILED");
    assertThat(without.path("message").asText())
        .contains("'delays' of this report is in the trash");
  }

  @Test
  void shouldIncludeTextTablesAndChartsOfNotebook() throws Exception {
    // Given a notebook that also changes data
    TestingApi admin = prepare();
    apply(
        admin,
        """
        apiVersion: weir.dev/v1alpha1
        kind: Notebook
        metadata: { name: why }
        spec:
          warehouseRef: { name: local }
          title: Why
          parameters: [{ name: least, type: Number, default: "0" }]
          cells:
            - { name: intro, type: Text, text: "Delays **travel**." }
            - { name: change, type: Query, sql: "DELETE FROM sent WHERE true" }
            - { name: late, type: Query, sql: "SELECT origin, delay FROM sent WHERE delay > $least" }
            - { name: count, type: Query, sql: "SELECT count(*) AS airports FROM late" }
            - name: bars
              type: Chart
              chart: { query: late, title: By airport, type: Bar, encoding: { x: origin, "y": [delay] } }
        """);
    apply(
        admin,
        HEAD.formatted("why", "Why so late")
            + """
                content: { notebookRef: { name: why }, filters: { least: "20" } }
                format: Html
                recipients: [{ mail: { to: [why@example.com] } }]
              """);

    // When
    JsonNode run = run(admin, "why");

    // Then
    assertThat(run.path("state").asText()).as(run.toString()).isEqualTo("SENT");
    Message mail = mails.mailsTo("why@example.com").getFirst();
    assertThat(GreenMailUtil.getBody(mail)).contains("least: 20", "/n/why");
    assertThat(new String(attachment(mail), StandardCharsets.UTF_8))
        .contains("Delays travel.", "By airport", ">JFK</text>", ">Airports</text>", ">1</text>")
        .doesNotContain(">ORD</text>", "could not be rendered");
    assertThat(admin.get("/api/v1/catalog/default/sent/sample").body()).contains("ORD");
  }

  @Test
  void shouldCallWebhookWhenValueExceedsThreshold() throws Exception {
    // Given
    TestingApi admin = prepare();
    BlockingQueue<String> posted = new LinkedBlockingQueue<>();
    HttpServer service =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    service.createContext(
        "/",
        exchange -> {
          posted.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    service.start();
    try {
      Path secret = Files.createDirectories(settings.data().resolve("secrets/chat")).resolve("url");
      Files.writeString(secret, "http://127.0.0.1:" + service.getAddress().getPort() + "/secret\n");
      apply(
          admin,
          """
          apiVersion: weir.dev/v1alpha1
          kind: Report
          metadata: { name: too-late }
          spec:
            warehouseRef: { name: local }
            title: Too late
            after: [sent]
            condition: { sql: "SELECT avg(delay) FROM sent", operator: Above, threshold: 60 }
            content: { sql: SELECT * FROM sent }
            recipients: [{ webhook: { type: Slack, urlSecretRef: { name: chat, key: url } } }]
          """);
      JsonNode quiet =
          await(admin, "/api/v1/reports/too-late", one -> one.at("/runs/0").isObject());
      assertThat(quiet.at("/runs/0/state").asText()).isEqualTo("QUIET");
      assertThat(posted).isEmpty();

      // When
      admin.succeed("INSERT INTO sent VALUES (3, 'ORD', 300)");

      // Then
      assertThat(posted.take())
          .contains("*Too late*", "120, above 60", "|Open>", "```id  origin  delay\\n");

      // And the alert does not repeat while the value stays above the threshold
      admin.succeed("INSERT INTO sent VALUES (4, 'ORD', 300)");
      JsonNode still =
          await(admin, "/api/v1/reports/too-late", one -> one.path("runs").size() == 3);
      assertThat(still.at("/runs/0/state").asText()).isEqualTo("QUIET");
      assertThat(still.at("/runs/0/alerting").asBoolean()).isTrue();
      assertThat(still.toString()).doesNotContain("/secret");
    } finally {
      service.stop(0);
    }
  }

  @Test
  void shouldRetryOnlyTheRecipientThatIsThrottled() throws Exception {
    // Given a webhook receiver that throttles the first request
    TestingApi admin = prepare();
    List<String> keys = new CopyOnWriteArrayList<>();
    HttpServer service = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    service.createContext(
        "/",
        exchange -> {
          keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
          exchange.getResponseHeaders().add("Retry-After", "1");
          exchange.sendResponseHeaders(keys.size() == 1 ? 429 : 204, -1);
          exchange.close();
        });
    service.start();
    try {
      apply(
          admin,
          HEAD.formatted("throttled", "Throttled")
              + """
                  content: { sql: SELECT * FROM sent }
                  recipients:
                    - webhook: { url: "http://127.0.0.1:%d/" }
                    - mail: { to: [once@example.com] }
                  failuresTo: calm@example.com
                """
                  .formatted(service.getAddress().getPort()));

      // When
      JsonNode run = run(admin, "throttled");

      // Then
      assertThat(run.path("state").asText()).as(run.toString()).isEqualTo("SENT");
      assertThat(keys).hasSize(2).containsOnly(keys.getFirst());
      assertThat(mails.mailsTo("once@example.com")).hasSize(1);
      assertThat(mails.mailsTo("calm@example.com")).isEmpty();
      String job = keys.getFirst().substring(0, keys.getFirst().indexOf('.'));
      assertThat(TestingApi.json(admin.get("/api/v1/jobs/" + job)).path("attempt").asInt())
          .isEqualTo(1);
    } finally {
      service.stop(0);
    }
  }

  @Test
  void shouldReportFailureAndNotifyFailureRecipients() throws Exception {
    // Given a secret that does not exist
    TestingApi admin = prepare();
    apply(
        admin,
        HEAD.formatted("broken", "Broken")
            + """
                content: { sql: SELECT * FROM sent }
                recipients:
                  - webhook: { urlSecretRef: { name: nobodys, key: url } }
                  - mail: { to: [still@example.com] }
                failuresTo: owner@example.com
              """);

    // When
    JsonNode run = run(admin, "broken");

    // Then
    assertThat(run.path("state").asText()).isEqualTo("FAILED");
    assertThat(run.path("message").asText())
        .contains("1 of 2 recipients did not receive the report", "\"nobodys\"");
    assertThat(mails.mailsTo("still@example.com")).hasSize(1);
    assertThat(mails.mailsTo("owner@example.com").getFirst().getSubject())
        .isEqualTo("Failed: Broken");

    // And an invalid report is rejected with the name of the field
    JsonNode refused =
        TestingApi.error(
            TestingApi.send(
                admin
                    .request("/api/v1/reports/wrong")
                    .header("Content-Type", "application/json")
                    .PUT(
                        BodyPublishers.ofString(
                            """
                            {"apiVersion": "weir.dev/v1alpha1", "kind": "Report",
                             "metadata": {"name": "wrong"},
                             "spec": {"warehouseRef": {"name": "local"}, "title": "W",
                              "after": ["sent"], "content": {"dashboardRef": {"name": "gone"}},
                              "recipients": [{"mail": {"to": ["no address"]}},
                                             {"bucket": {"prefix": "tables/x"}}]}}"""))));
    assertThat(refused.path("message").asText() + refused.path("hint").asText())
        .contains("not a valid email address", "reports/", "gone");
  }
}
