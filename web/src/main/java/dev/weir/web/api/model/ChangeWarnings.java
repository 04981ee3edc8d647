package dev.weir.web.api.model;

import java.util.List;

/**
 * The predicted effect of a change on other content.
 *
 * @param warnings one sentence for each object that it breaks, and a count of those that the caller
 *     may not see
 */
public record ChangeWarnings(List<String> warnings) {}
