package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.postgresql.PGConnection;

/** The acceptance step that loads and cancels through pgjdbc. */
final class PostgresDriver {
  private static final int ROWS = 5_000;

  private PostgresDriver() {}

  static void verify(AcceptanceSuite suite) throws Exception {
    assertThat(
            suite
                .target
                .get("warehouse", AcceptanceTarget.WAREHOUSE)
                .at("/status/postgresUrl")
                .asText())
        .matches("postgresql://.+:\\d+/postgres");
    // The default sslmode uses TLS on pods, whose port refuses a token in clear text.
    String url = "jdbc:postgresql://127.0.0.1:" + suite.target.postgresPort() + "/weir";
    try (Connection connection = DriverManager.getConnection(url, "admin", suite.adminToken);
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute("CREATE TABLE wired (id BIGINT PRIMARY KEY, day DATE)");
      String data =
          IntStream.range(0, ROWS)
              .mapToObj(id -> id + ",2024-02-29\n")
              .collect(Collectors.joining());
      connection
          .unwrap(PGConnection.class)
          .getCopyAPI()
          .copyIn("COPY wired FROM STDIN CSV", new StringReader(data));
      connection.commit();
      assertThat(suite.admin.sql("SELECT count(*) FROM wired")).hasToString("[[" + ROWS + "]]");

      connection.setAutoCommit(true);
      // The driver enforces its timeout with a cancel request.
      statement.setQueryTimeout(1);
      assertThatThrownBy(() -> statement.execute("SELECT count(*) FROM range(10000000000000)"))
          .isInstanceOfSatisfying(
              SQLException.class, failure -> assertThat(failure.getSQLState()).isEqualTo("57014"));
    }
    suite.admin.sql("DROP TABLE wired");
  }
}
