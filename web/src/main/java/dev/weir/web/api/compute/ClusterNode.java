package dev.weir.web.api.compute;

import dev.weir.contracts.query.CacheUsage;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs DuckDB.
 *
 * @param accepting false while the node drains, or if it runs another version
 * @param running number of tasks at the node's last lease renewal
 * @param sinceEpochMillis when the node joined its cluster; null in standalone mode
 * @param cache the usage of the node's caches
 */
public record ClusterNode(
    String id,
    boolean accepting,
    int running,
    @Nullable Long sinceEpochMillis,
    @Nullable CacheUsage cache) {}
