package dev.weir.web.server.access;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.component.WeirVersion;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.web.AccessServices;
import dev.weir.web.api.access.SessionRequest;
import dev.weir.web.api.access.SessionResponse;
import dev.weir.web.api.access.ViewAsRequest;
import dev.weir.web.api.access.ViewAsStatus;
import dev.weir.web.server.http.Callers;
import dev.weir.web.session.OpenedSession;
import dev.weir.web.session.SessionService;
import dev.weir.web.session.ViewAsService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.CookieParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Cookie;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for signing in with a token and signing out. The browser receives an HttpOnly
 * cookie.
 */
@Path("/api/v1/session")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Session")
public class SessionEndpoint {
  private final SessionService sessions;
  private final ViewAsService views;

  public SessionEndpoint(AccessServices access) {
    this.sessions = access.sessions();
    this.views = access.viewAs();
  }

  /** Creates a session and sets its cookie. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(operationId = "signIn", summary = "Signs in with a token and sets the session cookie")
  @APIResponse(
      responseCode = "200",
      description = "The signed-in user",
      content = @Content(schema = @Schema(implementation = SessionResponse.class)))
  @APIResponse(
      responseCode = "401",
      description = "The token is unknown, revoked or expired",
      content = @Content(schema = @Schema(implementation = ErrorBody.class)))
  public Response signIn(
      @Context UriInfo uri,
      @Context HttpHeaders headers,
      @RequestBody(required = true) SessionRequest body) {
    OpenedSession opened = sessions.open(body);
    return Response.ok(toResponse(opened.caller(), null))
        .cookie(SessionCookie.set(opened, SessionCookie.isSecure(uri, headers)))
        .build();
  }

  /** Returns the user authenticated by cookie or token, or the principal that this user views. */
  @GET
  @Operation(operationId = "readSession", summary = "Returns the signed-in user")
  public SessionResponse read(@Context ContainerRequestContext request) {
    Caller user = Callers.of(request);
    return views
        .find(user, cookie(request, SessionCookie.NAME), cookie(request, SessionCookie.VIEW_AS))
        .map(view -> toResponse(Objects.requireNonNullElse(view.caller(), user), view.status()))
        .orElseGet(() -> toResponse(user, null));
  }

  /** Starts a read-only view as a user or role. */
  @PUT
  @Path("/view-as")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "startViewAs",
      summary =
          "Shows Weir as a user or role sees it, read-only, for 30 minutes; administrators only")
  @APIResponse(responseCode = "204", description = "The view has started")
  public Response startViewAs(
      @Context ContainerRequestContext request,
      @Context HttpHeaders headers,
      @RequestBody(required = true) ViewAsRequest body) {
    String view = views.start(Callers.of(request), cookie(request, SessionCookie.NAME), body);
    return Response.noContent()
        .cookie(
            SessionCookie.setViewAs(view, SessionCookie.isSecure(request.getUriInfo(), headers)))
        .build();
  }

  /** Ends the view, if there is one. */
  @DELETE
  @Path("/view-as")
  @Operation(operationId = "exitViewAs", summary = "Ends the view as a user or role")
  @APIResponse(responseCode = "204", description = "The session is its user's own again")
  public Response exitViewAs(
      @Context ContainerRequestContext request, @Context HttpHeaders headers) {
    views.exit(
        Callers.of(request),
        cookie(request, SessionCookie.NAME),
        cookie(request, SessionCookie.VIEW_AS));
    return Response.noContent()
        .cookie(SessionCookie.clearViewAs(SessionCookie.isSecure(request.getUriInfo(), headers)))
        .build();
  }

  /** Returns a cookie's value. Cookies are ignored if a token authenticated the request. */
  private static @Nullable String cookie(ContainerRequestContext request, String name) {
    Cookie cookie = request.getCookies().get(name);
    return cookie == null || request.getHeaderString(HttpHeaders.AUTHORIZATION) != null
        ? null
        : cookie.getValue();
  }

  /** Deletes the session on the server and clears the cookie. */
  @DELETE
  @Operation(operationId = "signOut", summary = "Signs out and clears the cookie")
  @APIResponse(responseCode = "204", description = "Signed out")
  public Response signOut(
      @Context UriInfo uri,
      @Context HttpHeaders headers,
      @CookieParam(SessionCookie.NAME) @Parameter(hidden = true) @Nullable String secret) {
    if (secret != null) {
      sessions.close(secret);
    }
    return Response.noContent()
        .cookie(SessionCookie.clear(SessionCookie.isSecure(uri, headers)))
        .build();
  }

  private static SessionResponse toResponse(Caller caller, @Nullable ViewAsStatus viewAs) {
    return new SessionResponse(
        caller.tenant(),
        caller.principal(),
        viewAs != null && viewAs.role() && !viewAs.ended() ? viewAs.name() : caller.displayName(),
        caller.roles(),
        caller.admin(),
        UserAttributes.digest(caller.attributes()),
        WeirVersion.CURRENT,
        viewAs);
  }
}
