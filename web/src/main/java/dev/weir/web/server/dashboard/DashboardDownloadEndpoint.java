package dev.weir.web.server.dashboard;

import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.content.dashboard.DrillRequest;
import dev.weir.crds.report.ReportFormat;
import dev.weir.web.ContentServices;
import dev.weir.web.api.dashboard.DashboardPdfRequest;
import dev.weir.web.dashboard.DashboardDownloads;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.Disconnects;
import dev.weir.web.server.http.DocumentResponse;
import dev.weir.web.server.http.HistoryCallers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for downloading charts and dashboards as files. The class-level annotations apply
 * to every download method.
 */
@Path("/api/v1/dashboards")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.WILDCARD)
@Singleton
@RunOnVirtualThread
@Tag(name = "Dashboards")
@APIResponse(
    responseCode = "200",
    description = "The file",
    content =
        @Content(
            mediaType = MediaType.APPLICATION_OCTET_STREAM,
            schema = @Schema(type = SchemaType.STRING, format = "binary")))
public class DashboardDownloadEndpoint {
  private final DashboardDownloads files;

  public DashboardDownloadEndpoint(ContentServices content) {
    this.files = content.dashboardFiles();
  }

  /** Downloads all rows of a chart with the request's filters, as a workbook. */
  @POST
  @Path("/{slug}/charts/{chart}/excel")
  @Operation(
      operationId = "downloadChart",
      summary = "Downloads all rows of a chart as an Excel file")
  public Response chartWorkbook(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart,
      @Nullable ChartDataRequest body) {
    return DocumentResponse.of(
        Disconnects.cancelling(
            routing,
            () ->
                files.chart(
                    HistoryCallers.of(request, body), slug, chart, ReportFormat.EXCEL, body)));
  }

  /** Downloads all rows of a chart with the request's filters, as CSV. */
  @POST
  @Path("/{slug}/charts/{chart}/csv")
  @Operation(
      operationId = "downloadChartCsv",
      summary = "Downloads all rows of a chart as a CSV file")
  public Response chartCsv(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart,
      @Nullable ChartDataRequest body) {
    return DocumentResponse.of(
        Disconnects.cancelling(
            routing,
            () ->
                files.chart(
                    HistoryCallers.of(request, body), slug, chart, ReportFormat.CSV, body)));
  }

  /** Downloads all rows of a drill-down as an Excel file. */
  @POST
  @Path("/{slug}/charts/{chart}/drill/excel")
  @Operation(
      operationId = "downloadDrill",
      summary = "Downloads all rows of a drill-down as an Excel file")
  public Response drillWorkbook(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart,
      @Nullable DrillRequest body) {
    return DocumentResponse.of(
        Disconnects.cancelling(
            routing,
            () -> files.drill(Callers.of(request), slug, chart, ReportFormat.EXCEL, body)));
  }

  /** Downloads all rows of a drill-down as a CSV file. */
  @POST
  @Path("/{slug}/charts/{chart}/drill/csv")
  @Operation(
      operationId = "downloadDrillCsv",
      summary = "Downloads all rows of a drill-down as a CSV file")
  public Response drillCsv(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart,
      @Nullable DrillRequest body) {
    return DocumentResponse.of(
        Disconnects.cancelling(
            routing, () -> files.drill(Callers.of(request), slug, chart, ReportFormat.CSV, body)));
  }

  /**
   * Downloads the dashboard as a PDF with the request's filters applied. The file is the same as a
   * report would send.
   */
  @POST
  @Path("/{slug}/pdf")
  @Operation(
      operationId = "downloadDashboardPdf",
      summary = "Downloads the dashboard as a PDF file")
  public Response pdf(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("slug") String slug,
      @Nullable DashboardPdfRequest body) {
    return DocumentResponse.of(
        Disconnects.cancelling(
            routing, () -> files.pdf(HistoryCallers.of(request, body), slug, body)));
  }
}
