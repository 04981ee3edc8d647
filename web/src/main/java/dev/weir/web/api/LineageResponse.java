package dev.weir.web.api;

import java.util.List;

/**
 * The lineage of a table, derived from statements run in this warehouse and limited to tables
 * visible to the caller.
 *
 * @param table the table as {@code namespace.table}
 * @param from upstream edges, nearest first
 * @param to downstream edges, nearest first
 * @param complete false if the graph was truncated at the size limit or the requested depth
 */
public record LineageResponse(
    String table, List<LineageStep> from, List<LineageStep> to, boolean complete) {}
