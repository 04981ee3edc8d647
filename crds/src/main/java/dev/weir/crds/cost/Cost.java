package dev.weir.crds.cost;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The resource usage of a dashboard's or report's queries, by all users, in a recent period. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Cost(
    @JsonPropertyDescription("Length of the period in UTC days, including today.")
        @Nullable Integer days,
    @JsonPropertyDescription("Number of queries, including result cache hits.")
        @Nullable Long queries,
    @JsonPropertyDescription("CPU time of the queries that succeeded.") @Nullable Double cpuSeconds,
    @JsonPropertyDescription("CPU time multiplied by the current price. Absent without a price.")
        @Nullable Double amount,
    @JsonPropertyDescription("ISO 4217 code of the amount's currency.")
        @Nullable String currency) {}
