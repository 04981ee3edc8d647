package dev.weir.web.session;

import dev.weir.contracts.caller.Caller;

/**
 * A newly created session.
 *
 * @param secret the cookie value, which only the browser stores
 * @param caller the signed-in user
 * @param lifetimeSeconds time until the session expires
 */
public record OpenedSession(String secret, Caller caller, int lifetimeSeconds) {
  /** Returns a string without the session secret, so that it is safe to log. */
  @Override
  public String toString() {
    return "OpenedSession[principal=" + caller.principal() + "]";
  }
}
