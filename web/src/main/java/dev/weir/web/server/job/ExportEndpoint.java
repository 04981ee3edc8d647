package dev.weir.web.server.job;

import dev.weir.contracts.job.ExportedFile;
import dev.weir.web.api.job.ExportRequest;
import dev.weir.web.api.job.JobResponse;
import dev.weir.web.background.ExportService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for exporting complete query results as files. */
@Path("/api/v1/exports")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Jobs")
public class ExportEndpoint {
  private final ExportService exports;

  public ExportEndpoint(ExportService exports) {
    this.exports = exports;
  }

  /** Submits a job that writes the complete result of a query to a file. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "exportQuery",
      summary = "Exports the complete result of a query to a CSV, Excel or Parquet file",
      description =
          "Returns a job. Once the job has SUCCEEDED, download the file with GET "
              + "/api/v1/exports/ID/file before the expiration time in the job's 'file' "
              + "field.")
  @APIResponse(
      responseCode = "202",
      description = "The export job",
      content = @Content(schema = @Schema(implementation = JobResponse.class)))
  public Response submit(
      @Context ContainerRequestContext request, @RequestBody(required = true) ExportRequest body) {
    return Response.accepted(exports.submit(Callers.of(request), body)).build();
  }

  /** Downloads the file of an export. */
  @GET
  @Path("/{id}/file")
  @Produces(MediaType.WILDCARD)
  @Operation(operationId = "downloadExport", summary = "Downloads the file of a successful export")
  @APIResponse(
      responseCode = "200",
      description = "The exported file",
      content =
          @Content(
              mediaType = MediaType.APPLICATION_OCTET_STREAM,
              schema = @Schema(type = SchemaType.STRING, format = "binary")))
  public Response download(@Context ContainerRequestContext request, @PathParam("id") String id)
      throws IOException {
    ExportService.Content content = exports.open(Callers.of(request), id);
    ExportedFile file = content.file();
    StreamingOutput copy =
        out -> {
          try (InputStream bytes = content.bytes()) {
            bytes.transferTo(out);
          }
        };
    return Response.ok(copy, file.format().mediaType())
        .header(HttpHeaders.CONTENT_LENGTH, file.bytes())
        .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename*=UTF-8''" + encoded(file))
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }

  private static String encoded(ExportedFile file) {
    return URLEncoder.encode(file.name(), StandardCharsets.UTF_8).replace("+", "%20");
  }
}
