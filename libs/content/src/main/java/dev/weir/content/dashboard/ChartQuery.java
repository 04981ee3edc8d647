package dev.weir.content.dashboard;

import dev.weir.content.query.ResultOptions;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.query.Calculation;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.crds.reference.ObjectRef;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the query request for a chart from the request's filter values. Pure functions. */
public final class ChartQuery {
  /** Row limit of a chart that does not set its own. */
  static final int ROWS_DEFAULT = 10_000;

  /** Highest row limit that a request may specify. */
  static final int ROWS_MAX = 100_000;

  /** Maximum number of cells of a structured pivot table, including its totals. */
  public static final int PIVOT_CELLS_MAX = 20_000;

  private ChartQuery() {}

  /** Returns whether a chart is a pivot table or has totals, and has a structured query. */
  public static boolean isPivot(Chart chart) {
    return chart.structuredQuery() != null
        && (chart.type() == ChartType.PIVOT_TABLE || chart.structuredQuery().totals() != null);
  }

  /**
   * Builds the request for a statement of a chart.
   *
   * @param request options; null for the defaults
   * @throws WeirException BAD_REQUEST for an invalid option
   */
  static QueryRequest of(
      Caller caller,
      LoadedDashboard dashboard,
      Chart chart,
      @Nullable ChartDataRequest request,
      String statement,
      List<TableFilter> filters) {
    ObjectRef cluster = dashboard.spec().computeClusterRef();
    return new QueryRequest(
        caller,
        statement,
        List.of(),
        filters,
        dashboard.spec().namespace(),
        new Origin(Origin.Kind.DASHBOARD, dashboard.slug().label(), chart.name()),
        cluster == null ? null : cluster.name(),
        asOf(request == null ? null : request.asOf()),
        0,
        rowsMax(request == null ? null : request.rowsMax(), chart.limit()),
        request == null || !Boolean.TRUE.equals(request.refresh()));
  }

  /**
   * Returns the number of rows to fetch to render a chart, as in the web UI. This may exceed the
   * chart's {@code limit}: for bar and pie charts that limit counts categories, not rows, so the
   * rendering code applies it after the fetch.
   */
  public static int rowsToRender(Chart chart) {
    if (drawsGrid(chart)) {
      return ROWS_MAX;
    }
    return Math.max(
        isPivot(chart) ? PIVOT_CELLS_MAX : ROWS_DEFAULT, chart.limit() == null ? 0 : chart.limit());
  }

  /**
   * Returns whether a chart has a row for every period of several series, however few have data.
   */
  private static boolean drawsGrid(Chart chart) {
    StructuredQuery query = chart.structuredQuery();
    return query != null
        && ResultOptions.forDisplay(chart.type()).fillPeriods()
        && query.dimensions().size() > 1
        && query.measures().stream()
            .anyMatch(
                measure ->
                    measure.calculation() == Calculation.RUNNING_TOTAL
                        || measure.calculation() == Calculation.MOVING_AVERAGE);
  }

  /** Parses a request's {@code asOf} field. Returns null, meaning now, if it is absent. */
  public static @Nullable Instant asOf(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return null;
    }
    try {
      return Instant.parse(text.trim());
    } catch (DateTimeParseException e) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'asOf' is not a valid timestamp: " + text,
          "Use ISO 8601, for example 2026-11-21T09:41:07Z.",
          e);
    }
  }

  /**
   * Returns the row limit of a request.
   *
   * @param chartLimit applies if no limit is requested; null for the default
   * @throws WeirException BAD_REQUEST if the requested limit is out of range
   */
  public static long rowsMax(@Nullable Integer requested, @Nullable Integer chartLimit) {
    if (requested == null) {
      return chartLimit == null ? ROWS_DEFAULT : chartLimit;
    }
    if (requested < 1 || requested > ROWS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'rowsMax' is out of range: " + requested + ".",
          "Use a number from 1 to " + ROWS_MAX + ", or omit 'rowsMax'.");
    }
    return requested;
  }
}
