package dev.weir.web.server.content;

import dev.weir.database.identity.ContentKind;
import dev.weir.web.LibraryServices;
import dev.weir.web.api.sharing.SharingRequest;
import dev.weir.web.api.sharing.SharingResponse;
import dev.weir.web.server.http.Callers;
import dev.weir.web.sharing.SharingService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the sharing of dashboards, notebooks, models and saved queries. */
@Path("/api/v1/sharing/{kind}/{slug}")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Sharing")
public class SharingEndpoint {
  private final SharingService sharing;

  public SharingEndpoint(LibraryServices library) {
    this.sharing = library.sharing();
  }

  /** Returns the visibility and the recipients of an object. */
  @GET
  @Operation(
      operationId = "readSharing",
      summary = "Returns the sharing of a dashboard, notebook, model or saved query")
  public SharingResponse read(
      @Context ContainerRequestContext request,
      @Parameter(schema = @Schema(implementation = ContentKind.class)) @PathParam("kind")
          String kind,
      @PathParam("slug") String slug) {
    return sharing.read(Callers.of(request), kind, slug);
  }

  /** Replaces the visibility and the grants of an object. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putSharing",
      summary = "Replaces the sharing of an object; its owner and administrators only")
  public SharingResponse put(
      @Context ContainerRequestContext request,
      @Parameter(schema = @Schema(implementation = ContentKind.class)) @PathParam("kind")
          String kind,
      @PathParam("slug") String slug,
      @RequestBody(required = true) SharingRequest body) {
    return sharing.put(Callers.of(request), kind, slug, body);
  }
}
