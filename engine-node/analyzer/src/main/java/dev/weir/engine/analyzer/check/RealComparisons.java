package dev.weir.engine.analyzer.check;

import dev.weir.engine.analyzer.check.ComparedValues.Source;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.iceberg.types.Type.TypeID;
import org.jspecify.annotations.Nullable;

/**
 * Warns where DuckDB rounds an exact number to a REAL in order to compare it, and PostgreSQL's
 * dialect has no operand to convert: in USING, for a parameter, and in a macro. Stateless.
 */
public final class RealComparisons {
  private RealComparisons() {}

  public static List<String> warnings(
      ParsedStatement statement, Resolution resolution, List<@Nullable Object> parameters) {
    Set<String> reals = listColumns(resolution, Set.of(TypeID.FLOAT));
    List<String> warnings =
        new ArrayList<>(RealArguments.warnings(statement, resolution, parameters));
    if (reals.isEmpty()) {
      return warnings;
    }
    if (parameters.stream().anyMatch(RealComparisons::isRounded)
        || statement.text().text().contains(ComparedValues.BATCH)) {
      ComparedValues values = new ComparedValues(statement, resolution, parameters);
      if (roundsParameter(values)) {
        warnings.add(
            "A parameter is rounded to single precision for its comparison with a REAL column. Cast the parameter to REAL or DOUBLE PRECISION.");
      }
      warnings.addAll(values.warnings());
    }
    if (joinsByName(statement, resolution, reals)) {
      warnings.add(
          "USING or NATURAL JOIN may compare a REAL column with an exact number in single precision. Join with ON, and cast the REAL to DOUBLE PRECISION.");
    }
    return warnings;
  }

  /** Returns whether a join may pair a REAL with an exact number that has the same name. */
  private static boolean joinsByName(
      ParsedStatement statement, Resolution resolution, Set<String> reals) {
    List<FromItem.Join> joins =
        resolution.findAll(statement, FromItem.Join.class).stream()
            .filter(join -> join.pairing() == FromItem.Pairing.NATURAL || !join.using().isEmpty())
            .toList();
    if (joins.isEmpty()) {
      return false;
    }
    List<Expr.Column> aliased =
        resolution.findAll(statement, Expr.Column.class).stream()
            // No join can see the aliases of the outermost query.
            .filter(column -> !column.alias().isEmpty() && column.parent() != statement.root())
            .toList();
    Set<String> exact =
        listColumns(resolution, Set.of(TypeID.DECIMAL, TypeID.INTEGER, TypeID.LONG));
    Set<String> shared = withAliases(reals, aliased);
    shared.retainAll(withAliases(exact, aliased));
    return !shared.isEmpty()
        && joins.stream()
            .anyMatch(
                join -> join.using().isEmpty() || join.using().stream().anyMatch(shared::contains));
  }

  private static Set<String> withAliases(Set<String> columns, List<Expr.Column> aliased) {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.addAll(columns);
    int before;
    do {
      before = names.size();
      aliased.stream()
          .filter(column -> names.contains(column.path().getLast()))
          .forEach(column -> names.add(column.alias()));
    } while (names.size() > before);
    return names;
  }

  private static boolean roundsParameter(ComparedValues values) {
    return values.comparisons().stream()
        .map(ComparedValues.Comparison::operands)
        .filter(
            operands ->
                operands.stream()
                    .anyMatch(
                        each ->
                            isRounded(values.findValue(each))
                                || values
                                    .findBatchType(each)
                                    .matches("DECIMAL|U?(INTEGER|BIGINT)")))
        .flatMap(List::stream)
        .filter(operand -> operand.unwidened() == operand)
        .flatMap(operand -> values.trace(operand).stream())
        .map(Source::stored)
        .anyMatch(type -> type.typeId() == TypeID.FLOAT);
  }

  private static boolean isRounded(@Nullable Object value) {
    return (value instanceof BigDecimal || value instanceof Long || value instanceof Integer)
        && value instanceof Number number
        && number.floatValue() != number.doubleValue();
  }

  private static Set<String> listColumns(Resolution resolution, Set<TypeID> types) {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    ComparedValues.listTables(resolution).stream()
        .flatMap(table -> table.schema().columns().stream())
        .filter(column -> types.contains(column.type().typeId()))
        .forEach(column -> names.add(column.name()));
    return names;
  }
}
