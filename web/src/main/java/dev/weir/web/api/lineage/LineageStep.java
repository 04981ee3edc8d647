package dev.weir.web.api.lineage;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A lineage edge: one table or view is derived from another.
 *
 * @param target the derived relation, as {@code namespace.table}
 * @param source the source relation, as {@code namespace.table}
 * @param distance number of edges from the requested table, starting at 1
 * @param columns lineage of the target columns that depend on this source; null if it cannot be
 *     determined reliably
 * @param user the user who ran the latest statement for this edge; null for a view created by
 *     another tool
 * @param epochMillis when that statement ran; null if {@code user} is null
 * @param sql that statement, truncated to 1,000 characters; null unless the caller ran it or is an
 *     administrator, because it may contain data
 */
public record LineageStep(
    String target,
    String source,
    int distance,
    @Nullable List<LineageColumn> columns,
    @Nullable String user,
    @Nullable Long epochMillis,
    @Nullable String sql) {}
