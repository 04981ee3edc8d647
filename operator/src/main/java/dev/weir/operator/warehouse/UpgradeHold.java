package dev.weir.operator.warehouse;

import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.apply.Rollout;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategyBuilder;
import java.time.Duration;

/**
 * A decision of {@link UpgradeOrder} to keep a workload's old pods running.
 *
 * @param overlap whether one new pod runs beside them
 * @param awaited the component or cluster that must be upgraded first
 */
public record UpgradeHold(boolean overlap, String awaited) {
  /**
   * The {@code minReadySeconds} of an overlap. The Deployment's surge pod receives traffic once it
   * is ready, but never becomes available, so no old pod is deleted.
   */
  private static final int NEVER_SECONDS = (int) Duration.ofDays(365).toSeconds();

  /** Returns whether a live workload runs a new pod beside its old pods. */
  public static boolean overlaps(HasMetadata workload) {
    return switch (workload) {
      case Deployment deployment ->
          Integer.valueOf(NEVER_SECONDS).equals(deployment.getSpec().getMinReadySeconds());
      case StatefulSet set -> Rollout.hasSurgePod(set);
      default -> false;
    };
  }

  /** Changes the desired workload. It can still be scaled. */
  public void applyTo(HasMetadata desired, ObservedObjects observed) {
    HasMetadata live = observed.findMatching(desired).orElseThrow();
    PodTemplateSpec template = templateOf(overlap ? desired : live);
    if (desired instanceof Deployment deployment) {
      deployment.getSpec().setTemplate(template);
      // After hibernation, only new pods start. A suspended cluster must resume for old gateways.
      if (!overlap
          && Rollout.ofWorkload(live).desired() == 0
          && !UpgradeOrder.componentOf(live).equals(WarehouseNames.COMPUTE)) {
        deployment.getSpec().setReplicas(0);
      }
      if (overlap || overlaps(live)) {
        deployment.getSpec().setMinReadySeconds(NEVER_SECONDS);
        // The API server requires a deadline above minReadySeconds. This value means none.
        deployment.getSpec().setProgressDeadlineSeconds(Integer.MAX_VALUE);
      }
    } else {
      StatefulSetSpec set = ((StatefulSet) desired).getSpec();
      set.setTemplate(template);
      int replicas = set.getReplicas();
      if (replicas > 0 && (overlap || overlaps(live))) {
        // Only the ordinals from the partition on get the template.
        set.setReplicas(replicas + 1);
        set.setUpdateStrategy(
            new StatefulSetUpdateStrategyBuilder()
                .withNewRollingUpdate()
                .withPartition(replicas)
                .endRollingUpdate()
                .withType("RollingUpdate")
                .build());
      }
    }
  }

  /** Describes the hold for a status. */
  public String describe(String component) {
    return overlap
        ? "%s runs two versions until %s is upgraded, and each gets work only from its own version"
            .formatted(component, awaited)
        : "%s will be upgraded after %s".formatted(component, awaited);
  }

  static boolean isWorkload(HasMetadata object) {
    return object instanceof StatefulSet || object instanceof Deployment;
  }

  static String imageOf(HasMetadata workload) {
    return templateOf(workload).getSpec().getContainers().getFirst().getImage();
  }

  private static PodTemplateSpec templateOf(HasMetadata workload) {
    return workload instanceof StatefulSet set
        ? set.getSpec().getTemplate()
        : ((Deployment) workload).getSpec().getTemplate();
  }
}
