package dev.weir.web.server.http;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import jakarta.ws.rs.container.ContainerRequestContext;

/** Provides endpoints with the caller that the authentication filter stored in the request. */
public final class Callers {
  /** The request property that holds the {@link Caller}. All of Weir's REST APIs read it. */
  public static final String PROPERTY = "weir.caller";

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
}
