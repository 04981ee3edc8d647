package dev.weir.engine.execution.statement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.execution.duckdb.BoundPlan;
import dev.weir.engine.execution.parameter.ParameterBinding;
import dev.weir.engine.execution.parameter.ParameterTypes;
import dev.weir.engine.session.QueryContext;
import dev.weir.sql.EditedText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns where a statement gives decimals a common type, as in a CASE, and DuckDB drops the decimal
 * places that do not fit into 38 digits. The statement is bound over the caller's views without
 * rows, and its {@link BoundPlan} is searched for such a cast. Stateless.
 */
final class RoundingCasts {
  /** The kinds of SQL in a plan. A plan does not name its views, so a limit marks each part. */
  enum Part {
    /** A table, row filter or mask, of which nothing is reported. */
    POLICY,
    /** Retains DuckDB's meaning, so only a set operation over stars is reported. */
    DUCKDB,
    POSTGRES;

    private static final long FIRST_LIMIT = 7_432_000_000_000L;

    /** A macro becomes a part of the statement or view that calls it, so it cannot be marked. */
    static Part of(boolean translated, Resolution resolution) {
      return translated
              || resolution.macros().stream().anyMatch(macro -> macro.definition().translated())
          ? POSTGRES
          : DUCKDB;
    }

    /** Returns a query with the same columns, whose plan shows that it is this kind of part. */
    String mark(String query) {
      return "SELECT * FROM (%s\n) LIMIT %s"
          .formatted(this == POSTGRES ? markCasts(query) : query, limit());
    }

    /** Returns the part that begins at a node of this part; otherwise this one. */
    private Part enter(JsonNode node) {
      long limit = node.path("limit_val").path("constant_integer").asLong();
      return limit < FIRST_LIMIT
          ? this
          : Stream.of(values()).filter(part -> part.limit() == limit).findAny().orElse(this);
    }

    @SuppressWarnings("EnumOrdinal") // A mark is never stored.
    private long limit() {
      return FIRST_LIMIT + ordinal();
    }
  }

  private static final Set<String> SET_OPERATIONS =
      Set.of("LOGICAL_UNION", "LOGICAL_EXCEPT", "LOGICAL_INTERSECT");
  private static final int DIGITS_MAX = 38;
  private static final String HINT =
      " Cast the operands of CASE, COALESCE, UNION, IN, % and the like to one numeric(p, s).";
  private static final String ROUNDED =
      "A decimal may be rounded to a common type of at most 38 digits." + HINT;
  private static final String UNCHECKED =
      "The statement is too complex to check whether its decimals retain their decimal places."
          + HINT;

  private RoundingCasts() {}

  /**
   * Returns the warning of a statement, which costs one binding if it has {@link LongDecimals}.
   *
   * @throws dev.weir.contracts.error.WeirException if the statement does not bind, or its client
   *     cannot receive the warning
   */
  static Optional<Warning> find(
      SessionFactory sessions,
      QueryContext context,
      ParsedStatement statement,
      Resolution resolution) {
    if (!LongDecimals.mayBeRounded(statement, resolution, context)) {
      return Optional.empty();
    }
    try (DuckSession session = sessions.openMarked(context, statement, resolution)) {
      Part root = Part.of(LongDecimals.isTranslated(statement, context), resolution);
      JsonNode plan = readPlan(session, context.request().parameters()).orElse(null);
      if (plan != null && !rounds(plan, root, LongDecimals.combinesStars(statement, resolution))) {
        return Optional.empty();
      }
      Warning warning = WarningCode.ROUNDED_VALUE.of(plan == null ? UNCHECKED : ROUNDED);
      // A translated view keeps its dialect in every session.
      QueryContext reader = resolution.hasTranslatedView() ? context.withTranslated(true) : context;
      return Optional.of(reader.checkDifference(warning));
    }
  }

  /** The binder never adds a TRY_CAST, so the plan distinguishes the casts that a query has. */
  private static String markCasts(String query) {
    return EditedText.replaceTokens(query, token -> token.isWord("CAST") ? "TRY_CAST" : null);
  }

  private static Optional<JsonNode> readPlan(DuckSession session, List<@Nullable Object> values) {
    // A PIVOT has other columns without rows.
    if (session.hasDataDependentColumns()
        || session.sql().length() > BoundPlan.QUERY_CHARACTERS_MAX) {
      return Optional.empty();
    }
    String sql = session.sql();
    Connection connection = session.connection();
    try {
      if (!values.isEmpty()) {
        sql =
            ParameterTypes.withCasts(
                sql,
                ParameterTypes.find(session.connection(), sql, numberTypes(connection, values)));
      }
      Optional<JsonNode> plan = BoundPlan.read(connection, markCasts(sql));
      if (plan.isEmpty()) {
        // If the statement is invalid, its error replaces the warning.
        var unused = session.prepared();
      }
      return plan;
    } catch (SQLException failure) {
      throw session.failure(failure);
    }
  }

  /** Returns the types with which the numbers among the values are bound, by parameter number. */
  private static Map<Integer, String> numberTypes(
      Connection connection, List<@Nullable Object> values) throws SQLException {
    Map<Integer, String> types = new HashMap<>();
    try (PreparedStatement statement = connection.prepareStatement("SELECT typeof(?)")) {
      for (int i = 0; i < values.size(); i++) {
        if (values.get(i) instanceof Number) {
          ParameterBinding.bind(statement, values.subList(i, i + 1));
          try (ResultSet rows = statement.executeQuery()) {
            boolean unused = rows.next();
            types.put(i + 1, rows.getString(1));
          }
        }
      }
    }
    return types;
  }

  private static boolean rounds(JsonNode node, Part outer, boolean stars) {
    Part part = outer.enter(node);
    boolean found =
        switch (part) {
          case POLICY -> false;
          case DUCKDB -> stars && roundsSetOperand(node);
          case POSTGRES -> dropsPlaces(node) || isFloatRemainder(node);
        };
    return found
        || node.valueStream()
            .filter(JsonNode::isContainerNode)
            .anyMatch(child -> rounds(child, part, stars));
  }

  private static boolean roundsSetOperand(JsonNode node) {
    return SET_OPERATIONS.contains(node.path("type").asText())
        && node.path("children")
            .valueStream()
            .flatMap(operand -> operand.path("expressions").valueStream())
            .anyMatch(RoundingCasts::dropsPlaces);
  }

  private static boolean dropsPlaces(JsonNode node) {
    JsonNode from = BoundPlan.sourceOf(node).path("type_info");
    JsonNode to = BoundPlan.targetOf(node).path("type_info");
    return isAddedCast(node)
        && to.path("width").asInt() == DIGITS_MAX
        && to.path("scale").asInt() < from.path("scale").asInt()
        && !isEmptyArray(node);
  }

  /** DuckDB computes a remainder as a DOUBLE if its decimals have no exact common type. */
  private static boolean isFloatRemainder(JsonNode node) {
    return calls(node, "%")
        && node.path("children")
            .valueStream()
            .allMatch(
                operand ->
                    isAddedCast(operand)
                        && BoundPlan.sourceOf(operand).path("id").asText().equals("DECIMAL")
                        && BoundPlan.targetOf(operand).path("id").asText().equals("DOUBLE"));
  }

  /** Detects {@code ARRAY[]::numeric[]}, whose macros invoke a lambda function with the array. */
  private static boolean isEmptyArray(JsonNode node) {
    JsonNode operands = node.path("children");
    return BoundPlan.isCast(node) || (calls(node, "invoke") && operands.size() == 2)
        ? isEmptyArray(operands.path(operands.size() - 1))
        : calls(node, "list_value") && operands.isEmpty();
  }

  private static boolean calls(JsonNode node, String function) {
    JsonNode path = node.path("qname").path("path");
    return path.path(path.size() - 1).asText().equals(function);
  }

  /**
   * The binder gives a cast that it adds the position of the operand. If the operand has lost its
   * position, as a column does, the cast is assumed to be added.
   */
  private static boolean isAddedCast(JsonNode node) {
    int operandLength = node.path("children").path(0).path("query_location_length").asInt();
    return BoundPlan.isCast(node)
        && !node.path("function_data").path("try_cast").asBoolean()
        && (operandLength == 0 || operandLength == node.path("query_location_length").asInt());
  }
}
