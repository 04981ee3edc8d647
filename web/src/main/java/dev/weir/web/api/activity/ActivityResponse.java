package dev.weir.web.api.activity;

import dev.weir.contracts.query.ClusterQuery;
import dev.weir.database.activity.HistoryTotals;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the statements that match a filter, both finished and running.
 *
 * @param totals the sums over all matching statements
 * @param warnings the reasons why statements may be missing
 * @param completeSinceEpochMillis the time before which the retention limit may have deleted
 *     statements of the requested range; null if it has not
 * @param nowEpochMillis the server's time; as {@code to}, it keeps further pages from shifting
 */
public record ActivityResponse(
    List<ClusterQuery> queries,
    HistoryTotals totals,
    List<String> warnings,
    @Nullable Long completeSinceEpochMillis,
    long nowEpochMillis) {}
