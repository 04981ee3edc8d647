package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import jakarta.mail.Message;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests reports whose recipients are Weir users, and alerts on a chart's value. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class SubscriptionIT {
  private static final String DASHBOARD =
      """
      "grants": [{"role": "#", "privileges": ["Select"]}, {"role": "#-guests", "privileges": ["Select"]}],
      "filters": [{"name": "person", "type": "Values", "targets": [{"table": "#", "column": "person"}]}],
      "charts": [{"name": "pay", "type": "Table", "sql": "SELECT id, pay FROM # ORDER BY id"},
                 {"name": "people", "type": "Table", "sql": "SELECT person FROM #"}]""";
  private static final String CHART = "\"dashboardRef\": {\"name\": \"#\"}, \"chart\": \"pay\"";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;

  private TestingMailbox mails;
  private TestingAccess access;

  @BeforeEach
  void startMailServer() {
    mails = new TestingMailbox();
  }

  @AfterEach
  void stopMailServer() {
    mails.close();
  }

  /** Creates a dashboard of two rows, of which the role's members may see the second. */
  private void prepare(String name) {
    access =
        new TestingAccess(
            name,
            new TestingApi(base, node.adminToken()),
            meta,
            node.metadata().coordination().jobs());
    access.sql("INSERT INTO # VALUES (2, 'Ada', 20)", "CREATE ROLE \"#-guests\"");
    ok(
        access.tryPut(
            access.admin,
            "/api/v1/roles/#",
            """
            {"members": ["#"],
             "grants": [{"object": "default.#", "privileges": ["Select"], "rowFilter": "id = 2"}]}"""));
    access.put(access.admin, "Dashboard", "#", DASHBOARD);
  }

  /** Creates a user with an address at example.com, and returns a client for them. */
  private TestingApi addUser(String name, String roles) {
    String user = "{\"name\": \"%s\", \"email\": \"%s@example.com\", \"roles\": [%s]}";
    ok(access.admin.post("/api/v1/users", access.named(user.formatted(name, name, roles))));
    return new TestingApi(base, TestingApi.newToken(name, meta).getToken());
  }

  private String putReport(String mail) {
    return access.put(
        access.admin, "Report", "#", TestingAccess.report(CHART, "\"mail\": {" + mail + "}"));
  }

  private JsonNode send(String report) {
    access.runReport(report);
    return ok(access.admin.get(report)).at("/runs/0");
  }

  private List<String> rowsSentTo(String address) throws Exception {
    byte[] file = TestingMailbox.attachment(mails.mailsTo(address).getLast());
    return new String(file, StandardCharsets.UTF_8).lines().skip(1).toList();
  }

  @Test
  void shouldSendUsersOnlyWhatTheyCanSeeAndNameThoseSkipped() throws Exception {
    // Given
    prepare("wages");
    addUser("filtered", "\"#\"");
    addUser("addressed", "\"#\"");
    addUser("unshared", "");
    addUser("ungranted", "\"#-guests\"");
    addUser("leaver", "\"#\"");
    String report =
        putReport(
            """
            "users": ["filtered", "unshared", "ungranted", "leaver", "#"],
            "to": ["Addressed@example.com", "external@example.com"]""");
    access.sql("DROP USER leaver");
    TestingApi successor = addUser("leaver", "\"#\"");

    // When
    JsonNode run = send(report);

    // Then
    assertThat(run.path("state").asText()).as(run.toString()).isEqualTo("SENT");
    assertThat(run.path("sent").asInt()).isEqualTo(3);
    assertThat(rowsSentTo("external@example.com")).containsExactly("1,4711", "2,20");
    assertThat(rowsSentTo("filtered@example.com")).containsExactly("2,20");
    assertThat(rowsSentTo("Addressed@example.com")).containsExactly("2,20");
    assertThat(run.path("message").asText())
        .contains(
            "Skipped unshared: the dashboard or notebook is not shared",
            "Skipped ungranted: no privilege",
            "Skipped leaver: no longer a user",
            "Skipped wages: no email address")
        .doesNotContain("@");
    assertThat(ok(successor.get("/api/v1/subscriptions"))).isEmpty();

    // And the removed user does not block edits, whereas an unknown user is rejected
    assertThat(send(putReport("\"users\": [\"leaver\"]")).path("state").asText())
        .isEqualTo("FAILED");
    String unknown = TestingAccess.report(CHART, "\"mail\": {\"users\": [\"nobody\"]}");
    assertThat(access.tryPut(access.admin, report, access.resource("Report", "#", unknown)).body())
        .contains("there is no user");
  }

  @Test
  void shouldSendTheDashboardOfADroppedAuthorOnlyToUsers() throws Exception {
    // Given
    prepare("bequest");
    addUser("heir", "\"#\"");
    addUser("coheir", "\"#\"");
    access.put(addUser("testator", "\"#\""), "Dashboard", "#-own", DASHBOARD);
    String spec =
        TestingAccess.report(
            CHART.replace("#", "#-own"),
            "\"mail\": {\"users\": [\"heir\"], \"to\": [\"coheir@example.com\"]}");
    String report = access.put(access.admin, "Report", "#", spec);

    // When
    access.sql("DROP USER testator");

    // Then
    JsonNode run = send(report);
    assertThat(run.path("state").asText()).as(run.toString()).isEqualTo("SENT");
    assertThat(rowsSentTo("heir@example.com")).containsExactly("2,20");
    assertThat(rowsSentTo("coheir@example.com")).containsExactly("2,20");
    for (String disclosing :
        List.of(
            spec.replace("coheir@", "outsider@"),
            spec + ", \"failuresTo\": \"outsider@example.com\"",
            spec
                + """
                , "condition": {"chart": "pay", "column": "pay", "operator": "Above", "threshold": 99}""")) {
      assertThat(send(access.put(access.admin, "Report", "#", disclosing)).toString())
          .contains("FAILED", "testator, who is no longer a user");
    }
  }

  @Test
  void shouldLetASubscriberOptOutWithoutSeeingTheReport() throws Exception {
    // Given
    prepare("bonuses");
    TestingApi reader = addUser("tired", "\"#\"");
    String report = putReport("\"users\": [\"tired\"], \"to\": [\"board@example.com\"]");
    String path = "/api/v1/subscriptions/#";
    assertThat(reader.get(report).statusCode()).isEqualTo(404);
    assertThat(reader.get("/api/v1/subscriptions").body())
        .contains("SUBSCRIBED", "/d/bonuses")
        .doesNotContain("board");
    String check = "{\"report\": \"bonuses\", \"users\": [\"tired\"]}";
    assertThat(reader.post("/api/v1/reporting/subscribers/check", check).statusCode())
        .isEqualTo(404);
    assertThat(access.tryPut(access.user, path, "{\"subscribed\": false}").statusCode())
        .isEqualTo(404);

    // When the user opts out, and the owner removes and adds them, and restores the report
    ok(access.tryPut(reader, path, "{\"subscribed\": false}"));
    putReport("\"to\": [\"board@example.com\"]");
    putReport("\"users\": [\"tired\"]");
    JsonNode trashed =
        ok(access.admin.post("/api/v1/trash", "{\"kind\": \"report\", \"slug\": \"bonuses\"}"));
    ok(access.admin.post("/api/v1/trash/" + trashed.path("id").asText() + "/restore", "{}"));

    // Then
    assertThat(send(report).path("state").asText()).isEqualTo("QUIET");
    assertThat(mails.mailsTo("tired@example.com")).isEmpty();
    assertThat(access.admin.post("/api/v1/reporting/subscribers/check", check).body())
        .contains("UNSUBSCRIBED");
    ok(access.tryPut(reader, path, "{\"subscribed\": true}"));
    assertThat(send(report).path("state").asText()).isEqualTo("SENT");
    assertThat(TestingMailbox.text(mails.mailsTo("tired@example.com").getFirst()))
        .contains("To unsubscribe");
  }

  @Test
  void shouldAlertOnAChartValueAndHideItFromAUserWithOtherRows() throws Exception {
    // Given
    prepare("raises");
    addUser("watcher", "\"#\"");
    String mail = "\"mail\": {\"users\": [\"watcher\"], \"to\": [\"chief@example.com\"]}";
    String condition =
        ", \"condition\": {\"chart\": \"pay\", \"column\": \"pay\", \"operator\": \"Above\","
            + " \"threshold\": 100}";
    String spec = TestingAccess.report(CHART, mail) + condition;

    // When
    String report = access.put(access.admin, "Report", "#", spec);

    // Then
    assertThat(send(report).path("alerting").asBoolean()).isTrue();
    assertThat(TestingMailbox.text(mails.mailsTo("chief@example.com").getFirst()))
        .contains("4711, above 100");
    Message hidden = mails.mailsTo("watcher@example.com").getFirst();
    assertThat(TestingMailbox.text(hidden)).contains("is met").doesNotContain("4711");
    String values = "{\"dashboard\": \"raises\", \"chart\": \"pay\"}";
    assertThat(
            ok(access.user.post("/api/v1/reporting/chart-values", values)).at("/1/highest").asInt())
        .isEqualTo(20);
    assertThat(access.user.post("/api/v1/reporting/chart-values", "{\"timeZone\": \"UTC\"}").body())
        .contains("has been removed", "calendar of its dashboard");

    // And the report's filters apply to the condition, whose column must exist
    String filtered = TestingAccess.report(CHART + ", \"filters\": {\"person\": \"Ada\"}", mail);
    access.put(access.admin, "Report", "#", filtered + condition);
    assertThat(send(report).path("alerting").asText()).isEqualTo("false");
    String wrong = spec.replace("\"column\": \"pay\"", "\"column\": \"person\"");
    assertThat(access.tryPut(access.admin, report, access.resource("Report", "#", wrong)).body())
        .contains("spec.condition.column", "id, pay");
  }

  @Test
  void shouldNotCompareTheTotalOfAChartInTheAlertOfAFile() {
    // Given rows of 4711 and 20, whose total alone exceeds the threshold
    prepare("totals");
    access.put(
        access.admin,
        "Dashboard",
        "#",
        """
        "visibility": "Everyone",
        "charts": [{"name": "pay", "type": "Table", "structuredQuery": {
          "table": "#", "dimensions": [{"field": "person"}], "totals": {},
          "measures": [{"aggregate": "Sum", "field": "pay", "name": "pay"}]}}]""");
    String spec =
        TestingAccess.report(CHART, "\"mail\": {\"to\": [\"chief@example.com\"]}")
            + """
            , "condition": {"chart": "pay", "column": "pay", "operator": "Above", "threshold": 4720}""";

    // When
    JsonNode run = send(access.put(access.admin, "Report", "#", spec));

    // Then
    assertThat(run.path("alerting").asText()).isEqualTo("false");
  }
}
