package dev.weir.web.api.draft;

import org.jspecify.annotations.Nullable;

/** A request for a patch of the given file or, without one, of the configured repository. */
public record PatchRequest(@Nullable SourceFile file) {}
