package dev.weir.contracts.caller;

import dev.weir.contracts.error.WeirException;

/**
 * Resolves the bearer token of a request to its caller. Thread-safe; implementations may cache
 * results for a few seconds.
 */
@FunctionalInterface
public interface Authenticator {

  /**
   * Returns the caller that the token belongs to.
   *
   * @param bearerToken the token without the scheme; never logged
   * @throws WeirException UNAUTHENTICATED if the token is unknown, revoked or expired; UNAVAILABLE
   *     if meta does not respond
   */
  Caller authenticate(String bearerToken);
}
