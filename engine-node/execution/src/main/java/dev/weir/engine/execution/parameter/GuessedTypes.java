package dev.weir.engine.execution.parameter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.query.TypeGuess;
import dev.weir.engine.execution.duckdb.BoundPlan;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.duckdb.DuckDBConnection;

/**
 * Finds where a type that {@link ParameterTypes} has guessed can change a value, as DOUBLE does in
 * {@code id + $1}. That is the case if the query's plan has a lossy cast that it does not have with
 * a harmless type.
 */
final class GuessedTypes {
  private static final Set<String> LONG_INTEGERS =
      Set.of("BIGINT", "UBIGINT", "HUGEINT", "UHUGEINT", "BIGNUM");
  private static final int DOUBLE_DIGITS = 15;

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
              TypeGuess.ROUNDING_NUMBER),
          new Hazard(
              "TIMESTAMP",
              "TIMESTAMPTZ",
              (from, to) ->
                  nameOf(from).equals("TIMESTAMP") && nameOf(to).startsWith("TIMESTAMP WITH"),
              TypeGuess.LOCAL_TIMESTAMP));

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

  /** Returns the risk of each guess that has one, by parameter number. */
  Map<Integer, TypeGuess> assess() {
    Map<Integer, TypeGuess> risks = new TreeMap<>();
    guesses.forEach(
        (number, type) -> {
          if (type.equals("DOUBLE")) {
            risks.put(number, TypeGuess.NUMBER);
          }
        });
    for (Hazard hazard : HAZARDS) {
      List<Integer> guessed =
          guesses.keySet().stream()
              .filter(number -> hazard.guess().equals(guesses.get(number)))
              .toList();
      if (guessed.isEmpty()) {
        continue;
      }
      Optional<List<String>> rounded = findLossyInputs(hazard, List.of());
      if (rounded.isEmpty()) {
        guessed.forEach(number -> risks.put(number, TypeGuess.UNCHECKED));
      } else if (!rounded.get().isEmpty()) {
        listCauses(hazard, guessed, rounded.get())
            .forEach(number -> risks.put(number, hazard.cause()));
      }
    }
    return risks;
  }

  /**
   * Lists the guesses that cause a lossy cast of the plan while the others have the harmless type.
   *
   * @param actual the inputs of the plan's lossy casts
   */
  private List<Integer> listCauses(Hazard hazard, List<Integer> guessed, List<String> actual) {
    List<String> unavoidable = findLossyInputs(hazard, guessed).orElse(List.of());
    Set<String> avoidable = listExcess(actual, unavoidable);
    if (avoidable.isEmpty()) {
      return List.of();
    }
    if (guessed.size() == 1 || guessed.size() > SEPARATE_PLANS_MAX) {
      return guessed;
    }
    return guessed.stream()
        .filter(
            number -> {
              List<Integer> others = guessed.stream().filter(each -> !each.equals(number)).toList();
              List<String> alone = findLossyInputs(hazard, others).orElse(actual);
              return !Collections.disjoint(listExcess(alone, unavoidable), avoidable);
            })
        .toList();
  }

  /** Returns the inputs that occur more often than in the baseline. */
  private static Set<String> listExcess(List<String> inputs, List<String> baseline) {
    Map<String, Integer> excess = new HashMap<>();
    inputs.forEach(input -> excess.merge(input, 1, Integer::sum));
    baseline.forEach(input -> excess.merge(input, -1, Integer::sum));
    excess.values().removeIf(count -> count <= 0);
    return excess.keySet();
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

  /**
   * Returns the inputs of all lossy casts, or empty if the plan is too large or DuckDB cannot
   * serialize it.
   */
  private Optional<List<String>> findLossyInputs(Hazard hazard, List<Integer> replaced) {
    if (sql.length() > BoundPlan.QUERY_CHARACTERS_MAX) {
      return Optional.empty();
    }
    try {
      // DuckDB has no plan for a query while the type of any parameter is open.
      JsonNode plan =
          BoundPlan.read(connection, ParameterTypes.withCasts(sql, inferTypes(hazard, replaced)))
              .orElse(null);
      if (plan == null) {
        return Optional.empty();
      }
      List<String> inputs = new ArrayList<>();
      collectLossyInputs(plan, hazard, false, inputs);
      return Optional.of(inputs);
    } catch (SQLException unavailable) {
      return Optional.empty();
    }
  }

  /**
   * Adds the columns and constants below lossy casts, under names that all plans share. Also adds
   * each cast, because converting the operands loses more than converting their difference.
   */
  private static void collectLossyInputs(
      JsonNode node, Hazard hazard, boolean belowLossyCast, List<String> inputs) {
    boolean lossy = belowLossyCast;
    if (BoundPlan.isCast(node)
        && hazard.isLossy().test(BoundPlan.sourceOf(node), BoundPlan.targetOf(node))) {
      lossy = true;
      inputs.add(BoundPlan.CAST);
    }
    if (lossy && node.has("expression_class") && !node.has("children")) {
      inputs.add(node.path("type").asText() + node.path("alias") + node.path("index"));
    }
    for (JsonNode child : node) {
      collectLossyInputs(child, hazard, lossy, inputs);
    }
  }

  private static String nameOf(JsonNode type) {
    return type.path("id").asText();
  }

  private static boolean exceedsDouble(JsonNode type) {
    return LONG_INTEGERS.contains(nameOf(type))
        || type.path("type_info").path("width").asInt() > DOUBLE_DIGITS;
  }
}
