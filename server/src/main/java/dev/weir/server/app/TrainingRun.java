package dev.weir.server.app;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.RestClient;
import dev.weir.web.server.UiRoutes;
import java.io.OutputStream;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The workload of a process that was started only to create the JVM's ahead-of-time cache. It
 * exercises the HTTP endpoints, so that their classes end up in the cache.
 */
final class TrainingRun {
  private static final Logger LOG = LoggerFactory.getLogger(TrainingRun.class);

  /**
   * How often the important code paths are repeated. Repetition matters because the AOT cache also
   * records which methods are hot.
   */
  private static final int ROUNDS = 20;

  private static final List<String> BEFORE =
      List.of(
          "CREATE TABLE training (id BIGINT, day DATE, name VARCHAR, PRIMARY KEY (id))",
          "INSERT INTO training SELECT number, DATE '2026-01-01', 'n' || number FROM numbers_mt(1000)");

  private static final List<String> QUERIES =
      List.of(
          "SELECT name, count(*), sum(id) FROM training WHERE id > 10 GROUP BY 1 ORDER BY 2 DESC LIMIT 10",
          "EXPLAIN ANALYZE SELECT * FROM training WHERE id = 7",
          "SHOW TABLES");

  private static final List<String> AFTER =
      List.of(
          "UPDATE training SET name = 'x' WHERE id = 7",
          "DELETE FROM training WHERE id = 8",
          "DROP TABLE training");

  private static final String DASHBOARD =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "training"},
       "spec": {
         "warehouseRef": {"name": "local"}, "title": "Training",
         "filters": [{"name": "day", "title": "Day", "type": "DateRange",
                      "targets": [{"table": "training", "column": "day"}]}],
         "queries": [{"name": "days", "sql": "SELECT day, count(*) AS n FROM training GROUP BY 1"}],
         "charts": [
           {"name": "n", "title": "Rows", "type": "BigNumber", "query": "days",
            "encoding": {"value": "n"}}]}}
      """;

  private static final List<String> APP = List.of("/", "/login");

  private static final List<String> PAGES =
      List.of(
          "/health/ready",
          "/metrics",
          "/api/v1/session",
          "/api/v1/home",
          "/api/v1/dashboards",
          "/api/v1/dashboards/training",
          "/api/v1/notebooks",
          "/api/v1/catalog",
          "/api/v1/resources",
          "/api/v1/queries?limit=10",
          "/iceberg/v1/config",
          "/iceberg/v1/namespaces");

  private final RestClient client;

  TrainingRun(String url, String token) {
    this.client = RestClient.forCommand(url, token);
  }

  /** Exercises the endpoints. Logs a warning and returns false on failure. */
  boolean run() {
    try (client) {
      execute(BEFORE);
      client.put("/api/v1/dashboards/training", "application/json", DASHBOARD);
      for (int round = 0; round < ROUNDS; round++) {
        // A development build may not include the web UI.
        if (UiRoutes.isPackaged()) {
          APP.forEach(this::open);
        }
        PAGES.forEach(this::open);
        execute(QUERIES);
        ObjectNode request = RestClient.object().put("refresh", round % 2 == 0);
        request.putObject("filters");
        client.post("/api/v1/dashboards/training/charts/n/data", request);
      }
      execute(AFTER);
      return true;
    } catch (RuntimeException e) {
      LOG.warn("the AOT cache training run did not complete", e);
      return false;
    }
  }

  private void execute(List<String> statements) {
    for (String sql : statements) {
      String id =
          client.post("/api/v1/queries", RestClient.object().put("sql", sql)).path("id").asText();
      open("/api/v1/queries/" + id + "/events");
      client.get("/api/v1/queries/" + id + "/rows?offset=0&limit=10");
    }
  }

  private void open(String path) {
    client.copy(path, "*/*", OutputStream.nullOutputStream());
  }
}
