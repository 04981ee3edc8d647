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
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.arrow.driver.jdbc.ArrowFlightJdbcDriver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks SQL on models, and the effects of a model's changes and sharing on other content. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class ModelSqlIT {
  private static final String MODEL =
      """
      "table": "#_orders",
      "joins": [{"name": "customer", "table": "#_customers", "keys": [{"field": "customer_id", "column": "id"}]}],
      "columns": [{"name": "net", "expression": "amount - sign(amount) * customer.rebate"}],
      "measures": [
        {"name": "revenue", "aggregate": "Sum", "field": "net"},
        {"name": "orders", "aggregate": "Count"},
        {"name": "rebates", "aggregate": "Sum", "field": "customer.rebate"},
        {"name": "order_value", "ratio": {"numerator": "revenue", "denominator": "orders"}}]""";
  private static final String PRIVATE = "\"visibility\": \"Private\", ";
  private static final String CHARTS =
      """
      "filters": [{"name": "state", "type": "Values", "targets": [{"model": "#", "column": "customer.state"}]},
        {"name": "amount", "type": "Range", "targets": [{"table": "#_orders", "column": "amount"}]}],
      "charts": [
        {"name": "bars", "type": "Bar", "encoding": {"x": "customer.state", "y": ["revenue"]},
         "structuredQuery": {"model": "#", "dimensions": [{"field": "customer.state"}],
           "measures": [{"measure": "revenue"}], "sort": [{"by": "revenue"}]}},
        {"name": "total", "type": "Table", "structuredQuery": {"model": "#", "measures": [{"measure": "revenue"}, {"measure": "rebates"}]}},
        {"name": "sql", "type": "Table", "sql": "SELECT MEASURE(revenue), MEASURE(rebates) FROM MODEL('#')"}]""";
  private static final String JOINED =
      " FROM #_orders o LEFT JOIN #_customers c ON customer_id = c.id";
  private static final String REVENUE = "SELECT MEASURE(revenue) FROM MODEL('#')";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject Coordination coordination;

  private TestingAccess access;
  private TestingApi admin;

  private void setUp(String name) {
    admin = new TestingApi(base, node.adminToken());
    access = new TestingAccess(name, admin, meta, coordination.jobs());
    access.sql(
        "CREATE TABLE #_customers AS FROM (VALUES (0, 'TX', 1), (1, 'TX', 1), (2, 'OH', 3), (3, NULL, 4)) t(id, state, rebate)",
        "CREATE TABLE #_orders AS SELECT range AS id, range % 5 AS customer_id, range AS amount FROM range(91)",
        "GRANT SELECT ON #_orders TO ROLE #",
        "GRANT SELECT ON #_customers TO ROLE #");
  }

  private JsonNode sql(String query) {
    return admin.rows(access.named(query));
  }

  private HttpResponse<String> post(TestingApi api, String path, String body) {
    return api.post(access.named(path), access.named(body).replace('`', '"'));
  }

  @Test
  void shouldPrepareAQueryOnEachDriver() throws SQLException {
    setUp("prepared");
    access.put(admin, "Model", "#", MODEL);
    String token = node.adminToken();
    String postgres = "jdbc:%s?user=admin&password=%s".formatted(node.postgresUrl(), token);
    String flight =
        "jdbc:arrow-flight-sql://127.0.0.1:%d?useEncryption=false&token=%s"
            .formatted(node.flightPort(), token);

    assertOrdersOfOhio(new org.postgresql.Driver(), postgres.replace("/postgres?", "/weir?"));
    assertOrdersOfOhio(new ArrowFlightJdbcDriver(), flight);
  }

  private void assertOrdersOfOhio(Driver driver, String url) throws SQLException {
    String sql = access.named("SELECT MEASURE(orders) FROM MODEL('#') WHERE customer.state = ?");
    try (Connection connection = driver.connect(url, new Properties());
        PreparedStatement query = connection.prepareStatement(sql)) {
      assertThat(query.getMetaData().getColumnLabel(1)).isEqualTo("orders");
      query.setString(1, "OH");
      try (ResultSet rows = query.executeQuery()) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getInt(1)).isEqualTo(18);
      }
    }
  }

  private void restrictUser() {
    ok(
        access.tryPut(
            admin,
            "/api/v1/roles/#",
            """
            {"members": ["#"], "grants": [
              {"object": "default.#_orders", "privileges": ["SELECT"], "rowFilter": "id < 3"},
              {"object": "default.#_customers", "privileges": ["SELECT"], "columnMasks": {"state": "'*'"}}]}"""));
  }

  @Test
  void shouldEqualChartsAndPlainSql() {
    setUp("measured");
    access.put(admin, "Model", "#", MODEL);

    String chart =
        "{`query`: {`model`: `#`, `dimensions`: [{`field`: `customer.state`}], `measures`: [{`measure`: `revenue`}, {`measure`: `rebates`}, {`measure`: `order_value`}]}}";
    assertThat(
            sql(
                "SELECT \"customer.state\", MEASURE(revenue), MEASURE(rebates), MEASURE(order_value) FROM MODEL('#') GROUP BY 1 ORDER BY 1"))
        .isEqualTo(ok(post(admin, "/api/v1/structured-queries/data", chart)).path("rows"));
    Map.of(
            "SELECT MEASURE(rebates) FROM MODEL('#')",
            "SELECT sum(rebate) FROM #_customers",
            "SELECT 'é', customer.state, MEASURE(m.revenue) - MEASURE(orders) FROM model('#') m WHERE m.net > 3 GROUP BY ROLLUP (2) HAVING MEASURE(orders) > 17 ORDER BY 3",
            "SELECT 'é', state, sum(amount - sign(amount) * rebate) - count(*)"
                + JOINED
                + " WHERE amount - sign(amount) * rebate > 3 GROUP BY ROLLUP (2) HAVING count(*) > 17 ORDER BY 3",
            "WITH #_orders AS (SELECT customer_id, MEASURE(orders) FROM MODEL('#') GROUP BY ALL) SELECT sum(orders) FROM #_orders JOIN #_customers ON id = customer_id",
            "SELECT sum(1)" + JOINED + " WHERE c.id IS NOT NULL",
            "SELECT MEASURE(orders) FROM MODEL('#') WHERE customer.state IN (SELECT customer.state FROM #_customers customer WHERE id = 2)",
            "SELECT count(*)" + JOINED + " WHERE state = 'OH'",
            "SELECT max(net), min(\"customer.state\") FROM (SELECT * FROM MODEL('#'))",
            "SELECT max(amount - sign(amount) * rebate), min(state)" + JOINED,
            "WITH model(a) AS (SELECT 'model(''#'')') SELECT a FROM model",
            "SELECT 'model(''#'')'")
        .forEach((onModel, plain) -> assertThat(sql(onModel)).as(onModel).isEqualTo(sql(plain)));

    JsonNode named =
        admin.succeed(access.named("SELECT MEASURE(revenue), MEASURE(orders) + 1 FROM MODEL('#')"));
    assertThat(named.path("columns").findValuesAsText("name"))
        .containsExactly("revenue", "MEASURE(orders) + 1");
    assertThat(named.path("sql").asText()).endsWith("MODEL('measured')");

    access.sql(
        "CREATE TABLE #_copy AS SELECT MEASURE(orders) FROM MODEL('#')",
        "INSERT INTO #_copy SELECT MEASURE(orders) FROM MODEL('#') WHERE id < 2",
        "DELETE FROM #_copy WHERE orders = (SELECT MEASURE(orders) FROM MODEL('#'))");
    assertThat(sql("SELECT orders::INTEGER FROM #_copy")).hasToString("[[2]]");

    // The dashboard's filter restricts the facts, although the SQL does not use the joined field.
    String dashboard = access.put(admin, "Dashboard", "#", CHARTS);
    for (String filter :
        List.of(
            "`state`: {`values`: [`TX`]}",
            "`state`: {`values`: [`TX`], `exclude`: true}",
            "`amount`: {`max`: 9}")) {
      String body = "{`filters`: {" + filter + "}}";
      assertThat(ok(post(admin, dashboard + "/charts/sql/data", body)).path("rows"))
          .isEqualTo(ok(post(admin, dashboard + "/charts/total/data", body)).path("rows"))
          .isNotEqualTo(ok(post(admin, dashboard + "/charts/sql/data", "{}")).path("rows"));
    }

    // The first result is cached.
    assertThat(sql(REVENUE)).isEqualTo(sql("SELECT sum(amount - sign(amount) * rebate)" + JOINED));
    access.put(admin, "Model", "#", MODEL.replace(" - sign(amount) * customer.rebate", ""));
    assertThat(sql(REVENUE)).isEqualTo(sql("SELECT sum(amount) FROM #_orders"));
  }

  @Test
  void shouldUseTheCalendarOfADashboard() {
    setUp("fiscalsql");
    access.sql(
        "CREATE TABLE #_days AS FROM (VALUES (DATE '2026-02-01'), (DATE '2026-05-01')) t(d)");
    access.put(
        admin,
        "Model",
        "#",
        """
        "table": "#_days", "measures": [{"name": "n", "aggregate": "Count",
          "filters": [{"field": "d", "grain": "Year", "operator": "In", "values": ["2026-04-01"]}]}]""");
    String dashboard =
        access.put(
            admin,
            "Dashboard",
            "#",
            """
        "calendar": {"fiscalYearStartMonth": 4},
        "charts": [{"name": "sql", "type": "Table", "sql": "SELECT MEASURE(n) FROM MODEL('#')"}]""");

    assertThat(ok(post(admin, dashboard + "/charts/sql/data", "{}")).path("rows"))
        .hasToString("[[1]]");
    assertThat(sql("SELECT MEASURE(n) FROM MODEL('#')")).hasToString("[[0]]");
  }

  @Test
  void shouldRefuseWhatCouldBeWrong() {
    setUp("refusing");
    String padded =
        "\"columns\": [{\"name\": \"padded\", \"expression\": \"id + customer.rebate\"}, ";
    access.put(admin, "Model", "#", MODEL.replace("\"columns\": [", padded));

    Map.of(
            REVENUE + ", #_customers",
            "one model and nothing else",
            "SELECT MEASURE(revenue) FROM (FROM MODEL('#'))",
            "one model and nothing else",
            "SELECT MEASURE(revenue) FILTER (WHERE id > 1) FROM MODEL('#')",
            "MEASURE cannot have",
            "SELECT sum(customer.rebate) FROM MODEL('#')",
            "once for every matching row",
            "SELECT MEASURE(revenu) FROM MODEL('#')",
            "revenue, orders, rebates, order_value",
            "SELECT customer.stat FROM MODEL('#')",
            "has no field",
            "SELECT revenue FROM MODEL('#')",
            "MEASURE(revenue), MEASURE(orders)",
            "CREATE VIEW #_view AS " + REVENUE,
            "cannot use models",
            "CREATE DYNAMIC TABLE #_dynamic TARGET_LAG = '1 day' AS " + REVENUE,
            "cannot use models",
            REVENUE + (" UNION ALL " + REVENUE).repeat(20),
            "more than 20 times")
        .forEach(
            (statement, error) ->
                assertThat(admin.fail(access.named(statement)).toString()).contains(error));
    for (String value :
        List.of(
            "coalesce(customer.rebate, 0)",
            "2 * customer.rebate::DOUBLE",
            "amount + m.customer.rebate",
            "m.amount - \"customer.rebate\"",
            "2 * m.padded")) {
      assertThat(admin.fail(access.named("SELECT sum(" + value + ") FROM MODEL('#') m")).toString())
          .contains("once for every matching row");
    }
    String sums =
        "SELECT sum(if(customer.rebate > 1, 1, 0)), sum((customer.state LIKE 'T%')::INT), sum(amount * customer.rebate), sum(max(customer.rebate)) OVER ()";
    assertThat(sql(sums + " FROM MODEL('#')"))
        .isEqualTo(sql(sums.replace("customer.", "") + JOINED));
    String orders = "(SELECT MEASURE(orders) FROM MODEL('#') WHERE customer_id = customer.id)";
    for (String correlated :
        List.of(
            "SELECT " + orders + " FROM #_customers customer",
            "SELECT * FROM #_customers customer, LATERAL " + orders,
            "UPDATE #_customers AS customer SET rebate = " + orders)) {
      assertThat(admin.fail(access.named(correlated)).toString())
          .contains("also a name in the outer");
    }
    assertThat(
            sql("SELECT " + orders.replace("customer.", "c.") + " FROM #_customers c ORDER BY id"))
        .isEqualTo(
            sql(
                "SELECT count(*) FROM #_orders WHERE customer_id < 4 GROUP BY customer_id ORDER BY customer_id"));
    JsonNode misspelled = admin.fail(access.named(REVENUE + "\nWHERE amont > 1"));
    assertThat(misspelled.path("hint").asText()).contains("amount", "net", "\"customer.state\"");
    assertThat(List.of(misspelled.path("line").asInt(), misspelled.path("column").asInt()))
        .containsExactly(2, 7);
  }

  @Test
  void shouldApplySharingPoliciesAndTheLimitsOfAuthors() {
    setUp("modelpolicy");
    access.put(admin, "Model", "#", PRIVATE + MODEL);
    assertThat(access.user.fail(access.named(REVENUE)).path("code").asText())
        .isEqualTo("RESOURCE_NOT_FOUND");

    restrictUser();
    access.put(access.user, "Model", "#-own", MODEL);
    String query = "SELECT max(customer.state), MEASURE(orders)::INTEGER AS n FROM MODEL('#-own')";
    assertThat(access.user.rows(access.named(query))).hasToString("[[\"*\",3]]");
    assertThat(sql(query)).hasToString("[[\"TX\",91]]");

    // The administrator's report reads the model with the policies of its author.
    assertThat(runReport("SELECT if(MEASURE(orders) = 3, '1', 'x')::INTEGER FROM MODEL('#-own')"))
        .isEmpty();
    assertThat(runReport("SELECT n FROM (" + query + "), #")).contains("cannot also use other");
    // The author may not read the other table, which is not read through the model.
    access.sql("CREATE TABLE #_other AS SELECT 1 AS one");
    ok(
        access.tryPut(
            admin,
            "/api/v1/roles/#",
            "{\"members\": [\"#\"], \"grants\": [{\"object\": \"default.#_orders\", \"privileges\": [\"SELECT\"]}]}"));
    assertThat(
            runReport(
                "SELECT if(orders + one = 92, '1', 'x')::INTEGER FROM (SELECT MEASURE(orders) FROM MODEL('#-own')), #_other"))
        .isEmpty();
  }

  /** Returns the error of a run, or an empty string. */
  private String runReport(String sql) {
    String spec =
        TestingAccess.report("\"sql\": \"" + sql + "\"", "\"bucket\": {\"prefix\": \"reports/#\"}");
    return access.runReport(access.put(admin, "Report", "#", spec)).at("/error/message").asText();
  }

  @Test
  void shouldUpdateOrNameTheUsersOfARenamedMeasure() {
    setUp("renaming");
    String model = access.put(access.user, "Model", "#", MODEL);
    String own = access.put(access.user, "Dashboard", "#", CHARTS);
    String foreign = access.put(admin, "Dashboard", "#-foreign", CHARTS);
    access.put(admin, "Notebook", "#", TestingAccess.cell(REVENUE));
    access.put(
        admin, "Notebook", "#-fine", TestingAccess.cell(REVENUE.replace("revenue", "orders")));
    access.put(admin, "Notebook", "#-star", TestingAccess.cell("SELECT * FROM MODEL('#')"));
    String bars = "{`filters`: {`state`: {`values`: [`TX`, `OH`]}}}";
    JsonNode before = ok(post(admin, own + "/charts/bars/data", bars)).path("rows");
    String next =
        access.resource(
            "Model",
            "#",
            MODEL
                .replace("revenue", "sales")
                .replace("\"customer\"", "\"client\"")
                .replace("customer.", "client."));
    String renames = "?renames=measure:revenue:sales,join:customer:client";

    JsonNode effect = ok(access.user.post(model + "/warnings" + renames, next));

    assertThat(effect.path("updates"))
        .map(JsonNode::asText)
        .containsExactly("Saving updates the dashboard 'T' (charts 'bars', 'total').");
    assertThat(effect.path("warnings"))
        .map(warning -> warning.asText().replace("This change breaks the ", ""))
        .containsExactlyInAnyOrder(
            "dashboard 'T' (chart 'sql'), whose hand-written SQL must be edited.",
            "dashboard 'T' (charts 'bars', 'total', 'sql'), which cannot be updated because you may not edit it.",
            "notebook 'T' (cell 'c'), whose hand-written SQL must be edited.");
    assertThat(access.tryPut(access.user, model + "?renames=measure:none:sales", next).statusCode())
        .isEqualTo(400);

    JsonNode saved = ok(access.tryPut(access.user, model + renames, next));

    assertThat(saved.path("warnings")).containsExactlyInAnyOrderElementsOf(effect.path("warnings"));
    JsonNode after = ok(post(admin, own + "/charts/bars/data", bars));
    assertThat(after.path("rows")).isEqualTo(before);
    assertThat(after.path("columns").findValuesAsText("name"))
        .containsExactly("client.state", "sales");
    assertThat(ok(admin.get(own + "/versions")).findValuesAsText("savedBy"))
        .containsExactly("renaming", "renaming");
    assertThat(ok(admin.get(foreign)).path("version").asInt()).isEqualTo(1);
    assertThat(TestingApi.error(admin.delete(model)).path("message").asText())
        .contains("is used by dashboards and notebooks");
  }

  @Test
  void shouldNameTheModelsThatRecipientsCannotOpen() {
    setUp("modelprivate");
    String grant = "\"grants\": [{\"user\": \"#\", \"privileges\": [\"Select\"]}], ";
    access.put(admin, "Model", "#", PRIVATE + MODEL);
    access.put(admin, "Dashboard", "#", PRIVATE + grant + CHARTS);
    access.put(admin, "Notebook", "#", TestingAccess.cell(REVENUE));

    JsonNode model = unsharedModels(admin, "dashboard").path(0);
    assertThat(model.path("slug").asText()).isEqualTo("modelprivate");
    assertThat(model.at("/recipients/0/user").asText()).isEqualTo("modelprivate");
    assertThat(model.path("everyone").asBoolean()).isFalse();
    assertThat(unsharedModels(admin, "notebook").at("/0/everyone").asBoolean()).isTrue();
    assertThat(unsharedModels(access.user, "dashboard")).isEmpty();

    access.put(admin, "Model", "#", PRIVATE + grant + MODEL);
    assertThat(unsharedModels(admin, "dashboard")).isEmpty();
  }

  private JsonNode unsharedModels(TestingApi api, String kind) {
    return ok(api.get(access.named("/api/v1/sharing/" + kind + "/#"))).path("unsharedModels");
  }
}
