package dev.weir.web.dashboard;

import dev.weir.content.dashboard.PreparedChart;
import dev.weir.content.query.ResultOptions;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.report.ReportFormat;
import dev.weir.report.document.Document;
import dev.weir.web.api.dashboard.StructuredQueryRequest;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a chart that belongs to no dashboard, as those of a dashboard's chart.
 * Thread-safe.
 */
public final class QueryDownloads {
  private static final int TITLE_MAX = 200;

  private final StructuredQueryService queries;
  private final DashboardDownloads files;

  public QueryDownloads(StructuredQueryService queries, DashboardDownloads files) {
    this.queries = queries;
    this.files = files;
  }

  /**
   * Writes all rows of a query. Only the request's {@code rowsMax} limits them.
   *
   * @param title names the file and its sheet
   * @param format CSV or EXCEL
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST, RESULT_TOO_LARGE, or the query's failure
   */
  public Document write(
      Caller caller, StructuredQueryRequest request, @Nullable String title, ReportFormat format) {
    if (title != null && title.length() > TITLE_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'title' has more than " + TITLE_MAX + " characters.",
          "Use a shorter title.");
    }
    PreparedChart prepared = queries.prepareAny(caller, request, ResultOptions.DOWNLOAD);

    return files.write(
        "chart",
        title == null || title.isBlank() ? null : title,
        prepared,
        request.rowsMax(),
        format);
  }
}
