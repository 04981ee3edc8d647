package dev.weir.operator.scaling;

import dev.weir.crds.cluster.Autoscaling;
import dev.weir.crds.cluster.Standby;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Rollout;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/** The decisions of the scalers in a few situations, for tests in other packages. */
public final class TestingDecisions {
  private static final int TOO_MANY = 1_000;

  private TestingDecisions() {}

  /** Returns the node counts of a cluster that is idle for five minutes, busy, and overloaded. */
  public static List<Integer> nodes(Autoscaling settings) {
    return List.of(0, 3, TOO_MANY).stream()
        .map(queries -> new AggregateDemand(0, queries, Duration.ofMinutes(5), null, true))
        .map(demand -> ScalingRule.decide(settings, 1, demand, 0).nodes())
        .toList();
  }

  /** Returns whether standby is due after five idle minutes, and a large pod's requests in it. */
  public static List<Object> standby(Autoscaling settings) {
    Standby standby = settings.standby();
    return standby == null
        ? List.of()
        : List.of(
            ScalingRule.isStandbyDue(
                settings, new AggregateDemand(0, 0, Duration.ofMinutes(5), null, true)),
            new PodRequests(new Quantity("8"), new Quantity("8Gi")).in(standby));
  }

  /**
   * Returns the worker count for a Warehouse with too many workers, which is decided without a
   * request.
   */
  public static int workers(Warehouse warehouse) {
    WorkerScaler scaler =
        new WorkerScaler(
            unused -> {
              throw new AssertionError("no request is needed");
            },
            new DeletionCosts(null),
            Duration.ZERO,
            InstantSource.system());
    return scaler.evaluate(
        warehouse,
        Rollout.of(
            new DeploymentBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .withReplicas(TOO_MANY)
                .endSpec()
                .build()),
        Map.of());
  }
}
