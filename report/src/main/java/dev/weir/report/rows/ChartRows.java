package dev.weir.report.rows;

import dev.weir.contracts.query.ResultColumn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a chart.
 *
 * @param columns of the rows
 * @param rows JSON, as {@link dev.weir.contracts.query.QueryHandle#writeJsonRows} writes it
 * @param truncated there are more
 * @param totalRows of a truncated result, see {@link RowCounter}; null if complete or not counted
 * @param error why there are none; null when there is no reason but that there are none
 */
public record ChartRows(
    List<ResultColumn> columns,
    String rows,
    boolean truncated,
    @Nullable Long totalRows,
    @Nullable String error) {

  /** Rows whose total was not counted. */
  public ChartRows(
      List<ResultColumn> columns, String rows, boolean truncated, @Nullable String error) {
    this(columns, rows, truncated, null, error);
  }
}
