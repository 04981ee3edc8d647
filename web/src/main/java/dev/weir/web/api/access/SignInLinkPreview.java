package dev.weir.web.api.access;

/** The user whom a sign-in link signs in. */
public record SignInLinkPreview(String user, String displayName) {}
