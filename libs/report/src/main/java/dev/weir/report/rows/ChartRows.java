package dev.weir.report.rows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.weir.access.GuestColumns;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.ResultColumn;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The query result of one chart.
 *
 * @param columns the result columns
 * @param rows the rows as JSON, in the format of {@link QueryHandle#writeJsonRows}
 * @param truncated whether the result has more rows than {@code rows}
 * @param totalRows total row count of a truncated result (see {@link RowCounter}); null if complete
 *     or not counted
 * @param error the error message if the query failed, otherwise null
 * @param result the stored result from which CSV and Excel files are written; null for other
 *     formats and after an error
 */
public record ChartRows(
    List<ResultColumn> columns,
    String rows,
    boolean truncated,
    @Nullable Long totalRows,
    @Nullable String error,
    @Nullable QueryHandle result) {

  /** Creates the result of a chart whose query failed. */
  public static ChartRows failed(String error) {
    return new ChartRows(List.of(), "[]", false, null, error, null);
  }

  /** Returns a copy with the column names that its viewer sees. */
  public ChartRows renamed(GuestColumns names) {
    return new ChartRows(names.apply(columns), rows, truncated, totalRows, error, result);
  }

  /** Returns a copy without the last column, if it has this name. */
  ChartRows withoutLastColumn(String name) {
    int last = columns.size() - 1;
    if (last < 0 || !columns.get(last).name().equals(name)) {
      return this;
    }
    JsonNode cells = InternalJson.readTree(JsonMappers.STRICT, rows);
    cells.forEach(row -> ((ArrayNode) row).remove(last));
    return new ChartRows(
        columns.subList(0, last), cells.toString(), truncated, totalRows, error, result);
  }

  /** Describes a truncated result, for example {@code first 10 of 1,200 rows}. */
  public String describeFirst(long shown) {
    return totalRows == null
        ? String.format(Locale.ROOT, "first %,d rows; there are more", shown)
        : String.format(Locale.ROOT, "first %,d of %,d rows", shown, totalRows);
  }
}
