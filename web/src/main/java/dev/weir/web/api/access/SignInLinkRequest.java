package dev.weir.web.api.access;

/** A request for a sign-in link to the user who has this email address. */
public record SignInLinkRequest(String email) {}
