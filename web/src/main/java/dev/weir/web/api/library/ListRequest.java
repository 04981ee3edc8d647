package dev.weir.web.api.library;

import org.jspecify.annotations.Nullable;

/**
 * The title and the description of a list.
 *
 * @param title 1 to 200 characters
 * @param description at most 1,000 characters
 */
public record ListRequest(String title, @Nullable String description) {}
