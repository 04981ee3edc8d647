package dev.weir.content.sqlchart;

import dev.weir.crds.query.Grain;
import dev.weir.sql.TokenSpan;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An expression that a structured query can group by: a column, its time grain or its bin. */
record Bucket(ColumnReference column, @Nullable Grain grain, @Nullable Double binWidth) {
  private static final Map<String, Grain> GRAINS =
      Map.of(
          "date_trunc ( 'year' , _ )", Grain.YEAR,
          "date_trunc ( 'quarter' , _ )", Grain.QUARTER,
          "date_trunc ( 'month' , _ )", Grain.MONTH,
          "date_trunc ( 'week' , _ )", Grain.WEEK,
          "date_trunc ( 'day' , _ )", Grain.DAY,
          "date_trunc ( 'hour' , _ )", Grain.HOUR,
          "cast ( _ AS date )", Grain.DAY,
          "hour ( _ )", Grain.HOUR_OF_DAY,
          "dayname ( _ )", Grain.WEEKDAY,
          "monthname ( _ )", Grain.MONTH_OF_YEAR);

  /** Recognizes an expression; empty for any other form. */
  static Optional<Bucket> of(TokenSpan expression) {
    return ColumnReference.of(expression)
        .map(column -> new Bucket(column, null, null))
        .or(() -> withGrain(expression))
        .or(() -> withGrain(expression, "_ : : date", Grain.DAY))
        .or(() -> withBins(expression));
  }

  boolean isPlain() {
    return grain == null && binWidth == null;
  }

  private static Optional<Bucket> withGrain(TokenSpan expression) {
    return GRAINS.entrySet().stream()
        .flatMap(form -> withGrain(expression, form.getKey(), form.getValue()).stream())
        .findFirst();
  }

  private static Optional<Bucket> withGrain(TokenSpan expression, String pattern, Grain grain) {
    return expression
        .match(pattern)
        .flatMap(parts -> ColumnReference.of(parts.getFirst()))
        .map(column -> new Bucket(column, grain, null));
  }

  /** Requires a whole width: with a fraction, SQL and structured queries round differently. */
  private static Optional<Bucket> withBins(TokenSpan expression) {
    return expression
        .match("floor ( _ / _ ) * _")
        .filter(parts -> parts.get(1).sameAs(parts.get(2)))
        .filter(parts -> parts.get(1).compact().matches("[1-9]\\d{0,14}"))
        .flatMap(
            parts ->
                ColumnReference.of(parts.getFirst())
                    .map(
                        column ->
                            new Bucket(column, null, Double.valueOf(parts.get(1).compact()))));
  }
}
