package dev.weir.web.server.access;

import dev.weir.web.AccessServices;
import dev.weir.web.api.access.NewTokenResponse;
import dev.weir.web.api.access.TokenRequest;
import dev.weir.web.api.access.TokenResponse;
import dev.weir.web.server.http.Callers;
import dev.weir.web.token.TokenService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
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
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * REST endpoint for API tokens. Users manage their own tokens, and administrators manage all
 * tokens.
 */
@Path("/api/v1/tokens")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Tokens")
public class TokenEndpoint {
  private final TokenService tokens;

  public TokenEndpoint(AccessServices access) {
    this.tokens = access.tokens();
  }

  /** Creates a token. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "createToken",
      summary =
          "Creates a token for yourself or, as an administrator, for any user; only this "
              + "response contains the secret")
  @APIResponse(
      responseCode = "201",
      description = "The new token, including its secret",
      content = @Content(schema = @Schema(implementation = NewTokenResponse.class)))
  public Response create(
      @Context ContainerRequestContext request, @RequestBody(required = true) TokenRequest token) {
    return Response.status(Response.Status.CREATED)
        .entity(tokens.create(Callers.of(request), token))
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }

  /** Lists the tokens that the caller may revoke, without their secrets. */
  @GET
  @Operation(
      operationId = "listTokens",
      summary = "Lists your tokens without their secrets; administrators see all tokens")
  public List<TokenResponse> list(@Context ContainerRequestContext request) {
    return tokens.list(Callers.of(request));
  }

  /** Revokes a token immediately. */
  @DELETE
  @Path("/{id}")
  @Operation(operationId = "revokeToken", summary = "Revokes a token immediately")
  public void revoke(@Context ContainerRequestContext request, @PathParam("id") String id) {
    tokens.revoke(Callers.of(request), id);
  }
}
