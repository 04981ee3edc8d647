package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The settings with which streamed rows are applied to a table. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Streaming(
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Timestamp or integer column outside the primary key. Among the streamed rows of a key, the one with the greatest value wins. If omitted, the last row wins.")
        @Nullable String versionColumn,
    @Min(1)
        @Max(3600)
        @JsonPropertyDescription("Seconds between commits of streamed rows. Defaults to 5.")
        @Nullable Integer commitIntervalSeconds,
    @Min(1)
        @Max(36500)
        @JsonPropertyDescription(
            "Days for which a deleted key is protected from rows with an older version. Defaults to 7.")
        @Nullable Integer tombstoneRetentionDays,
    @JsonPropertyDescription(
            "The ComputeCluster that applies the rows and compacts the table. Defaults to the Warehouse's default cluster.")
        @Nullable ObjectRef clusterRef) {}
