package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.io.IOException;

/** The acceptance step for dynamic tables: a Table resource over a table defined in SQL. */
final class DynamicTables {
  private static final String TOTALS = "FROM click_totals ORDER BY page";

  private DynamicTables() {}

  static void verify(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    admin.sql("CREATE TABLE clicks AS SELECT '1' AS page");
    admin.sql(
        "CREATE DYNAMIC TABLE page_clicks TARGET_LAG = '1 hour' AS SELECT page::INT AS page FROM clicks");
    suite.target.apply(suite.resource("dynamic-table.yaml"));
    assertThat(admin.sql(TOTALS)).hasToString("[[1,1]]");

    admin.sql("INSERT INTO clicks VALUES ('1'), ('2')");
    Eventually.holds(() -> assertThat(admin.sql(TOTALS)).hasToString("[[1,2],[2,1]]"));
    Eventually.holds(
        () -> assertThat(dynamic(admin).path("refreshMode").asText()).isEqualTo("INCREMENTAL"));
    assertThat(suite.target.get("Table", "click-totals").at("/status/dynamic/state").asText())
        .isEqualTo("ACTIVE");

    admin.sql("INSERT INTO clicks VALUES ('home')");
    Eventually.holds(
        () -> assertThat(dynamic(admin).path("state").asText()).isEqualTo("UPSTREAM_FAILED"));
    assertThat(admin.sql(TOTALS)).hasToString("[[1,2],[2,1]]");

    admin.sql("UPDATE clicks SET page = '2' WHERE page = 'home'");
    admin.sql("ALTER DYNAMIC TABLE click_totals REFRESH");
    assertThat(admin.sql(TOTALS)).hasToString("[[1,2],[2,2]]");
  }

  private static JsonNode dynamic(AcceptanceRestClient admin)
      throws IOException, InterruptedException {
    return admin.call("GET", "/api/v1/catalog/default/click_totals", null).path("dynamic");
  }
}
