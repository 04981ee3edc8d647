package dev.weir.web.api.access;

/**
 * A request to complete a sign-in.
 *
 * @param redirectUri the address with which the sign-in was started
 * @param callbackQuery the raw query string of the provider's callback
 */
public record OidcTokenRequest(String redirectUri, String codeVerifier, String callbackQuery) {
  /** Returns a string without the secrets, so that it is safe to log. */
  @Override
  public String toString() {
    return "OidcTokenRequest[redirectUri=" + redirectUri + "]";
  }
}
