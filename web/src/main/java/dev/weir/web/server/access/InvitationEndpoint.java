package dev.weir.web.server.access;

import dev.weir.web.AdminServices;
import dev.weir.web.api.access.InvitationPreview;
import dev.weir.web.api.access.InvitationSecret;
import dev.weir.web.api.access.NewTokenResponse;
import dev.weir.web.user.InvitationService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * REST endpoint for invited users. The invitation's secret is the only credential. Both operations
 * are POST requests, so that the secret is in no URL and opening a link uses nothing up.
 */
@Path("/api/v1/invitations")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Session")
public class InvitationEndpoint {
  private final InvitationService invitations;

  public InvitationEndpoint(AdminServices admin) {
    this.invitations = admin.invitations();
  }

  /** Describes an invitation without using it. */
  @POST
  @Path("/preview")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "previewInvitation",
      summary = "Describes an invitation without using it")
  public InvitationPreview preview(@RequestBody(required = true) InvitationSecret secret) {
    return invitations.preview(secret);
  }

  /** Uses an invitation. */
  @POST
  @Path("/accept")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "acceptInvitation",
      summary = "Uses an invitation and returns the user's personal token")
  @APIResponse(
      responseCode = "201",
      description = "The new token, including its secret",
      content = @Content(schema = @Schema(implementation = NewTokenResponse.class)))
  public Response accept(@RequestBody(required = true) InvitationSecret secret) {
    return Response.status(Response.Status.CREATED)
        .entity(invitations.accept(secret))
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }
}
