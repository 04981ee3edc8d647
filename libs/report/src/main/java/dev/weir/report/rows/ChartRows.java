package dev.weir.report.rows;

import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.ResultColumn;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a chart.
 *
 * @param columns of the rows
 * @param rows JSON, as {@link QueryHandle#writeJsonRows} writes it
 * @param truncated there are more than {@code rows}
 * @param totalRows of a truncated result, see {@link RowCounter}; null if complete or not counted
 * @param error why there are none; null when there is no reason but that there are none
 * @param result the stored result, which CSV and Excel files are written from; null in other
 *     formats and after an error
 */
public record ChartRows(
    List<ResultColumn> columns,
    String rows,
    boolean truncated,
    @Nullable Long totalRows,
    @Nullable String error,
    @Nullable QueryHandle result) {

  /** A chart whose query has failed. */
  public static ChartRows failed(String error) {
    return new ChartRows(List.of(), "[]", false, null, error, null);
  }

  /** {@code first 10 of 1,200 rows}, for a truncated result of which so many rows are shown. */
  public String describeFirst(long shown) {
    return totalRows == null
        ? String.format(Locale.ROOT, "first %,d rows; there are more", shown)
        : String.format(Locale.ROOT, "first %,d of %,d rows", shown, totalRows);
  }
}
