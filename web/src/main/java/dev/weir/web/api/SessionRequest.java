package dev.weir.web.api;

/**
 * A browser's sign-in request.
 *
 * @param token an API token, without the {@code Bearer} prefix
 */
public record SessionRequest(String token) {
  /** Redacts the token. */
  @Override
  public String toString() {
    return "SessionRequest[token=…]";
  }
}
