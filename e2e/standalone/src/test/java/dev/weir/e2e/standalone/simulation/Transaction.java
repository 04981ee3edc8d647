package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** An open transaction in a session of its own. */
record Transaction(Client client, Map<String, String> fields) {
  static Transaction begin(Client client) {
    String session = UUID.randomUUID().toString();
    String id = client.run("BEGIN", Map.of("session", session), true).require().text("/rows/0/0");
    return new Transaction(client, Map.of("session", session, "transaction", id));
  }

  /** Runs statements. The first failure rolls the transaction back and is returned. */
  Response execute(List<String> statements) {
    Response response = null;
    for (String sql : statements) {
      response = client.run(sql, fields, false);
      if (!response.ok()) {
        rollBack();
        break;
      }
    }
    return Objects.requireNonNull(response);
  }

  Response commit() {
    return client.run("COMMIT", fields, false);
  }

  void rollBack() {
    client.run("ROLLBACK", fields, false).require();
  }
}
