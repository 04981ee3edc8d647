package dev.weir.report.rows;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import java.time.ZonedDateTime;

/** Loads the charts of a dashboard or notebook for a report. Thread-safe. */
@FunctionalInterface
public interface ChartSource {

  /**
   * Loads the charts and their queries, which will run as {@code caller}, in the calendar of the
   * page.
   *
   * @param slug identifies the dashboard or notebook
   * @param asOf the instant at which all tables are read, and relative dates are resolved
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED, or BAD_REQUEST for an unknown
   *     filter or parameter or an invalid value
   */
  ReportCharts load(Caller caller, String slug, ReportView view, ZonedDateTime asOf);
}
