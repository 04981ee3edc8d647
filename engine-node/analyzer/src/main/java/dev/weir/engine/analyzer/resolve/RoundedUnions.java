package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.List;
import org.apache.iceberg.types.Types.DecimalType;

/**
 * Warns where a set operation over stars may combine a wide decimal with a quotient. DuckDB drops
 * the decimal places that do not fit into 38 digits. Columns are not traced, so the warning can be
 * needless. Stateless.
 */
public final class RoundedUnions {
  /** Leaves room for the 18 decimal places of a quotient. */
  private static final int INTEGER_DIGITS_MAX = 20;

  private static final DecimalType QUOTIENT = DecimalType.of(38, 18);
  private static final String QUOTIENT_MACROS = "pg_op_(divide(_once)?|average|numeric)";

  private RoundedUnions() {}

  public static List<String> warnings(ParsedStatement statement, Resolution resolution) {
    if (resolution.visible().values().stream().noneMatch(RoundedUnions::hasWideDecimal)
        || resolution.findAll(statement, Expr.Star.class).stream()
            .noneMatch(RoundedUnions::isOperand)) {
      return List.of();
    }
    boolean divides = calls(statement, QUOTIENT_MACROS);
    List<ResolvedRelation> quotients =
        resolution.visible().values().stream().filter(RoundedUnions::hasQuotient).toList();
    return resolution.visible().values().stream()
        .filter(RoundedUnions::hasWideDecimal)
        .filter(wide -> divides || quotients.stream().anyMatch(other -> !isAlike(wide, other)))
        .map(wide -> wide.name().toString())
        .sorted()
        .limit(1)
        .map(
            name ->
                "A UNION, INTERSECT or EXCEPT over * may round values to the scale of a decimal column of %s. List the columns, and cast the decimals to one type."
                    .formatted(name))
        .toList();
  }

  private static boolean isOperand(Expr.Star star) {
    return star.parent() instanceof Query.Select select
        && select.parent() instanceof Query.SetOperation
        && !(select.from() instanceof FromItem.Values);
  }

  private static boolean hasWideDecimal(ResolvedRelation relation) {
    return relation instanceof ResolvedView view
        ? calls(view.definition().statement(), "pg_op_multiply(_once)?")
        : listDecimals(relation).stream()
            .anyMatch(type -> type.precision() - type.scale() > INTEGER_DIGITS_MAX);
  }

  private static boolean hasQuotient(ResolvedRelation relation) {
    return relation instanceof ResolvedView view
        ? calls(view.definition().statement(), QUOTIENT_MACROS)
        : listDecimals(relation).contains(QUOTIENT);
  }

  /** The columns of tables with the same decimal types are assumed to line up. */
  private static boolean isAlike(ResolvedRelation wide, ResolvedRelation other) {
    return wide.name().equals(other.name())
        || (wide instanceof ResolvedTable && listDecimals(wide).equals(listDecimals(other)));
  }

  private static List<DecimalType> listDecimals(ResolvedRelation relation) {
    return relation instanceof ResolvedTable table
        ? table.schema().columns().stream()
            .filter(column -> column.type() instanceof DecimalType)
            .filter(column -> !table.types().byFieldId().containsKey(column.fieldId()))
            .map(column -> (DecimalType) column.type())
            .toList()
        : List.of();
  }

  private static boolean calls(ParsedStatement statement, String macros) {
    return statement.root().findAll(Expr.Call.class).stream()
        .anyMatch(call -> call.name().matches(macros));
  }
}
