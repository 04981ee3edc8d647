package dev.weir.web.server.access;

import dev.weir.web.AdminServices;
import dev.weir.web.api.access.InvitationRequest;
import dev.weir.web.api.access.NewInvitationResponse;
import dev.weir.web.api.access.NewUserRequest;
import dev.weir.web.api.access.UserChange;
import dev.weir.web.api.access.UserResponse;
import dev.weir.web.server.http.Callers;
import dev.weir.web.user.InvitationService;
import dev.weir.web.user.UserService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the tenant's users and their invitations. Administrators only. */
@Path("/api/v1/users")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Users")
public class UserEndpoint {
  private final UserService users;
  private final InvitationService invitations;

  public UserEndpoint(AdminServices admin) {
    this.users = admin.users();
    this.invitations = admin.invitations();
  }

  /** Lists all users, sorted by name. */
  @GET
  @Operation(operationId = "listUsers", summary = "Lists users, sorted by name")
  public List<UserResponse> list(@Context ContainerRequestContext request) {
    return users.list(Callers.of(request));
  }

  /** Creates a user. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(operationId = "createUser", summary = "Creates a user")
  public UserResponse create(
      @Context ContainerRequestContext request, @RequestBody(required = true) NewUserRequest user) {
    return users.create(Callers.of(request), user);
  }

  /** Changes a user. */
  @PATCH
  @Path("/{name}")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(operationId = "changeUser", summary = "Changes the given fields and roles of a user")
  public UserResponse change(
      @Context ContainerRequestContext request,
      @PathParam("name") String name,
      @RequestBody(required = true) UserChange change) {
    return users.change(Callers.of(request), name, change);
  }

  /** Removes a user. */
  @DELETE
  @Path("/{name}")
  @Operation(operationId = "deleteUser", summary = "Removes a user")
  public void delete(@Context ContainerRequestContext request, @PathParam("name") String name) {
    users.delete(Callers.of(request), name);
  }

  /** Revokes a user's tokens, sessions and invitation. */
  @DELETE
  @Path("/{name}/tokens")
  @Operation(
      operationId = "revokeUserTokens",
      summary = "Revokes all tokens and sessions and the invitation of a user")
  public void revokeAccess(
      @Context ContainerRequestContext request, @PathParam("name") String name) {
    users.revokeAccess(Callers.of(request), name);
  }

  /** Creates an invitation link. */
  @POST
  @Path("/{name}/invitation")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "createInvitation",
      summary = "Creates a link with which the user signs in once; only this response contains it")
  @APIResponse(
      responseCode = "201",
      description = "The invitation, including its link",
      content = @Content(schema = @Schema(implementation = NewInvitationResponse.class)))
  public Response invite(
      @Context ContainerRequestContext request,
      @PathParam("name") String name,
      @RequestBody(required = true) InvitationRequest invitation) {
    return Response.status(Response.Status.CREATED)
        .entity(invitations.create(Callers.of(request), name, invitation))
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }

  /** Revokes an invitation link. */
  @DELETE
  @Path("/{name}/invitation")
  @Operation(operationId = "revokeInvitation", summary = "Revokes the unused invitation of a user")
  public void revokeInvitation(
      @Context ContainerRequestContext request, @PathParam("name") String name) {
    invitations.revoke(Callers.of(request), name);
  }
}
