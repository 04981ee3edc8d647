package dev.weir.engine.analyzer.check;

import dev.weir.engine.analyzer.check.ComparedValues.TableColumns;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.jspecify.annotations.Nullable;

/** Warns where an engine compares the values of a {@link LogicalType} as strings. Stateless. */
public final class StringComparisons {
  private StringComparisons() {}

  /** Returns the warnings for a statement that DuckDB runs. Columns are recognized by name. */
  public static List<String> inDuckDb(
      ParsedStatement statement, Resolution resolution, List<@Nullable Object> parameters) {
    return listWarnings(
        () -> resolution.findAll(statement, Node.class), TableColumns.of(resolution), parameters);
  }

  /** Like {@link #inDuckDb}, for a condition over one row of a table. */
  public static List<String> inCondition(Node condition, Schema schema, ColumnTypes types) {
    return listWarnings(
        () -> condition.findAll(Node.class),
        List.of(new TableColumns("", schema, types)),
        List.of());
  }

  private static List<String> listWarnings(
      Supplier<List<Node>> syntax, List<TableColumns> tables, List<@Nullable Object> parameters) {
    Map<String, LogicalType.Kind> columns = listColumns(tables);
    if (!columns.containsValue(LogicalType.Kind.ENUM)
        && !columns.containsValue(LogicalType.Kind.JSONB)) {
      return List.of();
    }
    Set<String> warnings = new TreeSet<>();
    List<Node> nodes = syntax.get();
    for (Node node : nodes) {
      if (!(node instanceof Expr.Operation operation)
          || operation.operands().stream().noneMatch(StringComparisons::isUntyped)) {
        continue;
      }
      Operator operator = operation.operator();
      for (Expr operand : operation.operands()) {
        String name =
            operand.unwidened() instanceof Expr.Column column ? column.path().getLast() : "";
        LogicalType.Kind kind = columns.get(name);
        if (kind == LogicalType.Kind.ENUM && operator.isOrdering()) {
          warnings.add(
              "The enum column %1$s is compared with a string in string order. For the order of the enum, write cast_to_type(value, %1$s)."
                  .formatted(name));
        } else if (kind == LogicalType.Kind.JSONB
            && (operator.isComparison() || operator == Operator.IN)) {
          warnings.add(
              "The JSONB column %s is compared as text, in which spaces and the order of keys matter. Write to_jsonb(value::JSON)."
                  .formatted(name));
        }
      }
    }
    ComparedValues values = new ComparedValues(nodes, tables, parameters);
    if (columns.containsValue(LogicalType.Kind.ENUM)) {
      for (ComparedValues.Comparison test : values.comparisons()) {
        if (!test.ordering()) {
          UnknownLabels.warnings(test, values).forEach(warnings::add);
        } else if (ordersDerivedEnum(test.operands(), values, columns.keySet())
            || pairsEnumWithStringColumn(test.operands(), values)) {
          warnings.add(
              "An enum value is compared with a string in string order. For the order of the enum, cast the string to the enum's type.");
        }
      }
    }
    if (columns.containsValue(LogicalType.Kind.JSONB)) {
      for (Node node : nodes) {
        if (node instanceof Expr.Call call
            && mayIndexScalar(call)
            && call.arguments().getFirst() instanceof Expr.Column column
            && columns.get(column.path().getLast()) == LogicalType.Kind.JSONB) {
          warnings.add(
              "An index into a scalar of the JSONB column %1$s gives NULL, where PostgreSQL gives the scalar. Write %1$s::jsonb."
                  .formatted(column.path().getLast()));
        }
      }
      nodes.stream()
          .flatMap(node -> listKeys(node).stream())
          .map(key -> key instanceof Expr value ? value.unwidened() : key)
          .filter(Expr.Column.class::isInstance)
          .map(Expr.Column.class::cast)
          .filter(
              key ->
                  columns.get(key.path().getLast()) == LogicalType.Kind.JSONB
                      || values.has(key, LogicalType.Kind.JSONB))
          .map(key -> key.path().getLast())
          .forEach(
              name ->
                  warnings.add(
                      "The JSONB column %s is sorted, grouped or compared as text, so 10 precedes 9, and 1.0 differs from 1. Extract a member, and cast it to its type."
                          .formatted(name)));
    }
    warnings.addAll(values.warnings());
    return List.copyOf(warnings);
  }

  /** Returns the warnings for a statement that Trino runs, which sees only the stored types. */
  public static List<String> inTrino(Resolution resolution) {
    return listColumns(TableColumns.of(resolution)).entrySet().stream()
        .filter(
            column ->
                column.getValue() == LogicalType.Kind.ENUM
                    || column.getValue() == LogicalType.Kind.INTERVAL)
        .map(
            column ->
                "Trino reads, compares and sorts the %s column %s as a string."
                    .formatted(column.getValue(), column.getKey()))
        .toList();
  }

  /** Detects an expression or a renamed column. A table's column has its own warning. */
  private static boolean ordersDerivedEnum(
      List<Expr> operands, ComparedValues values, Set<String> columns) {
    return operands.stream().anyMatch(StringComparisons::isUntyped)
        && operands.stream()
            .filter(
                each ->
                    !(each.unwidened() instanceof Expr.Column column
                        && columns.contains(column.path().getLast())))
            .anyMatch(each -> values.has(each, LogicalType.Kind.ENUM));
  }

  private static boolean pairsEnumWithStringColumn(List<Expr> operands, ComparedValues values) {
    return operands.stream().anyMatch(each -> values.has(each, LogicalType.Kind.ENUM))
        && operands.stream()
            .map(values::trace)
            .anyMatch(
                sources ->
                    !sources.isEmpty()
                        && sources.stream()
                            .allMatch(
                                source ->
                                    source.stored().typeId() == Type.TypeID.STRING
                                        && !source.has(LogicalType.Kind.ENUM)));
  }

  /** Returns the expressions that a node sorts, groups or compares with a typed value. */
  private static List<? extends Node> listKeys(Node node) {
    return switch (node) {
      case Query.Select select -> resolvePositions(select.groupBy(), select);
      case Query.OrderBy order -> resolvePositions(order.keys(), order.parent());
      case Query.OtherModifier distinct ->
          distinct.children().isEmpty() && distinct.parent() instanceof Query.Select select
              ? select.items()
              : distinct.children();
      case Expr.Call call when call.name().equals("count") && call.modified() -> call.arguments();
      case Expr.Call call when call.window() ->
          call.children().stream()
              .filter(child -> call.arguments().stream().noneMatch(each -> each == child))
              .toList();
      case Expr.Operation test when comparesValues(test) -> test.operands();
      default -> List.of();
    };
  }

  private static List<Expr> resolvePositions(List<Expr> keys, @Nullable Node query) {
    List<Expr> items = query instanceof Query.Select select ? select.items() : List.of();
    List<Expr> resolved = new ArrayList<>();
    for (Expr key : keys) {
      int position =
          key instanceof Expr.Literal number && number.text().matches("\\d{1,4}")
              ? Integer.parseInt(number.text())
              : 0;
      resolved.add(position >= 1 && position <= items.size() ? items.get(position - 1) : key);
    }
    return resolved;
  }

  private static boolean comparesValues(Expr.Operation test) {
    Operator operator = test.operator();
    return operator.isOrdering()
        || ((operator.isComparison() || operator == Operator.IN)
            && (test.operands().stream()
                    .map(Expr::unwidened)
                    .allMatch(Expr.Column.class::isInstance)
                || test.operands().stream().anyMatch(StringComparisons::isDocumentWithDigits)));
  }

  /** PostgreSQL's dialect makes a literal canonical, so that only its numbers can differ. */
  private static boolean isDocumentWithDigits(Expr operand) {
    return operand instanceof Expr.Call call
        && call.name().equals("pg_op_document")
        && call.arguments().stream()
            .anyMatch(
                each ->
                    each instanceof Expr.Literal literal
                        && literal.text().chars().anyMatch(Character::isDigit));
  }

  /** PostgreSQL treats a scalar of jsonb as an array of one element. */
  private static boolean mayIndexScalar(Expr.Call call) {
    return call.name().matches("pg_op_json(_text)?")
        && call.arguments().size() == 2
        && call.arguments().getLast() instanceof Expr.Literal index
        && index.kind() == Expr.LiteralKind.INTEGER
        && index.text().matches("0|-1");
  }

  private static boolean isUntyped(Expr operand) {
    return operand instanceof Expr.Literal
        || operand instanceof Expr.Parameter
        || ComparedValues.isBatchParameter(operand)
        || (operand instanceof Expr.Cast cast
            && Set.of("VARCHAR", "TEXT", "JSON").contains(cast.type().name()));
  }

  private static Map<String, LogicalType.Kind> listColumns(List<TableColumns> tables) {
    Map<String, LogicalType.Kind> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (TableColumns table : tables) {
      table
          .types()
          .byFieldId()
          .forEach((id, type) -> columns.put(table.schema().findColumnName(id), type.kind()));
    }
    return columns;
  }
}
