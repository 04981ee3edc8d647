package dev.weir.web.api.notebook;

/**
 * A user who can be mentioned in a notebook comment.
 *
 * @param name the user name, as typed after {@code @}
 */
public record PersonResponse(String name, String displayName) {}
