package dev.weir.web.server.access;

import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.TeamToken;
import dev.weir.contracts.component.MountedCredential;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.AccessServices;
import dev.weir.web.embed.GuestService;
import dev.weir.web.server.http.Callers;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Cookie;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Authenticates every REST request of the process by bearer token or, under {@code /api/}, by
 * session cookie, and stores the caller in the request property {@link Callers#PROPERTY}. Only
 * sign-in and its discovery, {@code /metrics} and {@code /healthz} are unauthenticated; scrapers
 * and probes send no token, and those responses contain no user data.
 *
 * <p>To prevent CSRF, a modifying request authenticated by cookie must carry {@code Sec-Fetch-Site:
 * same-origin}, which scripts cannot set, or {@code X-Weir-Request}, which other sites cannot send.
 */
@Provider
@Priority(Priorities.AUTHENTICATION)
public class AuthFilter implements ContainerRequestFilter {
  static final String CSRF_HEADER = "X-Weir-Request";

  private static final Set<String> SAFE_METHODS =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
  private static final Set<String> PROBE_PATHS =
      Set.of("/metrics", "/healthz", MountedCredential.REPORT_PATH);
  private static final Set<String> SESSION_PATHS =
      Set.of("/api/v1/session", "/api/v1/session/view-as");
  private static final Set<String> SIGN_IN_PATHS =
      Set.of(
          "/api/v1/session",
          "/api/v1/invitations/preview",
          "/api/v1/invitations/accept",
          SignInLinkEndpoint.PATH + "/preview",
          SignInLinkEndpoint.PATH + "/accept");
  private static final Set<String> SINGLE_SIGN_ON_PATHS =
      Stream.of("", "/start", "/callback", "/authorizations", "/tokens")
          .map(OidcEndpoint.PATH::concat)
          .collect(Collectors.toUnmodifiableSet());

  // Resolved lazily because JAX-RS filters are created before Weir's components start.
  private final Instance<Authenticator> authenticator;
  private final Instance<AccessServices> access;
  private final Instance<CallerKinds> kinds;

  public AuthFilter(
      Instance<Authenticator> authenticator,
      Instance<AccessServices> access,
      Instance<CallerKinds> kinds) {
    this.authenticator = authenticator;
    this.access = access;
    this.kinds = kinds;
  }

  @Override
  public void filter(ContainerRequestContext request) {
    String path = request.getUriInfo().getPath();
    if (!isSignIn(request, path) && !isProbe(request, path)) {
      Caller caller = authenticate(request, path.startsWith("/api/"));
      Caller.Kind kind = kinds.get().classify(caller, request::getHeaderString);
      request.setProperty(Callers.PROPERTY, caller.withKind(kind));
    }
  }

  private Caller authenticate(ContainerRequestContext request, boolean api) {
    String header = request.getHeaderString(HttpHeaders.AUTHORIZATION);
    if (header != null) {
      String token = BearerToken.parse(header);
      TeamToken team = api ? TeamToken.parse(token).orElse(null) : null;
      if (team != null) {
        Caller reconciler = authenticator.get().authenticate(team.adminToken());
        return access.get().teams().assume(reconciler, team.namespace());
      }
      // Accept guest tokens only for the web API. A meta pod also runs this filter, but has no web
      // component that could look them up.
      return api && GuestService.isGuestToken(token)
          ? access
              .get()
              .guests()
              .authenticate(token, request.getMethod(), request.getUriInfo().getPath())
          : authenticator.get().authenticate(token);
    }
    Cookie cookie = api ? request.getCookies().get(SessionCookie.NAME) : null;
    if (cookie == null || cookie.getValue().isEmpty()) {
      throw BearerToken.missing();
    }
    if (!SAFE_METHODS.contains(request.getMethod())) {
      checkCsrf(request);
    }
    Caller user = access.get().sessions().find(cookie.getValue());
    Cookie view = request.getCookies().get(SessionCookie.VIEW_AS);
    String path = request.getUriInfo().getPath();
    // The session's own endpoints act for the administrator, who can thus always exit the view.
    return view == null || SESSION_PATHS.contains(path)
        ? user
        : access
            .get()
            .viewAs()
            .authorize(user, cookie.getValue(), view.getValue(), request.getMethod(), path);
  }

  static void checkCsrf(ContainerRequestContext request) {
    if ("same-origin".equals(request.getHeaderString("Sec-Fetch-Site"))
        || request.getHeaderString(CSRF_HEADER) != null) {
      return;
    }
    throw new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "A modifying request authenticated by cookie must pass the CSRF check.",
        "Send the header '" + CSRF_HEADER + ": 1', or a bearer token instead of the cookie.");
  }

  private static boolean isSignIn(ContainerRequestContext request, String path) {
    return (SIGN_IN_PATHS.contains(path) && request.getMethod().equals(HttpMethod.POST))
        || SINGLE_SIGN_ON_PATHS.contains(path)
        || path.equals(SignInLinkEndpoint.PATH)
        || path.equals(ResourceMetadataEndpoint.PATH);
  }

  private static boolean isProbe(ContainerRequestContext request, String path) {
    return PROBE_PATHS.contains(path) && SAFE_METHODS.contains(request.getMethod());
  }
}
