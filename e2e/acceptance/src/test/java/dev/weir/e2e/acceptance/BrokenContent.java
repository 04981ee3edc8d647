package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.nio.file.Path;

/** The acceptance step that breaks a Dashboard by changing its table, and then repairs it. */
final class BrokenContent {
  private BrokenContent() {}

  static void check(AcceptanceTarget target, AcceptanceRestClient admin, Path dashboard)
      throws Exception {
    admin.sql("CREATE TABLE shelves (width INTEGER)");
    target.apply(dashboard);

    String rename = admin.submit("ALTER TABLE shelves RENAME COLUMN width TO depth");
    admin.rows(rename);

    assertThat(admin.call("GET", "/api/v1/queries/" + rename, null).path("warnings"))
        .map(JsonNode::asText)
        .containsExactly("This change breaks the dashboard 'Shelves'.");
    Eventually.holds(() -> assertThat(status(target)).contains("QueryInvalid", "width"));
    admin.sql("ALTER TABLE shelves RENAME COLUMN depth TO width");

    String replace = admin.submit("CREATE OR REPLACE TABLE shelves AS SELECT 1 AS depth");
    admin.rows(replace);

    assertThat(admin.call("GET", "/api/v1/queries/" + replace, null).path("warnings"))
        .map(JsonNode::asText)
        .containsExactly("This change breaks the dashboard 'Shelves'.");
    admin.sql("ALTER TABLE shelves RENAME COLUMN depth TO width");
  }

  private static String status(AcceptanceTarget target) throws Exception {
    return target.get("dashboard", "shelves").path("status").toString();
  }
}
