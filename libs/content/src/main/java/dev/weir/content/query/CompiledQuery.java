package dev.weir.content.query;

import dev.weir.crds.chart.ValueFormat;
import dev.weir.crds.model.ModelJoin;
import java.util.List;
import java.util.Map;

/**
 * The SQL of a structured query. The result has the dimensions, then the measures, then {@link
 * #GROUPING} if the query has totals or an "Other" group, and then {@link #INCOMPLETE} if it was
 * requested and the query groups by period, followed by {@link #BEGINS} in a comparison.
 *
 * @param formats default display formats by result column
 * @param titles the titles that the model declares for the fields, joins and measures that the
 *     query names, by those names
 * @param notices caveats to show with the result
 * @param additive the result columns that are plain sums or counts, so that the value under a
 *     filter is a part of the value without it
 * @param joins the joins of the model that the statement uses
 * @param comparedRanges the date ranges that a query without periods compares
 */
public record CompiledQuery(
    String sql,
    Map<String, ValueFormat> formats,
    Map<String, String> titles,
    List<String> notices,
    List<String> additive,
    List<ModelJoin> joins,
    List<ComparedRange> comparedRanges) {

  /**
   * A date range and the earlier range that it is compared with. The bounds are inclusive ISO
   * dates, or timestamps with an exclusive end if the range does not consist of whole days.
   *
   * @param notice the notice that describes the ranges, which a client may replace with its own
   */
  public record ComparedRange(
      String first, String last, String earlierFirst, String earlierLast, String notice) {}

  /**
   * The result column with one character for each dimension: {@code v} for a value, which may be
   * NULL, {@code o} for "Other" and {@code t} for a total.
   */
  public static final String GROUPING = "_grouping";

  /**
   * The result column that marks the rows of an incomplete period with the last day that the period
   * covers, as an ISO date string. It is NULL in other rows.
   */
  public static final String INCOMPLETE = "_incomplete";

  /** The notice of a result whose incomplete periods are not marked. */
  public static final String INCOMPLETE_PERIODS =
      "The current period, and those at the ends of the data or of a date filter, may be incomplete.";

  /**
   * The result column with the first day of the data, as an ISO date string, in the rows whose
   * earlier period contains that day but starts before it. It is NULL in other rows.
   */
  public static final String BEGINS = "_begins";
}
