package dev.weir.web.server.access;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.Locale;

/** Extracts the bearer token from an {@code Authorization} header. */
public final class BearerToken {
  private static final String SCHEME = "bearer ";

  /** An access token of an identity provider grows with the number of groups. */
  private static final int TOKEN_LENGTH_MAX = 16_000;

  private BearerToken() {}

  /**
   * Returns the token in the header.
   *
   * @throws WeirException UNAUTHENTICATED if the header has no well-formed bearer token
   */
  public static String parse(String header) {
    if (!header.toLowerCase(Locale.ROOT).startsWith(SCHEME)) {
      throw unauthenticated("The Authorization header does not use the Bearer scheme.");
    }
    String token = header.substring(SCHEME.length()).trim();
    if (token.isEmpty() || token.length() > TOKEN_LENGTH_MAX) {
      throw unauthenticated("The token in the Authorization header is empty or too long.");
    }
    return token;
  }

  /** Creates the error for a request without credentials. */
  public static WeirException missing() {
    return unauthenticated("The request has no authentication token.");
  }

  private static WeirException unauthenticated(String message) {
    return new WeirException(
        ErrorCode.UNAUTHENTICATED,
        message,
        "Send the header 'Authorization: Bearer TOKEN'. Run './weir token' to get a " + "token.");
  }
}
