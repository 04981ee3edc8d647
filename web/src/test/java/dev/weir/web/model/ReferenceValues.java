package dev.weir.web.model;

import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** The filters and aggregates of {@link ReferenceEvaluator}, on the rows of {@link RandomSales}. */
final class ReferenceValues {
  private ReferenceValues() {}

  /** Returns whether every filter holds, or another filter of its group. */
  static boolean passes(List<QueryFilter> filters, Function<String, Object> row) {
    return filters.stream()
        .allMatch(
            filter ->
                filters.stream()
                    .filter(other -> isAlternative(filter, other))
                    .anyMatch(other -> matches(other, row.apply(other.field()))));
  }

  static boolean isAlternative(QueryFilter filter, QueryFilter other) {
    return filter.equals(other) || (filter.group() != null && filter.group().equals(other.group()));
  }

  static boolean matches(QueryFilter filter, Object value) {
    boolean listed =
        value == null ? Boolean.TRUE.equals(filter.withNull()) : filter.values().contains(value);
    return switch (filter.operator()) {
      case IN -> listed;
      case NOT_IN -> !listed;
      case IS_NULL -> value == null;
      case IS_NOT_NULL -> value != null;
      case GREATER_THAN ->
          value instanceof Double number && number > Double.parseDouble(filter.values().getFirst());
      case RANGE ->
          value instanceof Double number
              && number >= Double.parseDouble(filter.min())
              && number <= Double.parseDouble(filter.max());
      case DATE_RANGE ->
          value instanceof ZonedDateTime time
              && (filter.min() == null
                  || !time.toLocalDate().isBefore(LocalDate.parse(filter.min())))
              && (filter.max() == null
                  || !time.toLocalDate().isAfter(LocalDate.parse(filter.max())));
      case CONTAINS ->
          value instanceof String text
              && text.toLowerCase(Locale.ROOT)
                  .contains(filter.values().getFirst().toLowerCase(Locale.ROOT));
      default -> throw new IllegalArgumentException(filter.toString());
    };
  }

  /** Returns whether a measure is 0 without rows. */
  static boolean isAdditive(QueryMeasure measure) {
    return measure.aggregate() == null
        ? measure.measure().equals("margin")
        : Set.of(Aggregate.SUM, Aggregate.COUNT, Aggregate.COUNT_DISTINCT)
            .contains(measure.aggregate());
  }

  static Double aggregate(QueryMeasure measure, List<Map<String, Object>> rows) {
    if (measure.aggregate() != null) {
      return aggregate(measure.aggregate(), measure.field(), rows);
    }
    Double revenue = aggregate(Aggregate.SUM, "net", rows);
    if (measure.measure().equals("order_value")) {
      return divide(
          revenue, (double) rows.stream().filter(row -> "paid".equals(row.get("status"))).count());
    }
    List<Map<String, Object>> risky =
        rows.stream()
            .filter(
                row ->
                    "void".equals(row.get("status"))
                        || (row.get("amount") instanceof Double amount && amount > 60))
            .toList();
    return Objects.requireNonNullElse(revenue, 0.0)
        - Objects.requireNonNullElse(aggregate(Aggregate.SUM, "region.fee", risky), 0.0);
  }

  private static Double aggregate(
      Aggregate aggregate, String field, List<Map<String, Object>> rows) {
    String table =
        field.startsWith("region") ? "region" : field.startsWith("customer") ? "customer" : null;
    Set<Object> seen = new HashSet<>();
    List<Object> values =
        rows.stream()
            .filter(row -> table == null || seen.add(row.get(table)))
            .map(row -> row.get(field))
            .filter(Objects::nonNull)
            .toList();
    if (aggregate == Aggregate.COUNT || aggregate == Aggregate.COUNT_DISTINCT) {
      return (double) (aggregate == Aggregate.COUNT ? values.size() : new HashSet<>(values).size());
    }
    double[] sorted = values.stream().mapToDouble(value -> (Double) value).sorted().toArray();
    if (sorted.length == 0) {
      return null;
    }
    return switch (aggregate) {
      case SUM -> Arrays.stream(sorted).sum();
      case AVERAGE -> Arrays.stream(sorted).sum() / sorted.length;
      case MIN -> quantile(sorted, 0);
      case P25 -> quantile(sorted, 0.25);
      case MEDIAN -> quantile(sorted, 0.5);
      case P75 -> quantile(sorted, 0.75);
      case P90 -> quantile(sorted, 0.9);
      default -> quantile(sorted, 1);
    };
  }

  private static double quantile(double[] sorted, double fraction) {
    double position = fraction * (sorted.length - 1);
    int below = (int) position;
    return sorted[below] + (position - below) * (sorted[(int) Math.ceil(position)] - sorted[below]);
  }

  static Double divide(Double dividend, Double divisor) {
    return dividend == null || divisor == null || divisor == 0 ? null : dividend / divisor;
  }

  static Double subtract(Double first, Double second) {
    return first == null || second == null ? null : first - second;
  }
}
