package dev.weir.web.api.lineage;

import java.util.List;

/**
 * The lineage of a table, derived from statements run in this warehouse and limited to tables
 * visible to the caller.
 *
 * @param table the table as {@code namespace.table}
 * @param from upstream edges, nearest first
 * @param to downstream edges, nearest first
 * @param consumers the objects that the caller may view and that read the table or a downstream one
 * @param complete false if the graph was truncated at the size limit or the requested depth
 */
public record LineageResponse(
    String table,
    List<LineageStep> from,
    List<LineageStep> to,
    List<LineageConsumer> consumers,
    boolean complete) {}
