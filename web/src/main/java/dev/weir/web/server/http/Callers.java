package dev.weir.web.server.http;

import dev.weir.contracts.config.ApiHeaders;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Teams;
import jakarta.ws.rs.container.ContainerRequestContext;

/** Provides endpoints with the caller that the authentication filter stored in the request. */
public final class Callers {
  /** The request property that holds the {@link Caller}. All of Weir's REST APIs read it. */
  public static final String PROPERTY = "weir.caller";

  private static final String BUILT_IN_ADMIN = "admin";

  private Callers() {}

  /**
   * Returns the authenticated caller.
   *
   * @throws WeirException UNAUTHENTICATED if no filter has set a caller
   */
  public static Caller of(ContainerRequestContext request) {
    if (request.getProperty(PROPERTY) instanceof Caller caller) {
      return caller;
    }
    throw new WeirException(
        ErrorCode.UNAUTHENTICATED,
        "The request has no authentication token.",
        "Send the header 'Authorization: Bearer TOKEN'. Run './weir token' to get a " + "token.");
  }

  /**
   * Returns whether the operator or the standalone reconciler sent the request, in which case reads
   * are not audited. Both identify themselves with a header and authenticate as the built-in
   * administrator or a team. The header is ignored for all other users, including other
   * administrators, so that they cannot hide their reads from the audit log.
   */
  public static boolean isReconciler(ContainerRequestContext request) {
    Caller caller = of(request);
    return request.getHeaderString(ApiHeaders.RECONCILER) != null
        && (Teams.isTeam(caller.id())
            || (caller.admin() && caller.principal().equals(BUILT_IN_ADMIN)));
  }
}
