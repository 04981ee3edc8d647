package dev.weir.engine.analyzer.rollup;

import java.util.regex.Pattern;

/**
 * An exact quantile of values that are keys of a rollup. Running totals of their counts locate the
 * values of the required ranks.
 *
 * @param index distinguishes the quantiles of one SELECT
 * @param weight the partial that counts the rows with each value
 */
record WeightedQuantile(int index, String function, Term value, String weight, String fraction) {
  private static final Pattern FRACTION = Pattern.compile("0?\\.\\d{1,9}|[01]|1\\.0");

  static boolean supports(String function, String type, String fraction) {
    return FRACTION.matcher(fraction).matches()
        && (function.equals("quantile_cont")
            ? TermTypes.isInteger(type) || type.equals("DOUBLE")
            : KeySet.fits(type, true));
  }

  /** Returns the select items that {@link #write} reads. Both windows share one sort. */
  String windows(StoredColumns stored, String partitionClause) {
    String over =
        "sum(%s) OVER (%s ORDER BY %s ROWS BETWEEN UNBOUNDED PRECEDING AND"
            .formatted(stored.shape().columnOf(weight), partitionClause, stored.write(value, true));
    return "CAST(%1$s CURRENT ROW) AS BIGINT) AS %2$s, CAST(%1$s UNBOUNDED FOLLOWING) AS BIGINT) AS %3$s"
        .formatted(over, running(), total());
  }

  /** Returns the replacement of the call. It repeats DuckDB's arithmetic step by step. */
  String write(StoredColumns stored) {
    if (function.equals("quantile") || function.equals("quantile_disc")) {
      return valueAt("ceil(" + total() + " * " + fraction + ") - 1", stored);
    }
    String rank = "((" + total() + " - 1) * CAST(" + fraction + " AS DOUBLE))";
    String low = valueAt("floor" + rank, stored);
    String high = valueAt("ceil" + rank, stored);
    String share = "min(" + rank + " - floor" + rank + ")";
    String template =
        function.equals("median")
            ? "list_aggregate([%1$s, CASE WHEN %3$s > 0 THEN %2$s END], 'median')"
            : "CASE WHEN %3$s = 0 THEN CAST(%1$s AS DOUBLE) ELSE %1$s * (1 - %3$s) + %2$s * %3$s END";
    return template.formatted(low, high, share);
  }

  /** Returns the value at a zero-based rank. */
  private String valueAt(String rank, StoredColumns stored) {
    return "min(%s) FILTER (WHERE %s > greatest(%s, 0))"
        .formatted(stored.write(value, true), running(), rank);
  }

  private String running() {
    return RollupShape.PREFIX + "c" + index;
  }

  private String total() {
    return RollupShape.PREFIX + "n" + index;
  }
}
