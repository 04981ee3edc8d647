package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** The acceptance step that queries a model in SQL, and renames its measure. */
final class ModelQueries {
  private static final String MODEL =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Model", "metadata": {"name": "hires"},
       "spec": {"warehouseRef": {"name": "shop"}, "title": "Hires", "table": "hires",
         "joins": [{"name": "yard", "table": "yards", "keys": [{"field": "yard_id", "column": "id"}]}],
         "measures": [{"name": "%s", "aggregate": "Max", "field": "hours"}]}}""";
  private static final String DASHBOARD =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "hires"},
       "spec": {"warehouseRef": {"name": "shop"}, "title": "Hires", "charts": [
         {"name": "top", "type": "Table", "structuredQuery": {"model": "hires", "measures": [{"measure": "longest"}]}}]}}""";
  private static final String LONGEST = "SELECT MEASURE(longest) FROM MODEL('hires')";

  private ModelQueries() {}

  static void queryAndRename(
      AcceptanceRestClient admin, String token, int postgresPort, int flightPort) throws Exception {
    admin.sql("CREATE TABLE yards AS FROM (VALUES (1, 'Aix'), (2, 'Bonn')) t(id, town)");
    admin.sql("CREATE TABLE hires AS FROM (VALUES (1, 1), (1, 2), (2, 6)) t(yard_id, hours)");
    admin.call("PUT", "/api/v1/models/hires", MODEL.formatted("longest"));
    admin.call("PUT", "/api/v1/dashboards/hires", DASHBOARD);

    admin.sql("INSERT INTO hires SELECT 2, MEASURE(longest) + 1 FROM MODEL('hires')");

    assertThat(admin.sql(LONGEST)).hasToString("[[7]]");
    requirePreparedQuery(
        "jdbc:postgresql://127.0.0.1:%d/weir?user=admin&password=%s"
            .formatted(postgresPort, token));
    requirePreparedQuery(
        "jdbc:arrow-flight-sql://127.0.0.1:%d?useEncryption=false&token=%s"
            .formatted(flightPort, token));

    admin.call("PUT", "/api/v1/models/hires?renames=measure:longest:most", MODEL.formatted("most"));

    assertThat(admin.sql(LONGEST.replace("longest", "most"))).hasToString("[[7]]");
    // Another web server may serve the earlier versions for a moment.
    Eventually.holds(
        () -> {
          JsonNode chart = admin.call("POST", "/api/v1/dashboards/hires/charts/top/data", "{}");
          assertThat(chart.at("/columns/0/name").asText()).isEqualTo("most");
          assertThat(chart.path("rows")).hasToString("[[7]]");
        });
    admin.call("DELETE", "/api/v1/dashboards/hires", null);
    admin.call("DELETE", "/api/v1/models/hires?force=true", null);
    admin.sql("DROP TABLE hires");
    admin.sql("DROP TABLE yards");
  }

  private static void requirePreparedQuery(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        PreparedStatement query = connection.prepareStatement(LONGEST + " WHERE yard.town = ?")) {
      assertThat(query.getMetaData().getColumnLabel(1)).isEqualTo("longest");
      query.setString(1, "Aix");
      try (ResultSet rows = query.executeQuery()) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getInt(1)).isEqualTo(2);
      }
    }
  }
}
