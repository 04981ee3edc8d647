package dev.weir.crds.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Scales the number of nodes with the query load, between a minimum and a maximum. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(value = "self.min <= self.max", message = "min must not be more than max")
@ValidationRule(
    value = "!has(self.activeMin) || self.activeMin <= self.max",
    message = "activeMin must not be more than max")
@ValidationRule(
    value = "!has(self.standby) || self.min <= 1",
    message = "standby requires min 0 or 1")
// A suspendAfter of seven digits could overflow a CEL duration.
@ValidationRule(
    value =
        "!has(self.standby) || self.min > 0 || self.suspendAfter.matches('[1-9][0-9]{6}')"
            + " || duration(self.standby.after) < duration(self.suspendAfter)",
    message = "standby.after must be shorter than suspendAfter")
public record Autoscaling(
    @Default("0")
        @Min(0)
        @Max(1000)
        @JsonPropertyDescription(
            "Minimum number of nodes. 0 allows the cluster to scale to zero when idle.")
        Integer min,
    @Required @Min(1) @Max(1000) @JsonPropertyDescription("Maximum number of nodes.") int max,
    @Default("4")
        @Min(1)
        @Max(1000)
        @JsonPropertyDescription("Target number of concurrent queries per node.")
        Integer targetConcurrentQueries,
    @Default("10m")
        @Pattern("^([0-9]+h)?([0-9]+m)?([0-9]+s)?$")
        @Size(min = 2, max = 32)
        @JsonPropertyDescription(
            "Idle time after which a cluster with `min` 0 scales to zero, such as "
                + "`10m`. The next query resumes the cluster and waits for a node.")
        String suspendAfter,
    @Min(1)
        @Max(1000)
        @JsonPropertyDescription(
            "Minimum number of nodes while the cluster has queries; 1 if unset. On a Trino cluster, queries wait for this many workers.")
        @Nullable Integer activeMin,
    @JsonPropertyDescription(
            "If set, an idle cluster retains one node that releases its memory, lowers its pod's requests and serves the next query at once. Requires engine Native. Lowering the requests requires Kubernetes 1.33.")
        @Nullable Standby standby) {

  public Autoscaling {
    min = SpecDefaults.orElse(min, 0);
    targetConcurrentQueries = SpecDefaults.orElse(targetConcurrentQueries, 4);
    suspendAfter = SpecDefaults.orElse(suspendAfter, "10m");
  }

  /** Returns the number of nodes that a single query needs. */
  public int activeMinOrDefault() {
    return SpecDefaults.orElse(activeMin, 1);
  }
}
