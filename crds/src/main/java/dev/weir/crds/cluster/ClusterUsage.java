package dev.weir.crds.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The cumulative time of a ComputeCluster's pods, and the state from which counting continues. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ClusterUsage(
    @JsonPropertyDescription("Time at which counting began, in RFC 3339 format.") String since,
    @JsonPropertyDescription("Time up to which the pods are counted, in RFC 3339 format.")
        String time,
    @JsonPropertyDescription(
            "Time for which pods were on a Kubernetes node, including a Trino coordinator.")
        Long podSeconds,
    @JsonPropertyDescription("Part of `podSeconds` in standby.") Long standbyPodSeconds,
    @JsonPropertyDescription(
            "Part of `podSeconds` that is estimated, because a pod ended between two observations.")
        Long estimatedPodSeconds,
    @JsonPropertyDescription("`podSeconds` weighted by the requested CPU cores.")
        Double coreSeconds,
    @JsonPropertyDescription("Number of pods at `time`. Absent in standalone mode.")
        @Nullable Integer pods,
    @JsonPropertyDescription("CPU that those pods requested, in millicores.")
        @Nullable Long milliCores) {}
