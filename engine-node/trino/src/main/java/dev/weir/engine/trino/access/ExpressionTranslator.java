package dev.weir.engine.trino.access;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.sql.SqlText;
import java.math.BigDecimal;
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
  TrinoExpression translate(Expr node) {
    if (++depth > DEPTH_MAX) {
      throw new UntranslatableException("more than " + DEPTH_MAX + " levels of nesting");
    }
    TrinoExpression result = dispatch(node);
    depth--;
    return result;
  }

  private TrinoExpression dispatch(Expr node) {
    return switch (node) {
      case Expr.Column column -> column(column.path());
      case Expr.Literal literal -> literal(literal);
      case Expr.Operation operation -> operation(operation);
      case Expr.Case choice -> Conditionals.choose(all(choice.conditions()), all(choice.results()));
      case Expr.Cast cast when cast.tryCast() -> throw new UntranslatableException("TRY_CAST");
      case Expr.Cast cast -> Coercions.cast(translate(cast.operand()), castType(cast.type()));
      case Expr.Call call when !call.window() -> call(call);
      case Expr.Subquery _ -> throw new UntranslatableException("a subquery");
      default -> throw new UntranslatableException(node.origin().toString());
    };
  }

  private TrinoExpression operation(Expr.Operation operation) {
    List<Expr> operands = operation.operands();
    return switch (operation.operator()) {
      case AND -> join(operands, " AND ");
      case OR -> join(operands, " OR ");
      case NOT ->
          TrinoExpression.condition(
              "NOT " + Conditionals.predicate(translate(operands.getFirst())));
      case IS_NULL -> TrinoExpression.condition(translate(operands.getFirst()).sql() + " IS NULL");
      case IS_NOT_NULL ->
          TrinoExpression.condition(translate(operands.getFirst()).sql() + " IS NOT NULL");
      case EQUAL -> compare(operands, "=");
      case NOT_EQUAL -> compare(operands, "<>");
      case LESS -> compare(operands, "<");
      case LESS_OR_EQUAL -> compare(operands, "<=");
      case GREATER -> compare(operands, ">");
      case GREATER_OR_EQUAL -> compare(operands, ">=");
      case DISTINCT_FROM -> compare(operands, "IS DISTINCT FROM");
      case NOT_DISTINCT_FROM -> compare(operands, "IS NOT DISTINCT FROM");
      case IN -> Comparisons.in(all(operands));
      case BETWEEN ->
          Comparisons.between(
              translate(operands.get(0)), translate(operands.get(1)), translate(operands.get(2)));
      case COALESCE -> Conditionals.coalesce(all(operands));
      case GROUPING, ARRAY, SUBSCRIPT, SLICE, FIELD, OTHER ->
          throw new UntranslatableException(operation.origin().toString());
    };
  }

  private List<TrinoExpression> all(List<Expr> nodes) {
    return nodes.stream().map(this::translate).toList();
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

  private static TrinoExpression literal(Expr.Literal literal) {
    String text = literal.text();
    return switch (literal.kind()) {
      case NULL_LITERAL -> TrinoExpression.NULL;
      case STRING -> TrinoExpression.string(text);
      case BOOLEAN -> TrinoExpression.condition(String.valueOf(Boolean.parseBoolean(text)));
      case INTEGER, NUMERIC, OTHER -> {
        if (literal.kind() == Expr.LiteralKind.OTHER || !EXACT_NUMBER.matcher(text).matches()) {
          throw new UntranslatableException("the literal " + text);
        }
        yield TrinoExpression.number(new BigDecimal(text));
      }
    };
  }

  private TrinoExpression join(List<Expr> operands, String operator) {
    return TrinoExpression.condition(
        all(operands).stream().map(Conditionals::predicate).collect(Collectors.joining(operator)));
  }

  private TrinoExpression compare(List<Expr> operands, String operator) {
    return Comparisons.compare(translate(operands.get(0)), operator, translate(operands.get(1)));
  }

  private Type castType(Expr.TypeName type) {
    String name = type.name();
    List<TrinoExpression> parameters =
        name.equals("DECIMAL") || name.equals("NUMERIC") ? all(type.parameters()) : List.of();
    if (parameters.size() == 2
        && parameters.getFirst().literal() instanceof BigDecimal precision
        && parameters.getLast().literal() instanceof BigDecimal scale
        && precision.signum() > 0
        && scale.signum() >= 0
        && scale.compareTo(precision) <= 0
        && precision.compareTo(BigDecimal.valueOf(TrinoExpression.PRECISION_MAX)) <= 0) {
      return Types.DecimalType.of(precision.intValue(), scale.intValue());
    }
    return switch (type.parameters().isEmpty() ? name : "") {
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

  private TrinoExpression call(Expr.Call call) {
    String name = String.join(".", call.path()).toLowerCase(Locale.ROOT);
    boolean named = !call.argumentNames().stream().allMatch(String::isEmpty);
    if (call.modified() || call.filter() != null || named) {
      throw new UntranslatableException(
          "the function " + name + " with modifiers or named arguments");
    }
    return new FunctionCall(name, all(call.arguments())).translate();
  }
}
