package dev.weir.web.api.access;

/** The secret of a sign-in link, which is the fragment of its URL. */
public record SignInLinkSecret(String secret) {}
