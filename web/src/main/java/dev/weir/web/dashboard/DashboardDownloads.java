package dev.weir.web.dashboard;

import dev.weir.access.GuestColumns;
import dev.weir.access.GuestDisclosure;
import dev.weir.content.dashboard.ChartCompiler;
import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.content.dashboard.ChartQuery;
import dev.weir.content.dashboard.ChartRemarks;
import dev.weir.content.dashboard.DashboardChartSource;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.DashboardView;
import dev.weir.content.dashboard.DrillRequest;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.PreparedChart;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.report.ReportFormat;
import dev.weir.crds.validation.ReportRules;
import dev.weir.queue.NewJob;
import dev.weir.report.document.ChartFileRequest;
import dev.weir.report.document.Document;
import dev.weir.report.document.DocumentWriter;
import dev.weir.report.rows.ChartRows;
import dev.weir.report.rows.ReportCharts;
import dev.weir.report.rows.ReportReader;
import dev.weir.report.rows.ReportView;
import dev.weir.report.rows.ResultRows;
import dev.weir.web.api.dashboard.DashboardPdfRequest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates dashboard downloads with the same writers as reports. Thread-safe. */
public final class DashboardDownloads {
  private final DashboardLoader library;
  private final ChartCompiler compiler;
  private final QueryGateway gateway;
  private final ReportReader reader;
  private final DocumentWriter writer;
  private final RenderJobs jobs;

  public DashboardDownloads(
      DashboardLoader library,
      ChartCompiler compiler,
      QueryGateway gateway,
      ReportReader reader,
      DocumentWriter writer,
      RenderJobs jobs) {
    this.compiler = compiler;
    this.library = library;
    this.gateway = gateway;
    this.reader = reader;
    this.writer = writer;
    this.jobs = jobs;
  }

  /**
   * Writes all rows of a chart's query, regardless of how many the chart displays. Only the
   * request's {@code rowsMax} limits them.
   *
   * @param format CSV or EXCEL
   * @param request filters and options; null for the defaults
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST, RESULT_TOO_LARGE, or the query's failure
   */
  public Document chart(
      Caller caller,
      String slug,
      String name,
      ReportFormat format,
      @Nullable ChartDataRequest request) {
    LoadedDashboard dashboard = library.load(caller, slug).parsed();
    Chart chart = dashboard.chart(name);
    DashboardView view = compiler.view(caller, dashboard, request);
    PreparedChart prepared = view.chartForDownload(name);
    return write(
        name,
        chart.title(),
        prepared,
        rowsMax(request),
        format,
        ChartRunner.columnNames(prepared, chart),
        view);
  }

  /**
   * Writes all rows of a drill-down. Only the {@code rowsMax} of its view limits them.
   *
   * @param format CSV or EXCEL
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST, RESULT_TOO_LARGE, or the query's failure
   */
  public Document drill(
      Caller caller,
      String slug,
      String name,
      ReportFormat format,
      @Nullable DrillRequest request) {
    DrillRequest drill = Objects.requireNonNullElse(request, new DrillRequest(null, null, null));
    LoadedDashboard dashboard = library.load(caller, slug).parsed();
    DashboardView view = compiler.view(caller, dashboard, drill.view());
    PreparedChart prepared = view.drillForFile(name, drill);
    return write(
        name,
        dashboard.chart(name).title(),
        prepared,
        rowsMax(drill.view()),
        format,
        GuestColumns.UNCHANGED,
        view);
  }

  private static @Nullable Integer rowsMax(@Nullable ChartDataRequest request) {
    return request == null ? null : request.rowsMax();
  }

  Document write(
      String name,
      @Nullable String title,
      PreparedChart prepared,
      @Nullable Integer rowsMax,
      ReportFormat format) {
    return write(name, title, prepared, rowsMax, format, GuestColumns.UNCHANGED, null);
  }

  private Document write(
      String name,
      @Nullable String title,
      PreparedChart prepared,
      @Nullable Integer rowsMax,
      ReportFormat format,
      GuestColumns names,
      @Nullable DashboardView view) {
    QueryRequest limited = prepared.request();
    QueryRequest query = rowsMax == null ? limited.withRowsMax(0) : limited;
    QueryHandle result =
        GuestDisclosure.guard(
            query.caller(),
            () -> ChartRunner.explained(gateway, prepared, () -> gateway.run(query)));
    ChartRows rows = ResultRows.forFile(gateway, query, result, 0);
    ChartRemarks remarks = ChartRemarks.of(prepared, result.status());
    List<String> ignored = view == null ? List.of() : view.describeIgnored(name, remarks.ignored());
    ChartFileRequest file =
        new ChartFileRequest(
            result.id(),
            name,
            title,
            format,
            query.timeZone().getId(),
            rows.truncated(),
            rows.totalRows(),
            Stream.concat(ignored.stream(), remarks.notices().stream()).toList());
    Caller owner = query.caller();
    if (!jobs.isAvailable(owner)) {
      return writer.write(file.toRows(result, names), format);
    }
    NewJob job =
        NewJob.of(
            owner.tenant(),
            owner.id(),
            ChartFileRequest.JOB_KIND,
            "Download of chart " + name,
            InternalJson.write(JsonMappers.LENIENT, file));
    return writer.write(file.toRows(result), format, () -> jobs.run(owner, job));
  }

  /**
   * Renders the PDF that a report of this dashboard would send to the caller.
   *
   * @param request filters and options; null for the defaults
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST, or the first query failure if every
   *     chart fails
   */
  public Document pdf(Caller caller, String slug, @Nullable DashboardPdfRequest request) {
    DashboardPdfRequest view =
        Objects.requireNonNullElse(request, new DashboardPdfRequest(null, null, null, null, null));
    ReportRules.checkLocale("locale", view.locale())
        .ifPresent(
            problem -> {
              throw new WeirException(
                  ErrorCode.BAD_REQUEST, problem.path() + ": " + problem.message(), problem.hint());
            });
    ZonedDateTime asOf =
        Objects.requireNonNullElseGet(ChartQuery.asOf(view.asOf()), Instant::now)
            .atZone(ZoneOffset.UTC);
    ReportCharts charts =
        new DashboardChartSource(library, compiler)
            .charts(
                caller,
                library.load(caller, slug).parsed(),
                view.toChartRequest(asOf.toInstant()),
                ReportView.Output.RENDERED,
                view.locale());
    try {
      return writer.write(reader.read(charts, asOf), ReportFormat.PDF);
    } catch (InterruptedException e) {
      throw WeirException.interrupted("The download was interrupted.", e);
    }
  }
}
