package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.UUID;

/** The acceptance step that runs a transaction through each client. */
final class ClientTransactions {
  private static final String BALANCES = "SELECT balance FROM accounts ORDER BY id";
  private static final String DEBIT = "UPDATE accounts SET balance = balance - 10 WHERE id = 1";
  private static final String CREDIT = "UPDATE accounts SET balance = balance + 10 WHERE id = 2";

  private ClientTransactions() {}

  static void transfer(AcceptanceSuite suite, String jdbcUrl) throws Exception {
    throughCli(suite);
    throughRest(suite.admin);
    throughFlightSql(suite.admin, jdbcUrl);
    suite.admin.sql("DROP TABLE accounts");
  }

  private static void throughCli(AcceptanceSuite suite) throws Exception {
    suite.cli(
        "sql",
        """
        CREATE TEMP TABLE opening AS SELECT * FROM (VALUES (1, 100), (2, 0)) v(id, balance);
        BEGIN;
        CREATE TABLE accounts (id BIGINT PRIMARY KEY, balance BIGINT);
        INSERT INTO accounts SELECT * FROM opening;
        COMMIT;
        """);
    assertThatThrownBy(() -> suite.cli("sql", "BEGIN; " + DEBIT))
        .hasMessageContaining("The open transaction was rolled back.");
    assertThat(suite.admin.sql(BALANCES)).hasToString("[[100],[0]]");
  }

  private static void throughRest(AcceptanceRestClient api) throws Exception {
    ObjectNode session = begin(api);
    run(api, session, DEBIT);
    String upload =
        "/api/v1/uploads/default.accounts?onConflict=replace&format=csv&session=%s&transaction=%s"
            .formatted(session.get("session").asText(), session.get("transaction").asText());
    api.rows(api.call("POST", upload, "id,balance\n2,10\n").path("id").asText());
    assertThat(run(api, session, BALANCES)).hasToString("[[90],[10]]");
    assertThat(api.sql(BALANCES)).hasToString("[[100],[0]]");

    run(api, session, "COMMIT");

    assertThatThrownBy(() -> run(api, session, DEBIT))
        .hasMessageContaining("TRANSACTION_NOT_FOUND");
    assertThat(api.sql(BALANCES)).hasToString("[[90],[10]]");
  }

  private static void throughFlightSql(AcceptanceRestClient api, String url) throws Exception {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("BEGIN");
      statement.execute(DEBIT);
      statement.execute(CREDIT);
      assertThat(api.sql(BALANCES)).hasToString("[[90],[10]]");
      statement.execute("COMMIT");
    }
    assertThat(api.sql(BALANCES)).hasToString("[[80],[20]]");
  }

  /** Begins a transaction through REST, and returns the fields that identify it. */
  static ObjectNode begin(AcceptanceRestClient api) throws Exception {
    ObjectNode session =
        JsonNodeFactory.instance.objectNode().put("session", UUID.randomUUID().toString());
    return session.put("transaction", run(api, session, "BEGIN").at("/0/0").asText());
  }

  static JsonNode run(AcceptanceRestClient api, ObjectNode session, String sql) throws Exception {
    String body = session.deepCopy().put("sql", sql).toString();
    return api.rows(api.call("POST", "/api/v1/queries", body).path("id").asText());
  }
}
