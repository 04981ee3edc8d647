package dev.weir.web.server;

import dev.weir.contracts.config.ApiHeaders;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import jakarta.ws.rs.container.ContainerRequestContext;

/** Where the authentication filter leaves the caller of a request, and where resources find it. */
public final class Callers {
  /** The request property that holds the {@link Caller}. Every REST door of Weir reads it. */
  public static final String PROPERTY = "weir.caller";

  private static final String BUILT_IN_ADMIN = "admin";

  private Callers() {}

  /**
   * The caller of the request.
   *
   * @throws WeirException UNAUTHENTICATED when no filter has put one there
   */
  public static Caller of(ContainerRequestContext request) {
    if (request.getProperty(PROPERTY) instanceof Caller caller) {
      return caller;
    }
    throw new WeirException(
        ErrorCode.UNAUTHENTICATED,
        "The request carries no token.",
        "Send the header 'Authorization: Bearer TOKEN'; './weir token' prints one.");
  }

  /**
   * Whether the operator or the standalone reconciler sent the request. Both authenticate as the
   * built-in administrator; the header is ignored for every other user, administrators included, so
   * that they cannot hide a view from the audit log.
   */
  static boolean isReconciler(ContainerRequestContext request) {
    Caller caller = of(request);
    return request.getHeaderString(ApiHeaders.RECONCILER) != null
        && caller.admin()
        && caller.principal().equals(BUILT_IN_ADMIN);
  }
}
