package dev.weir.web.api.draft;

/** A unified diff of one file, for {@code git apply}. */
public record PatchResponse(String path, String patch) {}
