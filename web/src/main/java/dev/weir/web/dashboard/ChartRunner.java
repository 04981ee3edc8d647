package dev.weir.web.dashboard;

import dev.weir.access.GuestColumns;
import dev.weir.content.dashboard.ChartQuery;
import dev.weir.content.dashboard.ChartRemarks;
import dev.weir.content.dashboard.PreparedChart;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStats;
import dev.weir.crds.dashboard.Chart;
import dev.weir.report.rows.RowCounter;
import dev.weir.web.model.ModelFailures;
import dev.weir.web.rows.EncodedRows;
import dev.weir.web.rows.RowsEncoder;
import java.util.Locale;
import java.util.function.Supplier;

/** Runs the query of a chart and encodes its rows. */
final class ChartRunner {
  private ChartRunner() {}

  /**
   * Runs a query.
   *
   * @param pivot whether the result must be complete, because a missing row would look like an
   *     empty cell
   * @throws WeirException RESULT_TOO_LARGE for such a result, or the query's failure
   */
  static EncodedRows run(QueryGateway gateway, PreparedChart chart, boolean pivot) {
    return run(gateway, chart, pivot, GuestColumns.UNCHANGED);
  }

  /** Runs the query of a dashboard's chart. */
  static EncodedRows run(QueryGateway gateway, PreparedChart chart, Chart definition) {
    return run(gateway, chart, ChartQuery.isPivot(definition), columnNames(chart, definition));
  }

  private static EncodedRows run(
      QueryGateway gateway, PreparedChart chart, boolean pivot, GuestColumns names) {
    QueryRequest query = request(chart, pivot);
    QueryHandle result = explained(gateway, chart, () -> gateway.runForJson(query));
    QueryStats stats = result.status().stats();
    if (stats.truncated() && pivot) {
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          String.format(
              Locale.ROOT, "The pivot table has more than %,d cells.", ChartQuery.PIVOT_CELLS_MAX),
          "Add a filter, use a coarser time grain, or limit a field to its top values.");
    }
    Long totalRows = stats.truncated() ? RowCounter.count(gateway, query) : null;
    return RowsEncoder.encode(
        result,
        Math.toIntExact(query.rowsMax()),
        totalRows,
        ChartRemarks.of(chart, result.status()),
        query.caller(),
        names);
  }

  /** Returns the names under which the caller sees the columns of a dashboard's chart. */
  static GuestColumns columnNames(PreparedChart chart, Chart definition) {
    QueryRequest query = chart.request();
    return query.caller().hasGuestName()
        ? GuestColumns.redact(
            query.caller(), JsonMappers.STRICT.valueToTree(definition), query.sql())
        : GuestColumns.UNCHANGED;
  }

  /** Returns the request that {@link #run} sends. */
  static QueryRequest request(PreparedChart chart, boolean pivot) {
    return pivot ? chart.request().withRowsMax(ChartQuery.PIVOT_CELLS_MAX) : chart.request();
  }

  /** Runs a step, and explains the failure of a structured query in terms of its source. */
  static <T> T explained(QueryGateway gateway, PreparedChart chart, Supplier<T> step) {
    try {
      return step.get();
    } catch (WeirException e) {
      PreparedChart.Structured structured = chart.structured();
      throw structured == null
          ? e
          : ModelFailures.explain(
              gateway, chart.request(), structured.source(), structured.compiled(), e);
    }
  }
}
