package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.types.LogicalType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds tests for equality of an enum column and a string that is not a label. Stateless. */
final class UnknownLabels {
  private UnknownLabels() {}

  static Stream<String> warnings(Expr.Operation test, Resolution resolution) {
    Operator operator = test.operator();
    if (operator != Operator.IN && (!operator.isComparison() || operator.isOrdering())) {
      return Stream.empty();
    }
    List<String> strings = new ArrayList<>();
    List<Expr.Column> columns = new ArrayList<>();
    for (Expr operand : test.operands()) {
      if (operand instanceof Expr.Literal literal && literal.kind() == Expr.LiteralKind.STRING) {
        strings.add(literal.text());
      } else if (operand instanceof Expr.Column column) {
        columns.add(column);
      }
    }
    return columns.stream()
        .filter(column -> !strings.isEmpty() && lacksLabel(column, strings, resolution))
        .map(
            column ->
                "The enum column %s is compared with a string that is not one of its labels, and that no row equals. Check the spelling."
                    .formatted(column.path().getLast()));
  }

  private static boolean lacksLabel(
      Expr.Column column, List<String> strings, Resolution resolution) {
    List<ResolvedTable> tables =
        resolution.relations().values().stream()
            .filter(ResolvedTable.class::isInstance)
            .map(ResolvedTable.class::cast)
            .filter(
                table ->
                    table.schema().asStruct().caseInsensitiveField(column.path().getLast()) != null)
            .toList();
    List<String> sources = listSources(column);
    List<ResolvedTable> direct =
        tables.stream()
            .filter(table -> sources.stream().anyMatch(table.name().name()::equalsIgnoreCase))
            .toList();
    // The column of a view or subquery can come from any table that has its name.
    List<ResolvedTable> candidates = direct.isEmpty() ? tables : direct;
    return !candidates.isEmpty()
        && candidates.stream().allMatch(table -> rejects(table, column.path().getLast(), strings));
  }

  private static boolean rejects(ResolvedTable table, String column, List<String> strings) {
    Map<Integer, LogicalType> types = table.types().byFieldId();
    LogicalType type = types.get(table.schema().asStruct().caseInsensitiveField(column).fieldId());
    return type != null
        && type.kind() == LogicalType.Kind.ENUM
        && !type.labels().containsAll(strings);
  }

  /** Returns the tables in the FROM clause of a column's SELECT that match its qualifier. */
  private static List<String> listSources(Expr.Column column) {
    Node outer = column;
    while (outer != null && !(outer instanceof Query.Select)) {
      outer = outer.parent();
    }
    List<String> path = column.path();
    return outer instanceof Query.Select select
        ? select.from().findAll(FromItem.Table.class).stream()
            .filter(
                table ->
                    path.size() == 1 || table.label().equalsIgnoreCase(path.get(path.size() - 2)))
            .map(table -> table.path().getLast())
            .toList()
        : List.of();
  }
}
