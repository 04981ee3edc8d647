package dev.weir.web.api.access;

/**
 * A started sign-in.
 *
 * @param authorizationUrl the provider's page, to be opened in a browser
 * @param state the {@code state} parameter that the callback will have
 * @param codeVerifier the secret that completes the sign-in
 */
public record OidcAuthorizationResponse(
    String authorizationUrl, String state, String codeVerifier) {
  /** Returns a string without the code verifier, so that it is safe to log. */
  @Override
  public String toString() {
    return "OidcAuthorizationResponse[state=" + state + "]";
  }
}
