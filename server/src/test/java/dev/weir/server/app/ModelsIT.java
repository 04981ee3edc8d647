package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.queue.Coordination;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks models and structured charts through the REST API, against equivalent SQL. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class ModelsIT {
  private static final String MODEL =
      """
      "table": "#_orders",
      "joins": [{"name": "customer", "table": "#_customers", "keys": [{"field": "customer_id", "column": "id"}]}],
      "columns": [{"name": "net", "expression": "amount - sign(amount) * customer.rebate"}],
      "measures": [
        {"name": "revenue", "aggregate": "Sum", "field": "net", "format": {"kind": "Money"}},
        {"name": "orders", "aggregate": "Count"},
        {"name": "order_value", "ratio": {"numerator": "revenue", "denominator": "orders"}}]""";
  private static final String CHARTS =
      """
      "filters": [
        {"name": "state", "type": "Values", "targets": [{"table": "#_customers", "column": "state"}]},
        {"name": "day", "type": "DateRange", "targets": [{"table": "#_orders", "column": "ordered"}]}],
      "charts": [
        {"name": "count", "type": "Table", "structuredQuery": {"model": "#", "measures": [{"measure": "orders"}]}},
        {"name": "states", "type": "Table", "structuredQuery": {"model": "#", "totals": {},
          "dimensions": [{"field": "customer.state", "name": "state", "top": {"count": 1}}],
          "measures": [{"measure": "revenue"}, {"measure": "order_value"}]}},
        {"name": "months", "type": "Table", "structuredQuery": {"table": "#_orders",
          "dimensions": [{"field": "ordered", "grain": "Month"}],
          "measures": [{"aggregate": "Count"}, {"aggregate": "Count", "name": "before", "calculation": "PreviousPeriod"}]}},
        {"name": "sql", "type": "Table", "sql": "SELECT count(*) FROM #_orders"}]""";
  private static final String JOINED =
      " FROM #_orders o LEFT JOIN #_customers c ON customer_id = c.id";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject Coordination coordination;

  private TestingAccess access;
  private TestingApi admin;
  private String model;
  private String dashboard;

  private void setUp(String name, String sharing) {
    admin = new TestingApi(base, node.adminToken());
    access = new TestingAccess(name, admin, meta, coordination.jobs());
    access.sql(
        "CREATE TABLE #_customers AS FROM (VALUES (0, 'TX', 1), (1, 'O''Hio', 2), (2, 'Other', 3), (3, NULL, 4)) t(id, state, rebate)",
        "CREATE TABLE #_orders AS SELECT range AS id, range % 5 AS customer_id, range AS amount, DATE '2024-01-01' + range::INTEGER AS ordered FROM range(91)",
        "GRANT SELECT ON #_orders TO ROLE #",
        "GRANT SELECT ON #_customers TO ROLE #");
    model = access.put(admin, "Model", "#", sharing + MODEL);
    dashboard = access.put(admin, "Dashboard", "#", CHARTS);
  }

  private HttpResponse<String> post(TestingApi api, String path, String body) {
    return api.post(
        path.startsWith("/") ? path : dashboard + "/charts/" + path,
        access.named(body).replace('`', '"'));
  }

  private JsonNode rows(String path, String body) {
    return ok(post(admin, path, body)).path("rows");
  }

  private JsonNode sql(String query) {
    return admin.rows(access.named(query));
  }

  /**
   * Returns a model with an unknown column, and 30 columns that each use the previous one twice.
   */
  private static String doubling() {
    StringBuilder spec =
        new StringBuilder(
            "`table`: `#_orders`, `columns`: [{`name`: `bad`, `expression`: `missing`},"
                + " {`name`: `c0`, `expression`: `amount`}");
    for (int i = 1; i < 30; i++) {
      spec.append(", {`name`: `c%d`, `expression`: `c%d + c%<d`}".formatted(i, i - 1));
    }
    return spec.append(']').toString().replace('`', '"');
  }

  private static String message(HttpResponse<String> response) {
    return TestingApi.error(response).path("message").asText();
  }

  @Test
  void shouldFilterCrossFilterAndDrill() {
    setUp("drilled", "");
    assertThat(rows("states/data", "{}"))
        .isEqualTo(
            sql(
                "WITH joined AS (SELECT state, amount - sign(amount) * rebate AS net"
                    + JOINED
                    + ") SELECT 'TX', sum(net), sum(net) / count(*), 'v' AS g FROM joined WHERE state = 'TX' UNION ALL SELECT NULL, sum(net), sum(net) / count(*), 'o' FROM joined WHERE state IS DISTINCT FROM 'TX' UNION ALL SELECT NULL, sum(net), sum(net) / count(*), 't' FROM joined ORDER BY 2"));
    assertThat(ok(admin.get(dashboard)).at("/compiled/states/formats/revenue/kind").asText())
        .isEqualTo("Money");

    // A filter on the joined table removes orders, also where the chart has no joined field.
    assertThat(rows("count/data", "{`filters`: {`state`: {`values`: [`O'Hio`, `') OR true --`]}}}"))
        .isEqualTo(sql("SELECT count(*)" + JOINED + " WHERE state = 'O''Hio'"));
    assertThat(rows("count/data", "{`filters`: {`state`: {`values`: [`TX`], `exclude`: true}}}"))
        .isEqualTo(sql("SELECT count(*)" + JOINED + " WHERE state IS DISTINCT FROM 'TX'"));
    JsonNode february =
        rows("months/data", "{`filters`: {`day`: {`min`: `2024-02-01`, `max`: `2024-02-29`}}}");
    assertThat(february.toString()).endsWith(",29,31,null,null]]");

    String month =
        "{`chart`: `months`, `mark`: {`values`: {`ordered`: " + february.at("/0/0") + "}}}";
    String both =
        "{`crossFilters`: [{`chart`: `states`, `mark`: {`other`: [`state`]}}, " + month + "]}";
    assertThat(rows("count/data", both))
        .isEqualTo(
            sql(
                "SELECT count(*)"
                    + JOINED
                    + " WHERE state IS DISTINCT FROM 'TX' AND month(ordered) = 2"));
    JsonNode partly = ok(post(admin, "sql/data", both));
    assertThat(partly.path("rows")).hasToString("[[29]]");
    assertThat(partly.path("ignoredCrossFilters")).hasToString("[\"states\"]");

    String other =
        "{`view`: {`filters`: {`day`: {`max`: `2024-01-04`}}}, `steps`: [{`mark`: {`other`: [`state`]}%s}]%s}";
    assertThat(rows("states/drill/data", other.formatted("", ", `rows`: true"))).hasSize(3);
    String byCustomer = other.formatted(", `by`: {`field`: `customer_id`}", "");
    JsonNode drilled = rows("states/drill/data", byCustomer);
    assertThat(drilled).hasSize(3);
    String query = "{`query`: " + ok(post(admin, "states/drill", byCustomer)).path("query") + "}";
    assertThat(rows("/api/v1/structured-queries/data", query)).isEqualTo(drilled);
    assertThat(ok(admin.get("/api/v1/queries?limit=20")).findValues("origin"))
        .anyMatch(origin -> origin.path("part").asText().equals("states"))
        .noneMatch(origin -> origin.path("kind").asText().equals("PREVIEW"));

    assertThat(post(admin, "states/csv", "{}").body()).contains("Other,", "Total,");
    assertThat(
            ok(post(
                    admin,
                    "/api/v1/structured-queries/values",
                    "{`query`: {`model`: `#`}, `field`: `customer.state`, `search`: `'h`}"))
                .path("values"))
        .hasToString("[{\"value\":\"O'Hio\",\"count\":18}]");
    assertThat(ok(admin.get(model + "/fields")).path("fields").findValuesAsText("name"))
        .contains("amount", "net", "customer.state");
  }

  @Test
  void shouldDrillIntoAnOpenComparedRangeThroughToday() {
    setUp("ranged", "");
    access.sql("INSERT INTO #_orders VALUES (91, 0, 1, DATE '2999-01-01')");
    String query =
        "`table`: `#_orders`, `measures`: [{`aggregate`: `Count`},"
            + " {`aggregate`: `Count`, `name`: `change`, `calculation`: `Change`}]";
    String chart = "{`name`: `range`, `type`: `Table`, `structuredQuery`: {" + query + "}},";
    access.put(
        admin,
        "Dashboard",
        "#",
        CHARTS.replace("\"charts\": [", "\"charts\": [" + chart.replace('`', '"')));
    String open = "{`filters`: {`day`: {`min`: `2024-03-01`}}}";
    String closed = "{`filters`: {`day`: {`min`: `2024-03-01`, `max`: `2999-01-01`}}}";

    assertThat(rows("range/data", open).at("/0/0").asInt()).isEqualTo(31);
    assertThat(rows("range/drill/data", "{`rows`: true, `view`: " + open + "}")).hasSize(31);
    assertThat(rows("range/drill/data", "{`rows`: true, `view`: " + closed + "}")).hasSize(32);

    String unsaved =
        "{`rows`: true, `chart`: {`query`: {"
            + query
            + ", `filters`: [{`field`: `ordered`, `operator`: `DateRange`, `min`: `2024-03-01`}]}}}";
    JsonNode drilled = ok(post(admin, "/api/v1/structured-queries/drill", unsaved)).path("query");
    assertThat(rows("/api/v1/structured-queries/data", "{`query`: " + drilled + "}")).hasSize(31);
  }

  @Test
  void shouldRefuseMultipliedMeasuresAndReportChangedTables() {
    setUp("broken", "");
    Map.of(
            MODEL.replace("\"column\": \"id\"", "\"column\": \"state\""),
            "has type VARCHAR",
            MODEL.replace("amount - sign(amount) * customer.rebate", "sum(amount)"),
            "spec.columns[0].expression",
            MODEL
                .replace("#_customers", "#_orders")
                .replace("\"column\": \"id\"", "\"column\": \"customer_id\""),
            "is not unique")
        .forEach(
            (spec, problem) ->
                assertThat(
                        message(access.tryPut(admin, model, access.resource("Model", "#", spec))))
                    .contains(problem));
    assertThat(message(access.tryPut(admin, model, access.resource("Model", "#", doubling()))))
        .contains("expands to more than 100000 characters", "missing");
    assertThat(message(admin.delete(model))).contains("is used by dashboards");

    access.sql("INSERT INTO #_customers VALUES (0, 'NY', 0)");
    assertThat(message(post(admin, "states/data", "{}"))).contains("would multiply measures");
    assertThat(message(post(admin, "count/data", "{`filters`: {`state`: {`values`: [`TX`]}}}")))
        .contains("would multiply measures");

    access.sql(
        "DELETE FROM #_customers WHERE state = 'NY'", "ALTER TABLE #_customers DROP COLUMN rebate");
    assertThat(message(post(admin, "states/data", "{}"))).contains("The model 'broken'", "rebate");
    assertThat(ok(admin.get(model)).at("/resource/status/lastError").asText())
        .contains("spec.columns[0]", "rebate");

    access.put(admin, "Model", "#", MODEL.replace(" - sign(amount) * customer.rebate", ""));
    assertThat(rows("states/data", "{}").at("/2/1"))
        .isEqualTo(sql("SELECT sum(amount) FROM #_orders").at("/0/0"));

    access.sql(
        "CREATE TABLE #_wide AS SELECT range % 1000 AS a, range // 1000 AS b FROM range(1000000)");
    String pivot =
        "{`query`: {`table`: `#_wide`, `dimensions`: [{`field`: `a`}, {`field`: `b`}], `measures`: [{`aggregate`: `Count`}], `totals`: {`columns`: [`b`]}}}";
    assertThat(message(post(admin, "/api/v1/structured-queries/data", pivot)))
        .contains("more than 20,000 cells");
  }

  @Test
  void shouldCountMaskedJoinedRowsOnceAndHideAGeneratedKey() {
    setUp("joinmask", "");
    TestingApi reader = admin.asNewUser("joinmaskreader", meta);
    String role =
        """
        {"members": ["#reader"], "grants": [{"object": "default.#_orders", "privileges": ["Select"]},
          {"object": "default.#_customers", "privileges": ["Select"], "columnMasks": {"%s": "7"}}]}""";
    String data = "/api/v1/structured-queries/data";
    String rebates =
        "{`query`: {`model`: `#`, `measures`: [{`aggregate`: `Sum`, `field`: `customer.rebate`}]}}";

    ok(access.tryPut(admin, "/api/v1/roles/#reader", role.formatted("rebate")));

    assertThat(rows(data, rebates).at("/0/0").asInt()).isEqualTo(10);
    assertThat(ok(post(reader, data, rebates)).at("/rows/0/0").asInt()).isEqualTo(4 * 7);

    access.sql("CREATE TABLE #_keyed PRIMARY KEY (row_id) AS SELECT 1 AS row_id, 2 AS v");
    String keyed = access.put(admin, "Model", "#-keyed", "\"table\": \"#_keyed\"");
    assertThat(ok(admin.get(keyed + "/fields")).path("fields"))
        .map(field -> field.path("hidden").asBoolean())
        .containsExactly(true, false);
  }

  @Test
  void shouldShowChartsOfAPrivateModelWithoutOpeningIt() {
    setUp("reserved", "\"visibility\": \"Private\", ");
    assertThat(ok(post(access.user, "count/data", "{}")).path("rows")).hasToString("[[91]]");
    assertThat(
            message(
                post(
                    access.user,
                    "/api/v1/structured-queries/compile",
                    "{`query`: {`model`: `#`, `ungrouped`: true}}")))
        .contains("no model");
    assertThat(
            message(
                access.tryPut(
                    access.user,
                    dashboard + "-copy",
                    access.resource("Dashboard", "#-copy", CHARTS))))
        .contains("no model");

    TestingApi guest = access.guest(admin, dashboard);
    assertThat(ok(guest.get(dashboard)).toString()).doesNotContain("SELECT", "\"model\"");
    assertThat(
            ok(post(
                    guest,
                    "count/data",
                    "{`crossFilters`: [{`chart`: `states`, `mark`: {`values`: {`state`: `TX`}}}]}"))
                .path("rows"))
        .hasToString("[[19]]");
    assertThat(
            message(
                post(
                    guest,
                    "count/data",
                    "{`crossFilters`: [{`chart`: `states`, `mark`: {`values`: {`amount`: 1}}}]}")))
        .contains("no dimension");
    assertThat(post(guest, "states/drill/data", "{`rows`: true}").statusCode()).isEqualTo(403);

    access.sql("REVOKE SELECT ON #_customers FROM ROLE #");
    assertThat(post(access.user, "states/data", "{}").statusCode()).isEqualTo(404);
  }

  @Test
  void shouldRevealOnlyThePartOfAPrivateModelThatAChartUses() {
    String hidden = "\"visibility\": \"Private\", ";
    setUp("concealing", hidden);
    String spec =
        hidden
            + MODEL.replace(
                "\"columns\": [",
                "\"columns\": [{\"name\": \"kickback\", \"expression\": \"amount * 4242\"}, ");
    access.put(admin, "Model", "#", spec);
    TestingApi viewer = access.user;

    assertThat(ok(viewer.get(dashboard + "/charts/count/fields")).findValuesAsText("name"))
        .containsExactly("id", "customer_id", "amount", "ordered", "orders");
    for (String path : List.of("states/drill", "states/drill/data", "states/drill/csv")) {
      assertThat(post(admin, path, "{`rows`: true}").body()).contains("kickback");
      assertThat(post(viewer, path, "{`rows`: true}").body())
          .contains("net")
          .doesNotContain("kickback", "* 4242");
    }
    String by = "{`view`: %s, `steps`: [{`mark`: {}, `by`: {`field`: `%s`}}]}";
    assertThat(post(viewer, "states/drill", by.formatted("{}", "kickback")).body())
        .doesNotContain("4242");
    assertThat(message(post(viewer, "count/drill/data", by.formatted("{}", "customer.state"))))
        .contains("lacks a column");
    // A condition still applies through a join that the chart alone does not use.
    for (String view :
        List.of(
            "{`filters`: {`state`: {`values`: [`TX`]}}}",
            "{`crossFilters`: [{`chart`: `states`, `mark`: {`values`: {`state`: `TX`}}}]}")) {
      assertThat(
              ok(post(viewer, "count/drill/data", by.formatted(view, "customer_id"))).path("rows"))
          .hasToString("[[0,19]]");
    }
    String edited = access.resource("Dashboard", "#", CHARTS.replace("customer.state", "kickback"));
    ok(post(admin, "states/preview", edited));
    assertThat(message(post(viewer, "states/preview", edited))).contains("no model");

    TestingApi guest = access.guest(admin, dashboard);
    access.put(admin, "Model", "#", spec.replace("order_value", "bribes"));
    assertThat(post(admin, "states/data", "{}").body()).contains("bribes");
    for (TestingApi api : List.of(viewer, guest)) {
      assertThat(post(api, "states/data", "{}").body())
          .contains(api.equals(guest) ? "not shown to guests" : "no measure")
          .doesNotContain("bribes");
      assertThat(api.get(dashboard).body()).doesNotContain("bribes", "kickback");
    }
  }

  @Test
  void shouldLimitTheChartsOfAReportToTheEditorOfTheirModel() {
    String editors = "\"grants\": [{\"role\": \"#\", \"privileges\": [\"Update\"]}], ";
    setUp("modelled", editors);
    String spec =
        TestingAccess.report(
            "\"dashboardRef\": {\"name\": \"#\"}", "\"bucket\": {\"prefix\": \"reports/#\"}");
    String report = access.put(admin, "Report", "#", spec.replace("Csv", "Excel"));
    access.put(access.user, "Model", "#", editors + MODEL.replace("amount - ", "amount + "));
    assertThat(access.runReport(report).path("state").asText()).isEqualTo("SUCCEEDED");

    access.sql("REVOKE SELECT ON #_orders FROM ROLE #");

    access.runReport(report);
    assertThat(ok(admin.get(report)).at("/runs/0/message").asText()).isEqualTo("Failed charts: 2.");
  }
}
