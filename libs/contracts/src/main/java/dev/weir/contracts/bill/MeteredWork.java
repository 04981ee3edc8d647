package dev.weir.contracts.bill;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to run a query or write, whatever its outcome.
 *
 * @param busy how long it held a slot of the cluster; zero if a gateway pod did the work
 * @param table {@code namespace.table} of the written table; null for a query or export
 */
public record MeteredWork(
    Caller caller,
    Origin origin,
    String cluster,
    Workload workload,
    Instant end,
    Duration busy,
    @Nullable String table) {}
