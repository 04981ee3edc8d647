package dev.weir.content.query;

import dev.weir.crds.query.Aggregate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One aggregate function in a measure.
 *
 * @param value the SQL of the argument; {@code *} to count rows
 * @param filter the condition of the rows to aggregate; null for all rows
 * @param rowKey the unique key of the joined table whose rows each count once, however many base
 *     rows join them; empty to aggregate base rows
 */
record AggregateCall(
    Aggregate aggregate, String value, @Nullable String filter, List<String> rowKey) {

  AggregateCall with(Aggregate other) {
    return new AggregateCall(other, value, filter, rowKey);
  }

  /** Returns the condition that a row contributes a value. */
  String contributes() {
    return Stream.concat(
            Stream.concat(Stream.of(value), rowKey.stream().limit(1))
                .map(operand -> operand + " IS NOT NULL"),
            Stream.ofNullable(filter))
        .collect(Collectors.joining(" AND "));
  }

  String sql() {
    if (!rowKey.isEmpty()) {
      return overJoinedRows();
    }
    return name()
        + (aggregate == Aggregate.COUNT_DISTINCT ? "(DISTINCT " : "(")
        + argument()
        + fraction()
        + ")"
        + (filter == null ? "" : " FILTER (WHERE " + filter + ")");
  }

  /**
   * Collects the distinct joined rows of a group. Being one expression, it needs no further pass,
   * and works in every grouping set.
   */
  private String overJoinedRows() {
    String key = rowKey.size() == 1 ? rowKey.getFirst() : "row(" + String.join(", ", rowKey) + ")";
    if (aggregate == Aggregate.COUNT) {
      return "count(DISTINCT %s) FILTER (WHERE %s)".formatted(key, contributes());
    }
    String values =
        "list_transform(list(DISTINCT {'k': %s, 'v': %s}) FILTER (WHERE %s), lambda _row: _row['v'])"
            .formatted(key, argument(), contributes());
    return "list_aggregate(%s, '%s'%s)".formatted(values, name(), fraction());
  }

  /**
   * The division makes a DECIMAL a DOUBLE. DuckDB would truncate its quantile to the column's
   * scale, so that the median of 1 and 2 would be 1.
   */
  private String argument() {
    return switch (aggregate) {
      case MEDIAN, P25, P75, P90 -> value + " / 1";
      default -> value;
    };
  }

  private String name() {
    return switch (aggregate) {
      case COUNT, COUNT_DISTINCT -> "count";
      case SUM -> "sum";
      case AVERAGE -> "avg";
      case MEDIAN -> "median";
      case MIN -> "min";
      case MAX -> "max";
      case P25, P75, P90 -> "quantile_cont";
    };
  }

  private String fraction() {
    return switch (aggregate) {
      case P25 -> ", 0.25";
      case P75 -> ", 0.75";
      case P90 -> ", 0.9";
      default -> "";
    };
  }
}
