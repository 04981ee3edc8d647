package dev.weir.engine.analyzer.check;

import dev.weir.engine.analyzer.function.NumericPlaces;
import dev.weir.engine.analyzer.function.Rounding;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.syntax.Expr;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Warns where a cast to numeric rounds a parameter. No macro can check it, because DuckDB would no
 * longer infer the parameter's type. Stateless.
 */
public final class RoundedParameters {
  private RoundedParameters() {}

  /** Returns the warnings for a statement that was translated from PostgreSQL's dialect. */
  public static List<String> warnings(
      ParsedStatement statement, List<@Nullable Object> parameters) {
    ComparedValues values = new ComparedValues(List.of(), List.of(), parameters);
    boolean rounded =
        !parameters.isEmpty()
            && statement.root().findAll(Expr.Cast.class).stream()
                .filter(cast -> sizesOf(cast.type()).equals(List.of(38, NumericPlaces.ALL)))
                .anyMatch(cast -> changes(cast, values.findValue(cast.operand())));
    return rounded ? List.of(Rounding.CONVERSION.warning()) : List.of();
  }

  /** A second cast to a decimal is also the translation of {@code round($1::numeric, 2)}. */
  private static boolean changes(Expr.Cast cast, @Nullable Object value) {
    if (!(cast.parent() instanceof Expr.Cast outer && outer.type().name().equals("DECIMAL"))) {
      return NumericPlaces.changes(value);
    }
    List<Integer> sizes = sizesOf(outer.type());
    int places = sizes.size() > 1 ? sizes.getLast() : 0;
    return places != NumericPlaces.ALL
        && NumericPlaces.listChanged(value)
            .anyMatch(number -> NumericPlaces.changes(number, Math.min(places, NumericPlaces.ALL)));
  }

  /** Returns the precision and scale of a decimal or of an array's decimals; otherwise empty. */
  private static List<Integer> sizesOf(Expr.TypeName type) {
    List<Expr> sizes = type.parameters();
    if (type.name().equals("LIST")
        && !sizes.isEmpty()
        && sizes.getFirst() instanceof Expr.TypeName element) {
      return sizesOf(element);
    }
    return sizes.stream()
        .filter(_ -> type.name().equals("DECIMAL"))
        .map(
            size ->
                size instanceof Expr.Literal number && number.text().matches("\\d\\d?")
                    ? Integer.parseInt(number.text())
                    : 0)
        .toList();
  }
}
