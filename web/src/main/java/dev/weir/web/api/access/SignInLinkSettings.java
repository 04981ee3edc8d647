package dev.weir.web.api.access;

/**
 * The availability of sign-in links.
 *
 * @param enabled whether the warehouse has a mail server
 * @param lifetimeMinutes how long a link is valid
 */
public record SignInLinkSettings(boolean enabled, int lifetimeMinutes) {}
