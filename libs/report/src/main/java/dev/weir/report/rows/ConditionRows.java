package dev.weir.report.rows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.types.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The rows that an alert condition checks.
 *
 * @param columns the result columns
 * @param rows each row as a JSON array
 */
public record ConditionRows(List<ResultColumn> columns, List<JsonNode> rows) {
  /** Maximum number of rows that a condition's query may return. */
  public static final int ROWS_MAX = 100_000;

  /** The column of a structured query that has a {@code t} for each dimension that is totaled. */
  private static final String GROUPING = "_grouping";

  /** The names of the column that marks a chart's incomplete periods, in rows and in files. */
  private static final List<String> INCOMPLETE = List.of("_incomplete", "incomplete_through");

  private static final List<String> BEGINS = List.of("_begins", "data_begins");

  /**
   * Reads the result of a successful query.
   *
   * @throws WeirException RESULT_TOO_LARGE if it is truncated, because some rows would not be
   *     checked
   */
  public static ConditionRows read(QueryHandle result) {
    QueryStatus status = result.status();
    if (status.stats().truncated()) {
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          String.format(
              Locale.ROOT,
              "The condition's query exceeds the limit of %,d rows.",
              status.stats().rowsReturned()),
          "Aggregate in the condition's query, for example with max() or min().");
    }
    return of(status.columns(), result.readJsonRows(JsonMappers.STRICT, ROWS_MAX));
  }

  /** Creates the rows from a JSON array of rows, without a chart's totals and subtotals. */
  public static ConditionRows of(List<ResultColumn> columns, JsonNode rows) {
    int grouping = columns.stream().map(ResultColumn::name).toList().indexOf(GROUPING);
    return new ConditionRows(
        columns,
        rows.valueStream().filter(row -> !row.path(grouping).asText().contains("t")).toList());
  }

  /** Returns the last day that a row's period covers, if the chart marks it as incomplete. */
  public Optional<String> findIncompleteThrough(int row) {
    return findMarker(INCOMPLETE, row);
  }

  /** Returns the first day of the data, if it is partway through the earlier period of a row. */
  public Optional<String> findBeginning(int row) {
    return findMarker(BEGINS, row);
  }

  private Optional<String> findMarker(List<String> names, int row) {
    return IntStream.range(0, columns.size())
        .boxed()
        .filter(i -> names.contains(columns.get(i).name()))
        .findFirst()
        .map(i -> rows.get(row).path(i).textValue());
  }

  /** Returns the positions of the numeric columns. */
  public static List<Integer> numericColumns(List<ResultColumn> columns) {
    return IntStream.range(0, columns.size())
        .filter(i -> SqlType.of(columns.get(i).type()).isNumber())
        .boxed()
        .toList();
  }

  /**
   * Returns the position of a chart's numeric column.
   *
   * @throws WeirException BAD_REQUEST if there is none with this name
   */
  public static int numericColumn(List<ResultColumn> columns, String name) {
    List<Integer> numeric = numericColumns(columns);
    List<String> names = numeric.stream().map(i -> columns.get(i).name()).toList();
    if (!names.contains(name)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The condition's chart has no numeric column '" + name + "'.",
          names.isEmpty()
              ? "Choose a chart that shows a number."
              : "Choose one of: " + String.join(", ", names) + ".");
    }
    return numeric.get(names.indexOf(name));
  }
}
