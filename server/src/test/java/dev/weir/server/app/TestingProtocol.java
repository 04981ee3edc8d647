package dev.weir.server.app;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.testing.TestingApi;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One session of a user on REST, Flight SQL or the PostgreSQL protocol. */
interface TestingProtocol {
  /** The columns, as name and type, that a statement announced and that it returned. */
  record Columns(List<String> described, List<String> returned) {}

  /** Describes a statement, runs it, and reads its result. */
  Columns run(String sql) throws SQLException;

  /** A session of a JDBC driver, to which an update has no columns. */
  record Driver(Connection connection) implements TestingProtocol {
    @Override
    public Columns run(String sql) throws SQLException {
      try (PreparedStatement statement = connection.prepareStatement(sql)) {
        List<String> described = columns(statement.getMetaData());
        if (!statement.execute()) {
          return new Columns(described, List.of());
        }
        try (ResultSet rows = statement.getResultSet()) {
          while (rows.next()) {
            rows.getObject(1);
          }
          return new Columns(described, columns(rows.getMetaData()));
        }
      } catch (RuntimeException failure) {
        // The Flight SQL driver does not wrap the failures of prepareStatement.
        throw new SQLException(failure);
      }
    }

    private static List<String> columns(@Nullable ResultSetMetaData result) throws SQLException {
      List<String> columns = new ArrayList<>();
      for (int i = 1; result != null && i <= result.getColumnCount(); i++) {
        columns.add(result.getColumnLabel(i) + " " + result.getColumnType(i));
      }
      return columns;
    }
  }

  /** A session of the SQL console. */
  final class Rest implements TestingProtocol {
    private final TestingApi api;
    private final ObjectNode session =
        TestingApi.JSON.createObjectNode().put("session", UUID.randomUUID().toString());

    Rest(TestingApi api) {
      this.api = api;
    }

    @Override
    public Columns run(String sql) throws SQLException {
      ObjectNode body = session.deepCopy().put("sql", sql);
      JsonNode described = TestingApi.json(api.post("/api/v1/queries/describe", body.toString()));
      body.put("origin", "CONSOLE");
      String id = TestingApi.json(api.post("/api/v1/queries", body.toString())).path("id").asText();
      JsonNode status = api.await(id);
      if (status.hasNonNull("error")) {
        throw new SQLException(status.path("error").toString());
      }
      if (sql.equals("BEGIN")) {
        session.set(
            "transaction",
            TestingApi.json(api.get("/api/v1/queries/" + id + "/rows")).at("/rows/0/0"));
      } else if (sql.equals("COMMIT") || sql.equals("ROLLBACK")) {
        session.remove("transaction");
      }
      return new Columns(columns(described), columns(status));
    }

    private static List<String> columns(JsonNode result) {
      return result
          .path("columns")
          .valueStream()
          .map(column -> column.path("name").asText() + " " + column.path("type").asText())
          .toList();
    }
  }
}
