package dev.weir.web.api.access;

import org.jspecify.annotations.Nullable;

/** A request to view Weir as a user or as a member of one role. Exactly one field is set. */
public record ViewAsRequest(@Nullable String user, @Nullable String role) {}
