package dev.weir.report.thumbnail;

import dev.weir.contracts.query.OutputAccess;
import java.util.List;

/**
 * The description of a cached thumbnail. The cached content is the PNG, or empty if rendering
 * failed.
 *
 * @param tables the tables that were read
 * @param state see {@link ThumbnailRequest#state}
 * @param access the permissions with which it was rendered
 */
public record Thumbnail(
    List<String> tables, String state, OutputAccess access, long renderedEpochMillis) {}
