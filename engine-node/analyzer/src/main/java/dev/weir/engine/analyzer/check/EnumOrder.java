package dev.weir.engine.analyzer.check;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.iceberg.Schema;

/** Finds the comparisons of a policy in which DuckDB would order an enum as a string. Immutable. */
public final class EnumOrder {
  private static final Set<String> EXTREMES = Set.of("greatest", "least");

  /** The labels of the enum columns, by name. */
  private final Map<String, List<String>> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  public EnumOrder(ResolvedRelation relation, Resolution resolution) {
    addColumns(relation, resolution);
  }

  public EnumOrder(Schema schema, ColumnTypes types) {
    addColumns(schema, types);
  }

  private void addColumns(Schema schema, ColumnTypes types) {
    types.byFieldId().forEach((id, type) -> add(schema.findColumnName(id), type));
  }

  private void addColumns(ResolvedRelation relation, Resolution resolution) {
    if (relation instanceof ResolvedRelation.ResolvedTable table) {
      addColumns(table.schema(), table.types());
    } else if (relation instanceof ResolvedRelation.ResolvedView view) {
      for (int i = 0; i < view.columns().size(); i++) {
        LogicalType type = view.definition().types().byFieldId().get(i + 1);
        if (type != null) {
          add(view.columns().get(i), type);
        }
      }
      // The types of the sources may have changed since the view was created.
      view.definition().statement().tables().values().stream()
          .map(reference -> resolution.key(reference, view))
          .distinct()
          .flatMap(key -> Stream.ofNullable(resolution.relations().get(key)))
          .forEach(source -> addColumns(source, resolution));
    }
  }

  private void add(String column, LogicalType type) {
    if (type.kind() == LogicalType.Kind.ENUM) {
      columns.put(column, type.labels());
    }
  }

  /** Returns whether an expression orders an enum against a value of another type. */
  public boolean isLostIn(ParsedStatement expression) {
    return expression.root().findAll(Expr.class).stream()
        .anyMatch(
            node ->
                switch (node) {
                  case Expr.Operation operation ->
                      operation.operator().isOrdering() && mixesTypes(operation.operands());
                  case Expr.Call call ->
                      EXTREMES.contains(call.name()) && mixesTypes(call.arguments());
                  default -> false;
                });
  }

  private boolean mixesTypes(List<Expr> operands) {
    return operands.stream().flatMap(this::listLabels).distinct().count() > 1;
  }

  /** Returns the labels of each value that an operand can return; no labels for other types. */
  private Stream<List<String>> listLabels(Expr operand) {
    return switch (operand) {
      case Expr.Column column ->
          Stream.of(columns.getOrDefault(column.path().getLast(), List.of()));
      case Expr.Cast cast when cast.type().name().equals("ENUM") ->
          Stream.of(
              cast.type().findAll(Expr.Literal.class).stream().map(Expr.Literal::text).toList());
      case Expr.Case choice -> choice.results().stream().flatMap(this::listLabels);
      case Expr.Operation choice when choice.operator() == Operator.COALESCE ->
          choice.operands().stream().flatMap(this::listLabels);
      // Its order would change with the column's type, as in an earlier snapshot, so it equals no
      // type.
      case Expr.Call call when call.name().equals("cast_to_type") ->
          Stream.of(List.of(), List.of(call.name()));
      case Expr.Call call when call.name().equals("if") ->
          call.arguments().stream().skip(1).flatMap(this::listLabels);
      case Expr.Call call when call.name().matches("greatest|least|ifnull|nullif") ->
          call.arguments().stream().flatMap(this::listLabels);
      default -> Stream.of(List.of());
    };
  }
}
