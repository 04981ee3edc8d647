package dev.weir.engine.trino.access;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.engine.analyzer.parse.SyntaxTree;
import dev.weir.sql.SqlText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/**
 * Translates DuckDB's syntax tree of an expression over one table to Trino's dialect. It accepts
 * only constructs whose results the differential test compares on both engines, and never copies
 * text from the original. Not thread-safe.
 */
final class ExpressionTranslator {
  /** Trino's parser and analyzer are recursive. */
  private static final int DEPTH_MAX = 60;

  private static final Pattern EXACT_NUMBER =
      Pattern.compile("-?(\\d{1,38}|\\d{0,37}\\.\\d{1,37})");

  private final Schema schema;
  private int depth;

  ExpressionTranslator(Schema schema) {
    this.schema = schema;
  }

  /**
   * Translates an expression.
   *
   * @throws UntranslatableException if the expression is outside the subset
   */
  TrinoExpression translate(JsonNode node) {
    if (++depth > DEPTH_MAX) {
      throw new UntranslatableException("more than " + DEPTH_MAX + " levels of nesting");
    }
    TrinoExpression result = dispatch(node);
    depth--;
    return result;
  }

  private TrinoExpression dispatch(JsonNode node) {
    String type = SyntaxTree.text(node, "type");
    return switch (type) {
      case "COLUMN_REF" -> column(SyntaxTree.texts(node, "column_names"));
      case "VALUE_CONSTANT" -> literal(node.path("literal"));
      case "CONJUNCTION_AND" -> join(node, " AND ");
      case "CONJUNCTION_OR" -> join(node, " OR ");
      case "OPERATOR_NOT" ->
          TrinoExpression.condition("NOT " + Conditionals.predicate(children(node).getFirst()));
      case "OPERATOR_IS_NULL" ->
          TrinoExpression.condition(children(node).getFirst().sql() + " IS NULL");
      case "OPERATOR_IS_NOT_NULL" ->
          TrinoExpression.condition(children(node).getFirst().sql() + " IS NOT NULL");
      case "COMPARE_EQUAL" -> compare(node, "=");
      case "COMPARE_NOTEQUAL" -> compare(node, "<>");
      case "COMPARE_LESSTHAN" -> compare(node, "<");
      case "COMPARE_LESSTHANOREQUALTO" -> compare(node, "<=");
      case "COMPARE_GREATERTHAN" -> compare(node, ">");
      case "COMPARE_GREATERTHANOREQUALTO" -> compare(node, ">=");
      case "COMPARE_DISTINCT_FROM" -> compare(node, "IS DISTINCT FROM");
      case "COMPARE_NOT_DISTINCT_FROM" -> compare(node, "IS NOT DISTINCT FROM");
      case "COMPARE_IN" -> Comparisons.in(children(node));
      case "COMPARE_BETWEEN" ->
          Comparisons.between(
              translate(node.path("input")),
              translate(node.path("lower")),
              translate(node.path("upper")));
      case "OPERATOR_COALESCE" -> Conditionals.coalesce(children(node));
      case "CASE_EXPR" -> choose(node);
      case "OPERATOR_CAST" -> cast(node);
      case "FUNCTION" -> call(node);
      case "SUBQUERY" -> throw new UntranslatableException("a subquery");
      default -> throw new UntranslatableException(type.replace("OPERATOR_", "").replace('_', ' '));
    };
  }

  private List<TrinoExpression> children(JsonNode node) {
    return node.path("children").valueStream().map(this::translate).toList();
  }

  private TrinoExpression column(List<String> path) {
    return schema.columns().stream()
        .filter(field -> path.size() == 1 && field.name().equalsIgnoreCase(path.getFirst()))
        .findFirst()
        .map(field -> TrinoExpression.of(SqlText.name(field.name()), field.type()))
        .orElseThrow(
            () ->
                new UntranslatableException(
                    String.join(".", path) + ", which is not a column of the table"));
  }

  private static TrinoExpression literal(JsonNode literal) {
    String text = SyntaxTree.text(literal, "text");
    String kind = SyntaxTree.text(literal, "kind");
    if ((kind.equals("INTEGER") || kind.equals("NUMERIC"))
        && EXACT_NUMBER.matcher(text).matches()) {
      return TrinoExpression.number(new BigDecimal(text));
    }
    return switch (kind) {
      case "NULL_LITERAL" -> TrinoExpression.NULL;
      case "STRING" -> TrinoExpression.string(text);
      case "BOOLEAN" -> TrinoExpression.condition(String.valueOf(Boolean.parseBoolean(text)));
      default -> throw new UntranslatableException("the literal " + text);
    };
  }

  private TrinoExpression join(JsonNode node, String operator) {
    return TrinoExpression.condition(
        children(node).stream().map(Conditionals::predicate).collect(Collectors.joining(operator)));
  }

  private TrinoExpression compare(JsonNode node, String operator) {
    return Comparisons.compare(
        translate(node.path("left")), operator, translate(node.path("right")));
  }

  private TrinoExpression choose(JsonNode node) {
    List<TrinoExpression> conditions = new ArrayList<>();
    List<TrinoExpression> results = new ArrayList<>();
    for (JsonNode check : node.path("case_checks")) {
      conditions.add(translate(check.path("when_expr")));
      results.add(translate(check.path("then_expr")));
    }
    results.add(translate(node.path("else_expr")));
    return Conditionals.choose(conditions, results);
  }

  private TrinoExpression cast(JsonNode node) {
    if (node.path("try_cast").asBoolean()) {
      throw new UntranslatableException("TRY_CAST");
    }
    return Coercions.cast(translate(node.path("child")), castType(node.path("type_expr")));
  }

  private Type castType(JsonNode type) {
    String name =
        String.join(".", SyntaxTree.texts(type.path("qualified_name"), "path"))
            .toUpperCase(Locale.ROOT);
    List<TrinoExpression> parameters =
        name.equals("DECIMAL") || name.equals("NUMERIC") ? children(type) : List.of();
    if (parameters.size() == 2
        && parameters.getFirst().literal() instanceof BigDecimal precision
        && parameters.getLast().literal() instanceof BigDecimal scale
        && precision.signum() > 0
        && scale.signum() >= 0
        && scale.compareTo(precision) <= 0
        && precision.compareTo(BigDecimal.valueOf(TrinoExpression.PRECISION_MAX)) <= 0) {
      return Types.DecimalType.of(precision.intValue(), scale.intValue());
    }
    return switch (type.path("children").isEmpty() ? name : "") {
      case "BOOLEAN", "BOOL" -> Types.BooleanType.get();
      case "INTEGER", "INT" -> Types.IntegerType.get();
      case "BIGINT" -> Types.LongType.get();
      case "DOUBLE" -> Types.DoubleType.get();
      case "VARCHAR", "TEXT", "STRING" -> Types.StringType.get();
      case "UUID" -> Types.UUIDType.get();
      case "DATE" -> Types.DateType.get();
      case "TIMESTAMP" -> Types.TimestampType.withoutZone();
      case "TIMESTAMPTZ", "TIMESTAMP WITH TIME ZONE" -> Types.TimestampType.withZone();
      default -> throw new UntranslatableException("this cast to " + name);
    };
  }

  private TrinoExpression call(JsonNode node) {
    String name =
        String.join(".", SyntaxTree.texts(node.path("qualified_name"), "path"))
            .toLowerCase(Locale.ROOT);
    JsonNode arguments = node.path("arguments");
    if (node.path("distinct").asBoolean()
        || node.path("export_state").asBoolean()
        || node.hasNonNull("filter")
        || !node.path("order_bys").path("orders").isEmpty()
        || arguments
            .valueStream()
            .anyMatch(argument -> !SyntaxTree.text(argument, "name").isEmpty())) {
      throw new UntranslatableException(
          "the function " + name + " with modifiers or named arguments");
    }
    return new FunctionCall(
            name,
            arguments
                .valueStream()
                .map(argument -> translate(argument.path("expression")))
                .toList())
        .translate();
  }
}
