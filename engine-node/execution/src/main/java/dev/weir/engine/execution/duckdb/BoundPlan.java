package dev.weir.engine.execution.duckdb;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * DuckDB's logical plan of a query before optimization, as JSON. It has the type of every
 * expression, and the casts that the binder added. Stateless.
 */
public final class BoundPlan {
  public static final String CAST = "OPERATOR_CAST";

  /** A plan takes about a hundred times as many characters as its query. */
  public static final int QUERY_CHARACTERS_MAX = 50_000;

  private static final int PLAN_CHARACTERS_MAX = 5_000_000;
  private static final ObjectMapper JSON = new ObjectMapper();

  private BoundPlan() {}

  /**
   * Binds a query without running it. Returns empty if it does not bind, the type of a parameter is
   * open, or the plan is too large or cannot be serialized.
   */
  public static Optional<JsonNode> read(Connection connection, String sql) {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT left(json_serialize_plan(?::VARCHAR, skip_null := true, skip_empty := true), ?)")) {
      statement.setString(1, sql);
      statement.setInt(2, PLAN_CHARACTERS_MAX);
      try (ResultSet rows = statement.executeQuery()) {
        boolean unused = rows.next();
        // The plan of a query with a BIGNUM constant is an empty string.
        return Optional.of(JSON.readTree(rows.getString(1)))
            .filter(plan -> !plan.isMissingNode() && !plan.path("error").asBoolean());
      }
    } catch (SQLException | JsonProcessingException unavailable) {
      return Optional.empty();
    }
  }

  public static boolean isCast(JsonNode node) {
    return node.path("type").asText().equals(CAST);
  }

  /** Returns the type that a cast converts, or that of its elements if it is a list. */
  public static JsonNode sourceOf(JsonNode cast) {
    return elementOf(cast.path("arguments").path(0));
  }

  /** Like {@link #sourceOf}, for the type of the result. */
  public static JsonNode targetOf(JsonNode cast) {
    return elementOf(cast.path("return_type"));
  }

  private static JsonNode elementOf(JsonNode type) {
    JsonNode element = type.path("type_info").path("child_type");
    return element.isMissingNode() ? type : elementOf(element);
  }
}
