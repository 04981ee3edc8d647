package dev.weir.content.query;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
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
  /** The result that the server itself reads, and of the SQL that users see. */
  public static final ResultOptions PLAIN = new ResultOptions(false, false, false);

  /** The file of a report or a notebook cell, which marks periods only in a comparison. */
  public static final ResultOptions FILE = new ResultOptions(true, false, false, true, null);

  /** The download of a chart. */
  public static final ResultOptions DOWNLOAD = new ResultOptions(true, true, false, true, null);

  private static final Set<ChartType> WITH_AXIS =
      Set.of(ChartType.TIME_SERIES, ChartType.LINE, ChartType.AREA, ChartType.BAR);

  /** Creates options without a note. */
  public ResultOptions(boolean labels, boolean markIncomplete, boolean fillPeriods) {
    this(labels, markIncomplete, fillPeriods, false, null);
  }

  public ResultOptions withComparisonNote(@Nullable String note) {
    return new ResultOptions(labels, markIncomplete, fillPeriods, markBeginning, note);
  }

  /**
   * Checks the field {@code markIncomplete} of a request.
   *
   * @throws WeirException BAD_REQUEST if it is false
   */
  public static void requireMarking(@Nullable Boolean markIncomplete) {
    if (Boolean.FALSE.equals(markIncomplete)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "Incomplete periods are always marked, so 'markIncomplete' cannot be false.",
          "Delete the field, and skip the columns that follow the measures.");
    }
  }

  /** Returns the options for plain rows that mark the periods that are compared only in part. */
  public static ResultOptions markingComparisons(StructuredQuery query) {
    return new ResultOptions(false, QueryCompiler.comparesPeriods(query), false, true, null);
  }

  /**
   * Returns the options for the rows of a chart.
   *
   * @param type null if unknown
   */
  public static ResultOptions forDisplay(@Nullable ChartType type) {
    return new ResultOptions(false, true, type != null && WITH_AXIS.contains(type), true, null);
  }
}
