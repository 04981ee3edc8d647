package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.types.LogicalType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Warns where an engine compares the values of a {@link LogicalType} as strings. Stateless. */
public final class StringComparisons {
  private StringComparisons() {}

  /** Returns the warnings for a statement that DuckDB runs. Columns are recognized by name. */
  public static List<String> inDuckDb(ParsedStatement statement, Resolution resolution) {
    Map<String, LogicalType.Kind> columns = listColumns(resolution);
    if (columns.isEmpty()) {
      return List.of();
    }
    Set<String> warnings = new TreeSet<>();
    for (Expr.Operation operation : listOperations(statement, resolution)) {
      if (operation.operands().stream().noneMatch(StringComparisons::isUntyped)) {
        continue;
      }
      Operator operator = operation.operator();
      for (Expr operand : operation.operands()) {
        String name = operand instanceof Expr.Column column ? column.path().getLast() : "";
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
    return List.copyOf(warnings);
  }

  /** Returns the warnings for a statement that Trino runs, which sees only the stored types. */
  public static List<String> inTrino(Resolution resolution) {
    return listColumns(resolution).entrySet().stream()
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

  private static List<Expr.Operation> listOperations(
      ParsedStatement statement, Resolution resolution) {
    List<Expr.Operation> all = new ArrayList<>(statement.root().findAll(Expr.Operation.class));
    for (ResolvedRelation relation : resolution.relations().values()) {
      if (relation instanceof ResolvedRelation.ResolvedView view) {
        all.addAll(view.definition().statement().root().findAll(Expr.Operation.class));
      }
    }
    return all;
  }

  private static boolean isUntyped(Expr operand) {
    return operand instanceof Expr.Literal
        || operand instanceof Expr.Parameter
        || (operand instanceof Expr.Cast cast
            && Set.of("VARCHAR", "TEXT", "JSON").contains(cast.type().name()));
  }

  private static Map<String, LogicalType.Kind> listColumns(Resolution resolution) {
    Map<String, LogicalType.Kind> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (ResolvedRelation relation : resolution.relations().values()) {
      if (relation instanceof ResolvedRelation.ResolvedTable table) {
        table
            .types()
            .byFieldId()
            .forEach((id, type) -> columns.put(table.schema().findColumnName(id), type.kind()));
      }
    }
    return columns;
  }
}
