package dev.weir.web.server.report;

import dev.weir.contracts.caller.Caller;
import dev.weir.web.ContentServices;
import dev.weir.web.api.job.JobResponse;
import dev.weir.web.api.report.ReportResponse;
import dev.weir.web.api.report.ReportSummary;
import dev.weir.web.api.report.ResumedReports;
import dev.weir.web.report.ReportService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.Disconnects;
import dev.weir.web.server.http.DocumentResponse;
import dev.weir.web.server.http.IfMatch;
import dev.weir.web.usage.ContentCosts;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for reports, which deliver query results and dashboards automatically. */
@Path("/api/v1/reports")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Reports")
public class ReportEndpoint {
  private static final String ANY = "*/*";

  private final ReportService reports;
  private final ContentCosts costs;

  public ReportEndpoint(ContentServices content, ContentCosts costs) {
    this.costs = costs;
    this.reports = content.reports().service();
  }

  /** Lists the caller's reports, or all reports for an administrator, sorted by title. */
  @GET
  @Operation(
      operationId = "listReports",
      summary = "Lists your reports, sorted by title; administrators see all reports")
  public List<ReportSummary> list(@Context ContainerRequestContext request) {
    return reports.list(Callers.of(request));
  }

  /** Returns a report with its recent runs. */
  @GET
  @Path("/{slug}")
  @Operation(operationId = "readReport", summary = "Returns a report with its recent runs")
  public ReportResponse read(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return costs.addTo(Callers.of(request), reports.read(Callers.of(request), slug));
  }

  /** Validates and stores a report. If it is invalid, reports all problems and stores nothing. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}")
  @Operation(
      operationId = "putReport",
      summary =
          "Validates and stores a report; if it is invalid, lists all problems and stores "
              + "nothing")
  public ReportResponse put(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @HeaderParam("If-Match") @Nullable String version,
      @RequestBody(
              required = true,
              description = "The Report resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Report")))
          String resource) {
    Caller caller = Callers.of(request);
    return costs.addTo(caller, reports.put(caller, slug, resource, IfMatch.parse(version)));
  }

  /** Performs a dry run of {@link #put}. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/check")
  @Operation(operationId = "checkReport", summary = "Validates a report without storing it")
  @APIResponse(responseCode = "204", description = "The report is valid")
  public void check(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @RequestBody(
              required = true,
              description = "The Report resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Report")))
          String resource) {
    reports.check(Callers.of(request), slug, resource);
  }

  /** Deletes a report. */
  @DELETE
  @Path("/{slug}")
  @Operation(operationId = "deleteReport", summary = "Deletes a report with its history")
  public void delete(@Context ContainerRequestContext request, @PathParam("slug") String slug) {
    reports.delete(Callers.of(request), slug);
  }

  /** Resumes the reports that a restore has suspended. */
  @POST
  @Path("/restored/resume")
  @Operation(
      operationId = "resumeRestoredReports",
      summary = "Resumes the reports that a restore has suspended; administrators only")
  public ResumedReports resume(@Context ContainerRequestContext request) {
    return reports.resume(Callers.of(request));
  }

  /** Sends a report now. */
  @POST
  @Path("/{slug}/run")
  @Operation(
      operationId = "runReport",
      summary = "Sends a report now, regardless of its schedule and condition")
  public JobResponse run(@Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return reports.run(Callers.of(request), slug);
  }

  /** Generates the report file with the caller's privileges, without sending it. */
  @GET
  @Path("/{slug}/file")
  @Produces(ANY)
  @Operation(
      operationId = "readReportFile",
      summary = "Generates the report file with the rows that you may see, without sending it")
  @APIResponse(
      responseCode = "200",
      description = "The report in its configured format: PDF, PNG, HTML, CSV or Excel",
      content =
          @Content(mediaType = ANY, schema = @Schema(type = SchemaType.STRING, format = "binary")))
  public Response file(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("slug") String slug) {
    return DocumentResponse.of(
        Disconnects.cancelling(routing, () -> reports.file(Callers.of(request), slug)));
  }
}
