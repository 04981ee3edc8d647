package dev.weir.web.api.access;

/**
 * A browser's sign-in request.
 *
 * @param token an API token, without the {@code Bearer} prefix
 */
public record SessionRequest(String token) {
  /** Returns a string without the secret token, so that it is safe to log. */
  @Override
  public String toString() {
    return "SessionRequest[token=…]";
  }
}
