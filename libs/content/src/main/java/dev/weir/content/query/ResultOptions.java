package dev.weir.content.query;

import dev.weir.crds.chart.ChartType;
import dev.weir.crds.query.StructuredQuery;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The form of a structured query's result. No option changes the value of a measure.
 *
 * @param labels whether the cells of "Other" and of totals contain a label instead of NULL
 * @param markIncomplete whether a query by period returns {@link CompiledQuery#INCOMPLETE}
 * @param fillPeriods whether the result is drawn on a time axis, which needs rows for empty periods
 * @param markBeginning whether a comparison also returns {@link CompiledQuery#BEGINS}; needs {@code
 *     markIncomplete} or {@code labels}
 * @param comparisonNote a caveat of the query's comparisons, which becomes a notice and, with
 *     {@code labels}, a column
 */
public record ResultOptions(
    boolean labels,
    boolean markIncomplete,
    boolean fillPeriods,
    boolean markBeginning,
    @Nullable String comparisonNote) {
  /** The result for API clients, and of the SQL that users see. */
  public static final ResultOptions PLAIN = new ResultOptions(false, false, false);

  public static final ResultOptions FILE = forFile(false);

  private static final Set<ChartType> WITH_AXIS =
      Set.of(ChartType.TIME_SERIES, ChartType.LINE, ChartType.AREA, ChartType.BAR);

  /** Creates options without a note. */
  public ResultOptions(boolean labels, boolean markIncomplete, boolean fillPeriods) {
    this(labels, markIncomplete, fillPeriods, false, null);
  }

  public ResultOptions withComparisonNote(@Nullable String note) {
    return new ResultOptions(labels, markIncomplete, fillPeriods, markBeginning, note);
  }

  /** Returns the options for a file. Marking is optional, because it adds a column. */
  public static ResultOptions forFile(@Nullable Boolean markIncomplete) {
    return new ResultOptions(true, Boolean.TRUE.equals(markIncomplete), false, true, null);
  }

  /** Returns the options for plain rows that mark the periods that are compared only in part. */
  public static ResultOptions markingComparisons(StructuredQuery query) {
    return new ResultOptions(false, QueryCompiler.comparesPeriods(query), false, true, null);
  }

  /**
   * Returns the options for a result that Weir draws.
   *
   * @param type null if unknown
   */
  public static ResultOptions forDisplay(@Nullable ChartType type) {
    return new ResultOptions(false, true, type != null && WITH_AXIS.contains(type), true, null);
  }
}
