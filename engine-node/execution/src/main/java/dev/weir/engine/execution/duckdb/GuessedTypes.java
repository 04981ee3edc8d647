package dev.weir.engine.execution.duckdb;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.query.TypeGuess;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import org.duckdb.DuckDBConnection;

/**
 * Warns where a type that {@link ParameterTypes} has guessed can change a value, as DOUBLE does in
 * {@code id + $1}. That is the case if the query's plan has more lossy casts than it has with a
 * harmless type. Stateless.
 */
final class GuessedTypes {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Set<String> LONG_INTEGERS =
      Set.of("BIGINT", "UBIGINT", "HUGEINT", "UHUGEINT");
  private static final int DOUBLE_DIGITS = 15;

  /** A plan takes about a hundred times as many characters as its query. */
  private static final int QUERY_CHARACTERS_MAX = 50_000;

  private static final int PLAN_CHARACTERS_MAX = 5_000_000;

  /**
   * @param isLossy tests the source and target type of a cast
   */
  private record Hazard(
      String guess, String harmless, BiPredicate<JsonNode, JsonNode> isLossy, TypeGuess cause) {}

  private static final List<Hazard> HAZARDS =
      List.of(
          new Hazard(
              "DOUBLE",
              "INTEGER",
              (from, to) -> exceedsDouble(from) && nameOf(to).equals("DOUBLE"),
              TypeGuess.FLOAT),
          new Hazard(
              "TIMESTAMP",
              "TIMESTAMPTZ",
              (from, to) ->
                  nameOf(from).equals("TIMESTAMP") && nameOf(to).startsWith("TIMESTAMP WITH"),
              TypeGuess.TIMESTAMP));

  private GuessedTypes() {}

  /**
   * Returns the warnings for a query.
   *
   * @param known the types that were not inferred, by one-based parameter number
   * @param guesses the guessed types, by the same numbers
   */
  static List<String> warnings(
      DuckDBConnection connection,
      String sql,
      Map<Integer, String> known,
      Map<Integer, String> guesses) {
    List<String> warnings = new ArrayList<>();
    for (Hazard hazard : HAZARDS) {
      if (guesses.containsValue(hazard.guess())) {
        Map<Integer, String> actual = new HashMap<>(known);
        Map<Integer, String> harmless = new HashMap<>(known);
        actual.putAll(guesses);
        guesses.forEach(
            (number, type) ->
                harmless.put(number, type.equals(hazard.guess()) ? hazard.harmless() : type));
        OptionalLong casts = countLossyCasts(connection, sql, actual, hazard);
        if (casts.isEmpty()) {
          warnings.add(TypeGuess.UNCHECKED.warning());
        } else if (casts.getAsLong() > 0
            && casts.getAsLong() > countLossyCasts(connection, sql, harmless, hazard).orElse(0)) {
          warnings.add(hazard.cause().warning());
        }
      }
    }
    return warnings;
  }

  /** Returns empty if the plan is too large, or DuckDB cannot serialize it. */
  private static OptionalLong countLossyCasts(
      DuckDBConnection connection, String sql, Map<Integer, String> types, Hazard hazard) {
    if (sql.length() > QUERY_CHARACTERS_MAX) {
      return OptionalLong.empty();
    }
    try {
      // DuckDB has no plan for a query while the type of any parameter is open.
      List<String> all = ParameterTypes.find(connection, sql, types);
      JsonNode plan = readPlan(connection, ParameterTypes.withCasts(sql, all));
      return plan.path("error").asBoolean()
          ? OptionalLong.empty()
          : OptionalLong.of(countLossyCasts(plan, hazard));
    } catch (SQLException | JsonProcessingException unavailable) {
      return OptionalLong.empty();
    }
  }

  private static long countLossyCasts(JsonNode node, Hazard hazard) {
    boolean lossy =
        node.path("type").asText().equals("OPERATOR_CAST")
            && hazard
                .isLossy()
                .test(
                    elementOf(node.path("arguments").path(0)), elementOf(node.path("return_type")));
    long count = lossy ? 1 : 0;
    for (JsonNode child : node) {
      count += countLossyCasts(child, hazard);
    }
    return count;
  }

  private static JsonNode readPlan(DuckDBConnection connection, String sql)
      throws SQLException, JsonProcessingException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT left(json_serialize_plan(?::VARCHAR, skip_null := true, skip_empty := true), ?)")) {
      statement.setString(1, sql);
      statement.setInt(2, PLAN_CHARACTERS_MAX);
      try (ResultSet rows = statement.executeQuery()) {
        boolean unused = rows.next();
        return JSON.readTree(rows.getString(1));
      }
    }
  }

  private static JsonNode elementOf(JsonNode type) {
    JsonNode element = type.path("type_info").path("child_type");
    return element.isMissingNode() ? type : elementOf(element);
  }

  private static String nameOf(JsonNode type) {
    return type.path("id").asText();
  }

  private static boolean exceedsDouble(JsonNode type) {
    return LONG_INTEGERS.contains(nameOf(type))
        || type.path("type_info").path("width").asInt() > DOUBLE_DIGITS;
  }
}
