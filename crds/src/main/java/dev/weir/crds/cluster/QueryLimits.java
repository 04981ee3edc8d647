package dev.weir.crds.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** Concurrency, time and resource limits for the queries of a cluster. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record QueryLimits(
    @Default("1000")
        @Min(1)
        @Max(100000)
        @JsonPropertyDescription(
            "Maximum number of queued queries on each gateway; further queries fail with QUEUE_FULL. Users with few queued queries may exceed it by half.")
        Integer queueMax,
    @Default("8")
        @Min(1)
        @Max(1000)
        @JsonPropertyDescription(
            "Maximum number of concurrent queries per node. One more may run for a user who has none running.")
        Integer concurrentQueriesMax,
    @Default("10m")
        @Pattern("^([0-9]+h)?([0-9]+m)?([0-9]+s)?$")
        @Size(min = 2, max = 32)
        @JsonPropertyDescription(
            "Maximum time from submission to the last row; `0s` selects the default. Background jobs may run for 24 hours.")
        String statementTimeout,
    @Pattern("^[0-9]+(\\.[0-9]+)?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$")
        @Size(min = 1, max = 32)
        @JsonPropertyDescription(
            "Memory limit per query, beyond which it spills to disk or fails. Values "
                + "below 16Mi are raised to 16Mi. If omitted, queries share the node's "
                + "memory.")
        @Nullable String memory,
    @Pattern("^[0-9]+(\\.[0-9]+)?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$")
        @Size(min = 1, max = 32)
        @JsonPropertyDescription(
            "Disk space per node for query data that does not fit in memory. Defaults "
                + "to 25% of `cache.size`, to 20000Mi in standalone mode, and to 0 for Trino.")
        @Nullable String spill,
    @Min(1)
        @Max(10000000000d)
        @JsonPropertyDescription(
            "Maximum number of rows in one result; a query that returns more fails with"
                + " RESULT_TOO_LARGE. Unlimited if omitted.")
        @Nullable Long resultRowsMax) {

  public QueryLimits {
    queueMax = SpecDefaults.orElse(queueMax, 1000);
    concurrentQueriesMax = SpecDefaults.orElse(concurrentQueriesMax, 8);
    statementTimeout = SpecDefaults.orElse(statementTimeout, "10m");
  }
}
