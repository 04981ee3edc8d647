package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.operator.runtime.Eventually;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The acceptance step in which one user occupies every slot while another continues to work. */
final class FairShares {
  /** The default of a ComputeCluster's {@code concurrentQueriesMax}. */
  private static final int SLOTS = 8;

  /** More rows than the buffers of a cursor hold. */
  private static final int ROWS = 200_000;

  private static final String QUERIES = "/api/v1/queries/";

  private FairShares() {}

  static void verify(AcceptanceSuite suite) throws Exception {
    suite.admin.sql("CREATE USER hog");
    suite.admin.sql("CREATE TABLE beside (id BIGINT)");
    String token =
        suite.admin.call("POST", "/api/v1/tokens", "{\"user\": \"hog\"}").path("token").asText();
    try (AcceptanceRestClient hog = AcceptanceRestClient.at(suite.target.web(), token)) {
      workBesideIdleCursors(suite, hog, token);
      workBesideEndlessQueries(suite.admin, hog);
    }
    suite.admin.sql("DROP TABLE beside");
    suite.admin.sql("DROP USER hog");
  }

  private static void workBesideIdleCursors(
      AcceptanceSuite suite, AcceptanceRestClient hog, String token) throws Exception {
    String url = "jdbc:postgresql://127.0.0.1:" + suite.target.postgresPort() + "/weir";
    try (Connection connection = DriverManager.getConnection(url, "hog", token)) {
      connection.setAutoCommit(false);
      List<ResultSet> cursors = new ArrayList<>();
      for (int i = 0; i < SLOTS; i++) {
        Statement statement = connection.createStatement();
        statement.setFetchSize(200);
        cursors.add(statement.executeQuery("SELECT range, " + i + " FROM range(" + ROWS + ")"));
      }

      assertThat(suite.admin.sql("SHOW TABLES").toString()).contains("beside");
      suite.admin.sql("INSERT INTO beside VALUES (1)");
      assertThat(suite.admin.sql("SELECT count(*) FROM beside")).hasToString("[[1]]");
      // The owner of the cursors gets a slot only when a cursor gives it up.
      assertThat(hog.sql("SELECT count(*) FROM range(77)")).hasToString("[[77]]");

      ResultSet first = cursors.getFirst();
      first.setFetchSize(ROWS / 4);
      int count = 0;
      while (first.next() && first.getLong(1) == count) {
        count++;
      }
      assertThat(count).isEqualTo(ROWS);
    }
  }

  private static void workBesideEndlessQueries(AcceptanceRestClient admin, AcceptanceRestClient hog)
      throws Exception {
    List<String> ids = new ArrayList<>();
    try {
      for (int i = 0; i <= SLOTS; i++) {
        ids.add(hog.submit("SELECT max(hash(range + " + i + ")) FROM range(10000000000000)"));
      }
      Eventually.holds(
          () -> {
            List<String> warnings = new ArrayList<>();
            for (String id : ids) {
              warnings.add(hog.call("GET", QUERIES + id, null).path("warnings").path(0).asText());
            }
            assertThat(warnings).anyMatch(warning -> warning.contains("waiting for a free slot"));
          });

      assertThat(admin.sql("SELECT max(id) FROM beside")).hasToString("[[1]]");
    } finally {
      for (String id : ids.reversed()) {
        hog.send("DELETE", QUERIES + id, null);
      }
    }
    for (String id : ids) {
      Eventually.holds(() -> assertThat(hog.state(id)).isEqualTo("CANCELLED"));
    }
  }
}
