package dev.weir.web.server.access;

import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.AccessServices;
import dev.weir.web.api.access.NewTokenResponse;
import dev.weir.web.api.access.OidcAuthorizationRequest;
import dev.weir.web.api.access.OidcAuthorizationResponse;
import dev.weir.web.api.access.OidcStatusResponse;
import dev.weir.web.api.access.OidcTokenRequest;
import dev.weir.web.session.OpenedSession;
import dev.weir.web.session.PendingSignIn;
import dev.weir.web.session.SingleSignOnService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for single sign-on with OpenID Connect. None of its operations needs a token. */
@Path(OidcEndpoint.PATH)
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = OidcEndpoint.TAG)
public class OidcEndpoint {
  static final String PATH = "/api/v1/oidc";
  public static final String TAG = "Single sign-on";

  private static final String NO_STORE = "no-store";

  private final SingleSignOnService signOn;
  private final String publicUrl;

  public OidcEndpoint(AccessServices access, WebConfig config) {
    this.signOn = access.singleSignOn();
    this.publicUrl = config.publicUrl();
  }

  /** Returns whether single sign-on is set up, and why the last attempt failed. */
  @GET
  @Operation(operationId = "readOidcStatus", summary = "Returns whether single sign-on is set up")
  @APIResponse(
      responseCode = "200",
      description = "The state of single sign-on",
      content = @Content(schema = @Schema(implementation = OidcStatusResponse.class)))
  public Response read(@Context UriInfo uri, @Context HttpHeaders headers) {
    SignInCookies cookies = cookies(uri, headers);
    return Response.ok(new OidcStatusResponse(signOn.isEnabled(), cookies.findFailure()))
        .header(HttpHeaders.CACHE_CONTROL, NO_STORE)
        .cookie(cookies.clearFailure())
        .build();
  }

  /** Redirects a browser to the provider. */
  @GET
  @Path("/start")
  @Operation(hidden = true)
  public Response start(
      @Context UriInfo uri,
      @Context HttpHeaders headers,
      @QueryParam("next") @Nullable String next) {
    return begin(uri, headers, PendingSignIn.pageOrHome(next), true).build();
  }

  private Response.ResponseBuilder begin(
      UriInfo uri, HttpHeaders headers, String page, boolean restartable) {
    SignInCookies cookies = cookies(uri, headers);
    try {
      OidcAuthorizationResponse started = signOn.begin(callbackUri(uri, headers), restartable);
      return redirect(started.authorizationUrl())
          .cookie(cookies.clearAbandoned())
          .cookie(
              cookies.setPending(started.state(), new PendingSignIn(started.codeVerifier(), page)));
    } catch (WeirException e) {
      return failed(cookies, page, e);
    }
  }

  /**
   * Opens the session and redirects to the requested page. The browser withholds the
   * SameSite=Strict session cookie from that navigation, which loads only static files, and sends
   * it with the page's own requests.
   */
  @GET
  @Path("/callback")
  @Operation(hidden = true)
  public Response callback(
      @Context UriInfo uri,
      @Context HttpHeaders headers,
      @QueryParam("state") @Nullable String state) {
    SignInCookies cookies = cookies(uri, headers);
    PendingSignIn pending = cookies.findPending(state);
    String page = pending == null ? "/" : pending.next();
    String query = Objects.requireNonNullElse(uri.getRequestUri().getRawQuery(), "");
    try {
      OpenedSession opened = signOn.openSession(callbackUri(uri, headers), pending, query);
      return redirect(page)
          .cookie(cookies.clearPending(state))
          .cookie(SessionCookie.set(opened, cookies.secure()))
          .build();
    } catch (WeirException e) {
      Response.ResponseBuilder next =
          e.code() == ErrorCode.SCOPE_REFUSED
              ? begin(uri, headers, page, false)
              : failed(cookies, page, e);
      return next.cookie(cookies.clearPending(state)).build();
    }
  }

  /** Starts the sign-in of a command-line client. */
  @POST
  @Path("/authorizations")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "createOidcAuthorization",
      summary = "Starts a sign-in whose callback goes to a loopback address")
  public OidcAuthorizationResponse authorize(
      @Parameter(
              description =
                  "Whether to request the default scopes. After the error SCOPE_REFUSED, start again with false.")
          @QueryParam("restartable")
          @DefaultValue("true")
          boolean restartable,
      @RequestBody(required = true) OidcAuthorizationRequest request) {
    return signOn.beginOnLoopback(request, restartable);
  }

  /** Completes the sign-in of a command-line client. */
  @POST
  @Path("/tokens")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "createOidcToken",
      summary = "Completes a sign-in and returns a token for one session lifetime")
  @APIResponse(
      responseCode = "201",
      description = "The new token, including its secret",
      content = @Content(schema = @Schema(implementation = NewTokenResponse.class)))
  public Response createToken(@RequestBody(required = true) OidcTokenRequest request) {
    return Response.status(Response.Status.CREATED)
        .entity(signOn.createToken(request))
        .header(HttpHeaders.CACHE_CONTROL, NO_STORE)
        .build();
  }

  /**
   * Returns the callback on the host that the browser used, because only that host receives the
   * cookie. The provider accepts only registered callbacks, so the Host header needs no check.
   */
  private String callbackUri(UriInfo uri, HttpHeaders headers) {
    return RequestOrigin.of(uri, headers, publicUrl).resolve(PATH + "/callback");
  }

  private SignInCookies cookies(UriInfo uri, HttpHeaders headers) {
    return new SignInCookies(
        headers.getCookies(), RequestOrigin.of(uri, headers, publicUrl).secure());
  }

  private static Response.ResponseBuilder failed(
      SignInCookies cookies, String page, WeirException failure) {
    return redirect("/login?next=" + URLEncoder.encode(page, StandardCharsets.UTF_8))
        .cookie(cookies.setFailure(failure));
  }

  /** Sets the header as text: JAX-RS would resolve a path against the address behind the proxy. */
  private static Response.ResponseBuilder redirect(String location) {
    return Response.status(Response.Status.SEE_OTHER)
        .header(HttpHeaders.LOCATION, location)
        .header(HttpHeaders.CACHE_CONTROL, NO_STORE);
  }
}
