package dev.weir.web.server.dashboard;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.ChangeServices;
import dev.weir.web.api.dashboard.RowsResponse;
import dev.weir.web.api.draft.PreviewRequest;
import dev.weir.web.dashboard.PreviewService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.Disconnects;
import dev.weir.web.server.http.RowsResponses;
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
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint that evaluates dashboards and models before they are applied. */
@Path("/api/v1/previews")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Drafts")
public class PreviewEndpoint {
  private final PreviewService previews;

  public PreviewEndpoint(ChangeServices changes) {
    this.previews = changes.previews();
  }

  @POST
  @Path("/check")
  @Operation(
      operationId = "checkPreview",
      summary = "Validates unsaved models, and an unsaved dashboard on them")
  @APIResponse(responseCode = "204", description = "The resources are valid")
  public void check(
      @Context ContainerRequestContext request, @RequestBody(required = true) PreviewRequest body) {
    previews.check(Callers.of(request), require(body));
  }

  @POST
  @Path("/charts/{chart}")
  @Operation(
      operationId = "previewChartOnModels",
      summary = "Returns the rows of a chart in an unsaved dashboard on unsaved models")
  @APIResponse(
      responseCode = "200",
      description = "The chart's rows",
      content = @Content(schema = @Schema(implementation = RowsResponse.class)))
  public Response read(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("chart") String chart,
      @RequestBody(required = true) PreviewRequest body) {
    return RowsResponses.of(
        Disconnects.cancelling(
            routing, () -> previews.read(Callers.of(request), chart, require(body))));
  }

  private static PreviewRequest require(@Nullable PreviewRequest body) {
    if (body == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "The request has no body.", "Send 'dashboard', 'models' or both.");
    }
    return body;
  }
}
