package dev.weir.web.server.query;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import jakarta.ws.rs.container.ContainerRequestContext;

/** Reads the caller that the authentication filter stored in the request. */
final class RequestCaller {
  /**
   * The name of the request property that holds the authenticated caller. All of Weir's REST
   * endpoints use the same name.
   */
  private static final String PROPERTY = "weir.caller";

  private RequestCaller() {}

  static Caller of(ContainerRequestContext request) {
    if (request.getProperty(PROPERTY) instanceof Caller caller) {
      return caller;
    }
    throw new WeirException(
        ErrorCode.UNAUTHENTICATED,
        "The request has no access token.",
        "Send the header 'Authorization: Bearer TOKEN'; './weir token' prints one.");
  }
}
