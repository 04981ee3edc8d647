package dev.weir.report.rows;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import java.time.ZonedDateTime;
import java.util.Map;

/** Loads the charts of a dashboard or notebook for a report. Thread-safe. */
@FunctionalInterface
public interface ChartSource {

  /**
   * Loads the charts and their queries, which will run as {@code caller}.
   *
   * @param slug identifies the dashboard or notebook
   * @param values filter or parameter values, as in a Report's {@code spec.content.filters}
   * @param asOf the instant at which all tables are read; its zone applies to queries and relative
   *     dates
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED, or BAD_REQUEST for an unknown
   *     filter or parameter or an invalid value
   */
  ReportCharts load(Caller caller, String slug, Map<String, String> values, ZonedDateTime asOf);

  /** Like the other overload, for a source that has a calendar or renders additional rows. */
  default ReportCharts load(Caller caller, String slug, ReportView view, ZonedDateTime asOf) {
    return view.output() == ReportView.Output.FILE
        ? loadForFile(caller, slug, view.values(), asOf)
        : load(caller, slug, view.values(), asOf);
  }

  /** Like {@link #load}, for a CSV or Excel file, whose cells must label totals and "Other". */
  default ReportCharts loadForFile(
      Caller caller, String slug, Map<String, String> values, ZonedDateTime asOf) {
    return load(caller, slug, values, asOf);
  }
}
