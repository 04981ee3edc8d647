package dev.weir.web.server;

import dev.weir.web.api.JobAnswer;
import dev.weir.web.api.ReportAnswer;
import dev.weir.web.api.ReportSummary;
import dev.weir.web.report.ReportService;
import io.smallrye.common.annotation.RunOnVirtualThread;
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

/** Reports: what is sent to people by itself. */
@Path("/api/v1/reports")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Reports")
public class ReportEndpoint {
  private static final String ANY = "*/*";

  private final ReportService reports;

  public ReportEndpoint(ReportService reports) {
    this.reports = reports;
  }

  /** Own reports, by title; for administrators all. */
  @GET
  @Operation(
      operationId = "listReports",
      summary = "Your reports, by title; for administrators all")
  public List<ReportSummary> list(@Context ContainerRequestContext request) {
    return reports.list(Callers.of(request));
  }

  /** One report with its last runs. */
  @GET
  @Path("/{slug}")
  @Operation(operationId = "readReport", summary = "One report with its last runs")
  public ReportAnswer read(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return reports.read(Callers.of(request), slug);
  }

  /** Checks and stores a report, or says everything that is wrong and keeps the old one. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}")
  @Operation(
      operationId = "putReport",
      summary = "Checks and stores a report, or lists every problem and keeps the old one")
  public ReportAnswer put(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @HeaderParam("If-Match") @Nullable String version,
      @RequestBody(
              required = true,
              description = "The Report resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Report")))
          String resource) {
    return reports.put(Callers.of(request), slug, resource, IfMatch.parse(version));
  }

  /** Checks a report as {@link #put} does and stores nothing. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/check")
  @Operation(
      operationId = "checkReport",
      summary = "Checks a report as if it were put, and stores nothing")
  @APIResponse(responseCode = "204", description = "Nothing is wrong")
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

  /** Sends a report now. */
  @POST
  @Path("/{slug}/run")
  @Operation(
      operationId = "runReport",
      summary = "Sends a report now, whatever its schedule and its condition say")
  public JobAnswer run(@Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return reports.run(Callers.of(request), slug);
  }

  /** The file that the caller would get now. */
  @GET
  @Path("/{slug}/file")
  @Produces(ANY)
  @Operation(
      operationId = "readReportFile",
      summary = "The file that you would get now, with the rows that you may see")
  @APIResponse(
      responseCode = "200",
      description = "A PDF, a picture, a page or rows, as the report says",
      content =
          @Content(mediaType = ANY, schema = @Schema(type = SchemaType.STRING, format = "binary")))
  public Response file(@Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return DocumentResponse.of(reports.file(Callers.of(request), slug));
  }
}
