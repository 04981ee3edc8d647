package dev.weir.operator.scaling;

import dev.weir.crds.cluster.Autoscaling;
import dev.weir.crds.cluster.Standby;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Computes the desired node count of a cluster. Scales up immediately, down after a full window of
 * low demand, to one node for standby, and to zero after being idle for {@code suspendAfter}. A
 * cluster without nodes stays suspended until it receives a query. Has no side effects.
 */
final class ScalingRule {
  private ScalingRule() {}

  /**
   * A scaling decision.
   *
   * @param nodes the desired node count
   * @param reason why the count changes; null if it does not
   */
  record Decision(int nodes, @Nullable String reason) {}

  /**
   * Returns the number of nodes that the current demand needs, ignoring the minimum and maximum.
   */
  static int needed(Autoscaling settings, AggregateDemand demand) {
    int perNode = settings.targetConcurrentQueries();
    int nodes = Math.ceilDiv(demand.activeQueries(), perNode);
    return nodes == 0 ? 0 : Math.max(nodes, settings.activeMinOrDefault());
  }

  /**
   * @param current the current desired node count
   * @param peak the maximum number of nodes needed in the last window; null until a full window has
   *     been observed
   */
  static Decision decide(
      Autoscaling settings, int current, AggregateDemand demand, @Nullable Integer peak) {
    int needed = bounded(settings, needed(settings, demand));
    if (current < settings.min()) {
      return new Decision(
          Math.max(needed, settings.min()), "the autoscaling min is " + settings.min());
    }
    if (current > settings.max()) {
      return new Decision(settings.max(), "the autoscaling max is " + settings.max());
    }
    if (needed > current) {
      return new Decision(needed, describeDemand(settings, demand));
    }
    if (current > 1 && isStandbyDue(settings, demand)) {
      return new Decision(1, "idle for " + Objects.requireNonNull(settings.standby()).after());
    }
    if (peak == null || !demand.complete()) {
      return new Decision(current, null);
    }
    int enough = Math.max(needed, bounded(settings, peak));
    if (enough == 0 && current > 0) {
      Duration until = Durations.parse(settings.suspendAfter());
      if (demand.idle().compareTo(until) < 0) {
        enough = settings.activeMinOrDefault();
      } else {
        return new Decision(0, "idle for " + settings.suspendAfter());
      }
    }
    return enough < current
        ? new Decision(enough, "lower demand: " + describeDemand(settings, demand))
        : new Decision(current, null);
  }

  /** Returns whether the cluster is known to have been idle for {@code standby.after}. */
  static boolean isStandbyDue(Autoscaling settings, AggregateDemand demand) {
    Standby standby = settings.standby();
    return standby != null
        && demand.complete()
        && demand.activeQueries() == 0
        && demand.idle().compareTo(Durations.parse(standby.after())) >= 0;
  }

  private static int bounded(Autoscaling settings, int nodes) {
    return Math.clamp(nodes, settings.min(), settings.max());
  }

  private static String describeDemand(Autoscaling settings, AggregateDemand demand) {
    return "%d queries running and %d queued, target %d per node"
            .formatted(demand.running(), demand.queued(), settings.targetConcurrentQueries())
        + (settings.activeMin() == null ? "" : ", activeMin " + settings.activeMin());
  }
}
