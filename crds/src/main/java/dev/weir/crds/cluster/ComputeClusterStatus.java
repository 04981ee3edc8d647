package dev.weir.crds.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.Condition;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a ComputeCluster. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ComputeClusterStatus(
    @JsonPropertyDescription("Current conditions. `Ready` summarizes the others.")
        List<Condition> conditions,
    @JsonPropertyDescription("The `metadata.generation` that this status describes.")
        @Nullable Long observedGeneration,
    @StatusReplicas @JsonPropertyDescription("Current number of nodes.") @Nullable Integer replicas,
    @LabelSelector
        @JsonPropertyDescription("Label selector of the cluster's pods, for the scale subresource.")
        @Nullable String selector,
    @JsonPropertyDescription("Number of nodes that accept queries.")
        @Nullable Integer readyReplicas,
    @JsonPropertyDescription("Desired number of nodes.") @Nullable Integer desiredReplicas,
    @JsonPropertyDescription("Number of running queries.") @Nullable Integer runningQueries,
    @JsonPropertyDescription("Number of queued queries.") @Nullable Integer queuedQueries,
    @JsonPropertyDescription("Time at which the last query finished, in RFC 3339 format.")
        @Nullable String lastQueryTime,
    @JsonPropertyDescription("Reason for the last change in the number of nodes.")
        @Nullable String lastScaleReason,
    @JsonPropertyDescription("Message of the most recent error.") @Nullable String lastError,
    @JsonPropertyDescription(
            "Time of the cluster's pods, updated about once a minute. Absent until the first pod starts.")
        @Nullable ClusterUsage usage)
    implements WeirStatus {

  public ComputeClusterStatus {
    conditions = SpecDefaults.copyOf(conditions);
  }

  public ComputeClusterStatus withUsage(@Nullable ClusterUsage counted) {
    return new ComputeClusterStatus(
        conditions,
        observedGeneration,
        replicas,
        selector,
        readyReplicas,
        desiredReplicas,
        runningQueries,
        queuedQueries,
        lastQueryTime,
        lastScaleReason,
        lastError,
        counted);
  }
}
