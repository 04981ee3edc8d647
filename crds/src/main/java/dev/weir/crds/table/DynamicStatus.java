package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The observed refreshes of a dynamic table. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DynamicStatus(
    @JsonPropertyDescription("`ACTIVE`, `SUSPENDED`, `FAILED` or `UPSTREAM_FAILED`.")
        @Nullable String state,
    @JsonPropertyDescription(
            "Age of the oldest change that the rows lack, in seconds; 0 if they are up to date.")
        @Nullable Long lagSeconds,
    @JsonPropertyDescription("When the last refresh finished, in RFC 3339 format.")
        @Nullable String lastRefreshTime,
    @JsonPropertyDescription("`INCREMENTAL` or `FULL`: how the last refresh computed the rows.")
        @Nullable String refreshMode,
    @JsonPropertyDescription("Why the last refresh had that mode.")
        @Nullable String refreshReason) {}
