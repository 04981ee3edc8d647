package dev.weir.web.api.access;

/**
 * A command-line client's request to start a sign-in.
 *
 * @param redirectUri the loopback address at which the client awaits the provider's callback
 */
public record OidcAuthorizationRequest(String redirectUri) {}
