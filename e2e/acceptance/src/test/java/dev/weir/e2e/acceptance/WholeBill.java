package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Locale;

/** The acceptance step for the bill and budgets. */
final class WholeBill {
  private static final String QUERY = "SELECT max(random()) FROM range(1000)";
  private static final String ROLE =
      """
      apiVersion: weir.dev/v1alpha1
      kind: WarehouseRole
      metadata: {name: thrifty, namespace: default}
      spec:
        warehouseRef: {name: %s}
        members: [thrifty]
        %s
      """;

  private WholeBill() {}

  static void verify(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    admin.sql("CREATE USER thrifty");
    applyRole(suite, "budget: {podHours: 0.000000001, refuse: true}");
    String token =
        admin.call("POST", "/api/v1/tokens", "{\"user\": \"thrifty\"}").path("token").asText();
    try (AcceptanceRestClient member = AcceptanceRestClient.at(suite.target.web(), token)) {
      Eventually.holds(
          () ->
              assertThatThrownBy(() -> member.sql(QUERY)).hasMessageContaining("BUDGET_EXCEEDED"));
      assertThat(member.sql("SHOW BUDGETS").toString()).contains("thrifty", "EXHAUSTED");
      assertThat(member.call("GET", "/api/v1/bill?by=user", null).findValuesAsText("key"))
          .containsExactly("thrifty");
    }
    applyRole(suite, "budget: {podHours: 0}");
    assertThat(suite.target.get("WarehouseRole", "thrifty").path("status").toString())
        .contains("BudgetAlert");
    applyRole(suite, "");
    assertThat(admin.send("GET", "/api/v1/budgets/thrifty", null).statusCode()).isEqualTo(404);
    Eventually.holds(() -> compareWithPodTime(suite));
  }

  private static void compareWithPodTime(AcceptanceSuite suite) throws Exception {
    JsonNode status = suite.target.get("ComputeCluster", "default").path("status");
    // Only a cluster of pods has a selector. The standalone status lags the reading that it copies.
    JsonNode counted =
        status.has("selector")
            ? status.path("usage")
            : suite.admin.call("GET", "/api/v1/bill/clusters/default", null);
    double pods = counted.path("podSeconds").asDouble();
    double shares =
        suite
            .admin
            .call("GET", "/api/v1/bill?by=team&cluster=default", null)
            .path("groups")
            .valueStream()
            .mapToDouble(group -> group.at("/share/podSeconds").asDouble())
            .sum();
    assertThat(pods).isPositive();
    assertThat(shares / pods).isBetween(0.98, 1.02);
    if (suite.target instanceof PodTarget target) {
      Instant until = Instant.parse(counted.path("time").asText());
      double lived = target.lifetimes().sumSeconds(status.path("selector").asText(), until);
      assertThat(shares / lived).as("%s s billed, %s s run", shares, lived).isBetween(0.98, 1.02);
      System.out.printf(Locale.ROOT, "usage / pod lifetimes = %.4f%n", shares / lived);
    }
    System.out.printf(
        Locale.ROOT,
        "usage / pod-seconds = %.1f / %.1f = %.4f (%d s estimated)%n",
        shares,
        pods,
        shares / pods,
        counted.path("estimatedPodSeconds").asLong());
  }

  private static void applyRole(AcceptanceSuite suite, String budget) throws Exception {
    suite.target.apply(
        Files.writeString(
            suite.folder.resolve("thrifty.yaml"),
            ROLE.formatted(AcceptanceTarget.WAREHOUSE, budget)));
  }
}
