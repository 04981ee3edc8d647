package dev.weir.engine.execution.duckdb;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.query.TypeGuess;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.duckdb.DuckDBConnection;

/**
 * Finds where a type that {@link ParameterTypes} has guessed can change a value, as DOUBLE does in
 * {@code id + $1}. That is the case if the query's plan has more lossy casts than it has with a
 * harmless type. Single-use.
 */
final class GuessedTypes {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Set<String> LONG_INTEGERS =
      Set.of("BIGINT", "UBIGINT", "HUGEINT", "UHUGEINT");
  private static final int DOUBLE_DIGITS = 15;

  /** A plan takes about a hundred times as many characters as its query. */
  private static final int QUERY_CHARACTERS_MAX = 50_000;

  private static final int PLAN_CHARACTERS_MAX = 5_000_000;

  /** With more guesses of one type, a lossy cast is attributed to all of them. */
  private static final int SEPARATE_PLANS_MAX = 10;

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

  private final DuckDBConnection connection;
  private final String sql;
  private final Map<Integer, String> known;
  private final Map<Integer, String> guesses;

  /**
   * @param known the types that were not inferred, by one-based parameter number
   * @param guesses the guessed types, by the same numbers
   */
  GuessedTypes(
      DuckDBConnection connection,
      String sql,
      Map<Integer, String> known,
      Map<Integer, String> guesses) {
    this.connection = connection;
    this.sql = sql;
    this.known = known;
    this.guesses = guesses;
  }

  /** Returns the parameters whose guessed or resulting type can change a value, by number. */
  Map<Integer, TypeGuess> listLossy() {
    Map<Integer, TypeGuess> lossy = new TreeMap<>();
    for (Hazard hazard : HAZARDS) {
      List<Integer> guessed =
          guesses.keySet().stream()
              .filter(number -> hazard.guess().equals(guesses.get(number)))
              .toList();
      long casts = guessed.isEmpty() ? 0 : countLossyCasts(hazard, List.of()).orElse(-1);
      if (casts < 0) {
        guessed.forEach(number -> lossy.put(number, TypeGuess.UNCHECKED));
      } else if (casts > 0) {
        List<Integer> causes = listCauses(hazard, guessed, casts);
        causes.forEach(number -> lossy.put(number, hazard.cause()));
        listDependent(hazard, causes).forEach(number -> lossy.put(number, hazard.cause()));
      }
    }
    return lossy;
  }

  /** Lists the guesses that add a lossy cast while the others have the harmless type. */
  private List<Integer> listCauses(Hazard hazard, List<Integer> guessed, long casts) {
    long unavoidable = countLossyCasts(hazard, guessed).orElse(0);
    if (guessed.size() == 1 || guessed.size() > SEPARATE_PLANS_MAX) {
      return casts > unavoidable ? guessed : List.of();
    }
    return guessed.stream()
        .filter(
            number -> {
              List<Integer> others = guessed.stream().filter(each -> !each.equals(number)).toList();
              return countLossyCasts(hazard, others).orElse(casts) > unavoidable;
            })
        .toList();
  }

  /** Lists the parameters that inherit a guess, as the second does in {@code id + $1 = $2}. */
  private List<Integer> listDependent(Hazard hazard, List<Integer> causes) {
    if (causes.isEmpty()) {
      return List.of();
    }
    try {
      List<String> actual = inferTypes(hazard, List.of());
      List<String> harmless = inferTypes(hazard, causes);
      return IntStream.range(0, actual.size())
          .filter(
              i -> actual.get(i).equals(hazard.guess()) && !harmless.get(i).equals(hazard.guess()))
          .mapToObj(i -> i + 1)
          .toList();
    } catch (SQLException rejected) {
      return List.of();
    }
  }

  /**
   * Returns the types of all parameters.
   *
   * @param replaced the guesses that get the hazard's harmless type
   */
  private List<String> inferTypes(Hazard hazard, List<Integer> replaced) throws SQLException {
    Map<Integer, String> types = new HashMap<>(known);
    types.putAll(guesses);
    replaced.forEach(number -> types.put(number, hazard.harmless()));
    return ParameterTypes.find(connection, sql, types);
  }

  /** Returns empty if the plan is too large, or DuckDB cannot serialize it. */
  private OptionalLong countLossyCasts(Hazard hazard, List<Integer> replaced) {
    if (sql.length() > QUERY_CHARACTERS_MAX) {
      return OptionalLong.empty();
    }
    try {
      // DuckDB has no plan for a query while the type of any parameter is open.
      JsonNode plan =
          readPlan(connection, ParameterTypes.withCasts(sql, inferTypes(hazard, replaced)));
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
