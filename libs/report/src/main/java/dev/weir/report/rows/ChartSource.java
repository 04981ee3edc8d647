package dev.weir.report.rows;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import java.time.ZonedDateTime;
import java.util.Map;

/** Knows the dashboards, or the notebooks, that reports show. Thread-safe. */
@FunctionalInterface
public interface ChartSource {

  /**
   * The charts of one of them with their queries, to be run as {@code caller}.
   *
   * @param slug of the dashboard or notebook
   * @param values what its filters or parameters are set to, as {@code spec.content.filters} of a
   *     Report
   * @param asOf the instant that all tables are read at, in the time zone of the queries and of
   *     relative dates
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED, BAD_REQUEST for a filter or
   *     parameter that is not there or a value that does not fit
   */
  ReportCharts load(Caller caller, String slug, Map<String, String> values, ZonedDateTime asOf);
}
