package dev.weir.web.server.access;

import dev.weir.web.session.OpenedSession;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.UriInfo;

/** Builds the session cookie: HttpOnly, SameSite=Strict, and Secure if the browser uses TLS. */
public final class SessionCookie {
  public static final String NAME = "weir_session";

  /** The cookie of an administrator's view as another principal. */
  public static final String VIEW_AS = "weir_view_as";

  private SessionCookie() {}

  static NewCookie set(OpenedSession opened, boolean secure) {
    return base(NAME, secure).value(opened.secret()).maxAge(opened.lifetimeSeconds()).build();
  }

  static NewCookie clear(boolean secure) {
    return base(NAME, secure).value("").maxAge(0).build();
  }

  /** The cookie outlives the view, so that the server can report that the view has ended. */
  static NewCookie setViewAs(String value, boolean secure) {
    return base(VIEW_AS, secure).value(value).build();
  }

  static NewCookie clearViewAs(boolean secure) {
    return base(VIEW_AS, secure).value("").maxAge(0).build();
  }

  /** Returns whether the browser connected with TLS, either directly or through a proxy. */
  static boolean isSecure(UriInfo uri, HttpHeaders headers) {
    return "https".equals(uri.getRequestUri().getScheme())
        || "https".equalsIgnoreCase(headers.getHeaderString("X-Forwarded-Proto"));
  }

  private static NewCookie.Builder base(String name, boolean secure) {
    return new NewCookie.Builder(name)
        .path("/")
        .httpOnly(true)
        .secure(secure)
        .sameSite(NewCookie.SameSite.STRICT);
  }
}
