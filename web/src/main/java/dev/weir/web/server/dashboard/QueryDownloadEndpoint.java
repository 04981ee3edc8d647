package dev.weir.web.server.dashboard;

import dev.weir.crds.report.ReportFormat;
import dev.weir.web.ContentServices;
import dev.weir.web.api.dashboard.StructuredQueryRequest;
import dev.weir.web.dashboard.QueryDownloads;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.Disconnects;
import dev.weir.web.server.http.DocumentResponse;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for downloading the rows of charts that belong to no dashboard. */
@Path("/api/v1/structured-queries")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.WILDCARD)
@Singleton
@RunOnVirtualThread
@Tag(name = "Models")
@APIResponse(
    responseCode = "200",
    description = "The file",
    content =
        @Content(
            mediaType = MediaType.APPLICATION_OCTET_STREAM,
            schema = @Schema(type = SchemaType.STRING, format = "binary")))
public class QueryDownloadEndpoint {
  private final QueryDownloads files;

  public QueryDownloadEndpoint(ContentServices content) {
    this.files = new QueryDownloads(content.structuredQueries(), content.dashboardFiles());
  }

  /** Downloads all rows of a query as a CSV file. */
  @POST
  @Path("/csv")
  @Operation(
      operationId = "downloadStructuredQueryCsv",
      summary = "Downloads all rows of a query as a CSV file")
  public Response csv(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @QueryParam("title") @Nullable String title,
      @RequestBody(required = true) StructuredQueryRequest body) {
    return DocumentResponse.of(
        Disconnects.cancelling(
            routing, () -> files.write(Callers.of(request), body, title, ReportFormat.CSV)));
  }

  /** Downloads all rows of a query as an Excel file. */
  @POST
  @Path("/excel")
  @Operation(
      operationId = "downloadStructuredQuery",
      summary = "Downloads all rows of a query as an Excel file")
  public Response excel(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @QueryParam("title") @Nullable String title,
      @RequestBody(required = true) StructuredQueryRequest body) {
    return DocumentResponse.of(
        Disconnects.cancelling(
            routing, () -> files.write(Callers.of(request), body, title, ReportFormat.EXCEL)));
  }
}
