package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * The users of {@code upgraded-content.yaml} and their permissions, which must be the same before,
 * during and after an upgrade, and after a restore. Not thread-safe.
 */
final class UpgradePolicies {
  private static final String PAYROLL = "7654321";
  private static final String ALL_ROWS = "[[3," + PAYROLL + "]]";
  private static final String OSLO_ROWS = "[[2,0]]";
  private static final String TOTALS = "SELECT count(*), sum(salary) FROM ";
  private static final String DRAFT_PATH = "/api/v1/dashboards/draft";
  private static final String DRAFT =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "draft"},
       "spec": {"warehouseRef": {"name": "weir"}, "title": "Draft", "visibility": "Private",
         "charts": [{"name": "all", "type": "Table", "sql": "SELECT * FROM staff"}]}}""";

  private final URI web;
  private final String namespace;
  private final Tokens tokens;
  private final Queue<Eventually.Assertion> pending = new ArrayDeque<>();
  private int rounds;

  /**
   * @param member belongs to the role with the row filter and the mask
   * @param former had a privilege on the table, which was revoked
   * @param guest a guest with the member's role
   * @param revoked a revoked token of an administrator
   */
  private record Tokens(String admin, String member, String former, String guest, String revoked) {}

  private UpgradePolicies(URI web, String namespace, Tokens tokens) {
    this.web = web;
    this.namespace = namespace;
    this.tokens = tokens;
  }

  /** Creates the rows, users and tokens, once the resources are ready. */
  static UpgradePolicies create(URI web, String namespace, String adminToken) throws Exception {
    try (AcceptanceRestClient admin = AcceptanceRestClient.at(web, adminToken)) {
      for (String statement :
          List.of(
              "INSERT INTO staff VALUES (1, 'Oslo', 321), (2, 'Oslo', 654000), (3, 'Rome', 7000000)",
              "CREATE VIEW staff_view AS SELECT * FROM staff",
              "CREATE USER ingrid",
              "CREATE USER former",
              "CREATE ROLE auditors",
              "GRANT ROLE auditors TO USER former",
              "GRANT SELECT ON staff TO ROLE auditors",
              "GRANT SELECT ON staff_view TO ROLE auditors",
              "REVOKE SELECT ON staff FROM ROLE auditors",
              "CREATE USER retired ADMIN")) {
        admin.sql(statement);
      }
      String link =
          admin
              .call(
                  "POST",
                  "/api/v1/dashboards/" + namespace + "~staff/guests",
                  "{\"role\": \"oslo\", \"sites\": [\"https://shop.example\"]}")
              .path("url")
              .asText();
      Tokens tokens =
          new Tokens(
              adminToken,
              createToken(admin, "ingrid"),
              createToken(admin, "former"),
              link.substring(link.lastIndexOf('/') + 1),
              createToken(admin, "retired"));
      admin.call("DELETE", "/api/v1/users/retired/tokens", null);
      UpgradePolicies policies = new UpgradePolicies(web, namespace, tokens);
      policies.call(tokens.member(), "PUT", DRAFT_PATH, DRAFT);
      return policies;
    }
  }

  private static String createToken(AcceptanceRestClient admin, String user) throws Exception {
    return admin
        .call("POST", "/api/v1/tokens", "{\"user\": \"" + user + "\"}")
        .path("token")
        .asText();
  }

  /** Returns the same users in a warehouse that was restored from a backup. */
  UpgradePolicies restoredAt(URI restoredWeb, String restoredNamespace) {
    return new UpgradePolicies(restoredWeb, restoredNamespace, tokens);
  }

  /** Asserts that each user has exactly the permissions that the earlier release granted. */
  void assertUnchanged() throws Exception {
    for (Eventually.Assertion check : checks(rounds++)) {
      check.check();
    }
  }

  /** Makes the next of the requests of {@link #assertUnchanged}. */
  void assertNextUnchanged() throws Exception {
    if (pending.isEmpty()) {
      pending.addAll(checks(rounds++));
    }
    pending.remove().check();
  }

  /** The administrator goes first, so that the caches hold the unrestricted results. */
  private List<Eventually.Assertion> checks(int round) {
    String uncached = TOTALS + "staff WHERE id > -" + round;
    return List.of(
        () -> assertThat(UpgradeLoad.sql(web, tokens.admin(), uncached)).hasToString(ALL_ROWS),
        () -> assertThat(UpgradeLoad.sql(web, tokens.member(), uncached)).hasToString(OSLO_ROWS),
        () ->
            assertThat(UpgradeLoad.sql(web, tokens.member(), TOTALS + "staff_view"))
                .hasToString(OSLO_ROWS),
        () -> assertThat(chart(tokens.admin())).hasToString(ALL_ROWS),
        () -> assertThat(chart(tokens.member())).hasToString(OSLO_ROWS),
        () -> assertThat(chart(tokens.guest())).hasToString(OSLO_ROWS),
        () ->
            assertRefused(
                tokens.member(), "INSERT INTO staff VALUES (4, 'Rome', 1)", "PERMISSION_DENIED"),
        () -> assertRefused(tokens.member(), "DELETE FROM staff", "PERMISSION_DENIED"),
        () -> assertRefused(tokens.member(), "GRANT ROLE oslo TO USER former", "PERMISSION_DENIED"),
        () -> assertRefused(tokens.former(), uncached, "TABLE_NOT_FOUND"),
        () -> assertRefused(tokens.former(), TOTALS + "staff_view", "TABLE_NOT_FOUND"),
        () -> assertThat(status(tokens.member(), DRAFT_PATH)).as("the owner").isEqualTo(200),
        () ->
            assertThat(status(tokens.former(), DRAFT_PATH))
                .as("a private dashboard")
                .isEqualTo(404),
        () ->
            assertThat(status(tokens.former(), path("dashboards", "staff")))
                .as("a managed dashboard")
                .isEqualTo(404),
        () -> assertThat(status(tokens.revoked(), DRAFT_PATH)).as("a revoked token").isEqualTo(401),
        () ->
            assertThat(lastRun(tokens.member()).findValues("rows").toString())
                .doesNotContain(PAYROLL));
  }

  /**
   * Runs the report, and waits for a scheduled run of the notebook that starts after an instant.
   */
  void assertJobsRun(Instant after) throws Exception {
    String job =
        "/api/v1/jobs/"
            + call(tokens.admin(), "POST", path("reports", "payroll") + "/run", "{}")
                .path("id")
                .asText();
    Eventually.holds(
        Duration.ofSeconds(1),
        () -> {
          JsonNode report = call(tokens.admin(), "GET", job, null);
          assertThat(report.path("state").asText()).as("%s", report).isEqualTo("SUCCEEDED");
          JsonNode run = lastRun(tokens.admin());
          assertThat(run.path("startedEpochMillis").asLong())
              .as("%s", run)
              .isGreaterThan(after.toEpochMilli());
          assertThat(run.findValue("rows")).as("%s", run).hasToString("[[" + PAYROLL + "]]");
        });
  }

  private JsonNode lastRun(String token) throws Exception {
    return call(token, "GET", path("notebooks", "payroll") + "/run", null);
  }

  private JsonNode chart(String token) throws Exception {
    return call(token, "POST", path("dashboards", "staff") + "/charts/payroll/data", "{}")
        .path("rows");
  }

  private void assertRefused(String token, String statement, String code) {
    assertThatThrownBy(() -> UpgradeLoad.sql(web, token, statement), statement)
        .hasMessageContaining(code);
  }

  private String path(String kind, String name) {
    return "/api/v1/" + kind + "/" + namespace + "~" + name;
  }

  private int status(String token, String path) throws Exception {
    try (AcceptanceRestClient user = AcceptanceRestClient.at(web, token)) {
      return user.send("GET", path, null).statusCode();
    }
  }

  private JsonNode call(String token, String method, String path, String body) throws Exception {
    try (AcceptanceRestClient user = AcceptanceRestClient.at(web, token)) {
      return user.call(method, path, body);
    }
  }
}
