package dev.weir.content.query;

import dev.weir.crds.query.Aggregate;
import org.jspecify.annotations.Nullable;

/**
 * One aggregate function in a measure.
 *
 * @param value the SQL of the argument; {@code *} to count rows
 * @param filter the condition of the rows to aggregate; null for all rows
 */
record AggregateCall(Aggregate aggregate, String value, @Nullable String filter) {

  AggregateCall with(Aggregate other) {
    return new AggregateCall(other, value, filter);
  }

  String sql() {
    // The division makes a DECIMAL a DOUBLE. DuckDB would truncate its quantile to the column's
    // scale, so that the median of 1 and 2 would be 1.
    String call =
        switch (aggregate) {
          case COUNT -> "count(%s)";
          case COUNT_DISTINCT -> "count(DISTINCT %s)";
          case SUM -> "sum(%s)";
          case AVERAGE -> "avg(%s)";
          case MEDIAN -> "median(%s / 1)";
          case MIN -> "min(%s)";
          case MAX -> "max(%s)";
          case P25 -> "quantile_cont(%s / 1, 0.25)";
          case P75 -> "quantile_cont(%s / 1, 0.75)";
          case P90 -> "quantile_cont(%s / 1, 0.9)";
        };
    return call.formatted(value) + (filter == null ? "" : " FILTER (WHERE " + filter + ")");
  }
}
