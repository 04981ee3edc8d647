package dev.weir.operator.scaling;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The result of evaluating a cluster's demand.
 *
 * @param nodes the desired node count
 * @param reason why the count changed; null if it did not
 * @param blockedBy the condition that blocks a scale-down; null if none is pending
 * @param requeueAfter the delay until the next evaluation, unless an event triggers it earlier
 */
public record ScalingResult(
    int nodes, @Nullable String reason, @Nullable String blockedBy, Duration requeueAfter) {}
