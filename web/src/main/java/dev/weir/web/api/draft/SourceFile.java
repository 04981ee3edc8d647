package dev.weir.web.api.draft;

/** A file that declares resources, with its path from the repository's root. */
public record SourceFile(String path, String text) {}
