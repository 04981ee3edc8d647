package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.weir.operator.runtime.Eventually;
import java.util.HashSet;
import java.util.Set;

/** The acceptance step for automatic rollups. */
final class Rollups {
  private static final String TOTALS =
      "SELECT count(*)::INTEGER, sum(amount)::INTEGER FROM rollup_sales WHERE shop = 0";

  private Rollups() {}

  /** Repeats an aggregate until a rollup serves it. */
  static void serve(AcceptanceRestClient admin) throws Exception {
    admin.sql(
        "CREATE TABLE rollup_sales AS SELECT range AS id, range % 6 AS shop, range % 6 + 1 AS amount FROM range(600000)");
    awaitRollup(admin, "[[100000,100000]]");

    admin.sql("DROP TABLE rollup_sales");
  }

  /** Every result must be correct, including those before the rollup is ready. */
  private static void awaitRollup(AcceptanceRestClient admin, String expected) throws Exception {
    String body =
        JsonNodeFactory.instance.objectNode().put("sql", TOTALS).put("cache", false).toString();
    Set<String> results = new HashSet<>();
    Eventually.holds(
        () -> {
          String id = admin.call("POST", "/api/v1/queries", body).path("id").asText();
          results.add(admin.rows(id).toString());
          JsonNode rollup = admin.stats(id).path("rollup");
          assertThat(rollup.path("used").asBoolean()).as("%s", rollup).isTrue();
        });
    assertThat(results).containsExactly(expected);
  }
}
