package dev.weir.web.session;

import dev.weir.contracts.query.Caller;

/**
 * A newly created session.
 *
 * @param secret the cookie value, which only the browser stores
 * @param caller the signed-in user
 * @param lifetimeSeconds time until the session expires
 */
public record OpenedSession(String secret, Caller caller, int lifetimeSeconds) {
  /** Redacts the secret. */
  @Override
  public String toString() {
    return "OpenedSession[principal=" + caller.principal() + "]";
  }
}
