package dev.weir.web.api.compute;

import dev.weir.contracts.query.ClusterQuery;
import dev.weir.queue.QueueDepth;
import dev.weir.web.api.activity.UsagePrice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current state of the warehouse's compute.
 *
 * @param standalone whether all DuckDB clusters share the node of the server process
 * @param gateways number of gateways that reported their load
 * @param warnings the reasons why values may be incomplete
 * @param queries the unfinished statements that the caller may see, oldest first
 * @param omittedQueries number of further such statements
 * @param price null if none is set
 * @param jobs the load on the job queue; null unless the caller is an administrator
 */
public record ComputeResponse(
    boolean standalone,
    int gateways,
    List<String> warnings,
    List<ClusterOverview> clusters,
    List<ClusterQuery> queries,
    int omittedQueries,
    @Nullable UsagePrice price,
    @Nullable QueueDepth jobs) {}
