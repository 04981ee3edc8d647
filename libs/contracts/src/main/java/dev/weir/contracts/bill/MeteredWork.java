package dev.weir.contracts.bill;

import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import java.time.Duration;
import java.time.Instant;

/**
 * One attempt to run a query or write, whatever its outcome.
 *
 * @param busy how long it held a slot of the cluster; zero if a gateway pod did the work
 */
public record MeteredWork(
    Caller caller, Origin origin, String cluster, Workload workload, Instant end, Duration busy) {}
