package dev.weir.operator.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rollout progress of a workload. Immutable.
 *
 * @param desired the desired number of pods, without a surge pod
 * @param existing the number of pods, old and new
 * @param ready the number of ready pods
 * @param updated whether the controller has observed the spec and every pod runs that revision
 */
public record Rollout(int desired, int existing, int ready, boolean updated) {

  /** Returns the progress of a StatefulSet or Deployment. */
  public static Rollout ofWorkload(HasMetadata workload) {
    return workload instanceof StatefulSet set ? of(set) : of((Deployment) workload);
  }

  /** Returns the progress of a StatefulSet. */
  public static Rollout of(StatefulSet set) {
    boolean surge = hasSurgePod(set);
    int desired = or(set.getSpec().getReplicas(), 1) - (surge ? 1 : 0);
    StatefulSetStatus status = set.getStatus();
    if (status == null) {
      return new Rollout(desired, 0, 0, false);
    }
    boolean oneRevision =
        status.getUpdateRevision() == null
            || Objects.equals(status.getUpdateRevision(), status.getCurrentRevision())
            || or(status.getUpdatedReplicas(), 0) >= desired;
    return new Rollout(
        desired,
        or(status.getReplicas(), 0),
        or(status.getReadyReplicas(), 0),
        isObserved(set, status.getObservedGeneration()) && oneRevision && !surge);
  }

  /** Returns whether a StatefulSet has an additional pod, which alone runs the current template. */
  public static boolean hasSurgePod(StatefulSet set) {
    StatefulSetUpdateStrategy strategy = set.getSpec().getUpdateStrategy();
    int partition =
        strategy == null || strategy.getRollingUpdate() == null
            ? 0
            : or(strategy.getRollingUpdate().getPartition(), 0);
    return partition > 0 && or(set.getSpec().getReplicas(), 1) == partition + 1;
  }

  /** Returns the progress of a Deployment. */
  public static Rollout of(Deployment deployment) {
    int desired = or(deployment.getSpec().getReplicas(), 1);
    DeploymentStatus status = deployment.getStatus();
    if (status == null) {
      return new Rollout(desired, 0, 0, false);
    }
    int existing = or(status.getReplicas(), 0);
    int updated = or(status.getUpdatedReplicas(), 0);
    return new Rollout(
        desired,
        existing,
        or(status.getReadyReplicas(), 0),
        isObserved(deployment, status.getObservedGeneration())
            && updated >= desired
            && existing <= updated);
  }

  /** Returns whether exactly the desired number of pods exist, all updated and ready. */
  public boolean complete() {
    return updated && ready >= desired && existing <= desired;
  }

  /**
   * Returns whether a workload replaces pods, as opposed to only adding or removing them.
   *
   * @param before the same workload before it was applied
   */
  public static boolean replacesPods(HasMetadata before, HasMetadata workload) {
    if (!template(before).equals(template(workload))) {
      return true;
    }
    if (workload instanceof StatefulSet set) {
      StatefulSetStatus status = set.getStatus();
      return status == null
          || !Objects.equals(status.getUpdateRevision(), status.getCurrentRevision());
    }
    DeploymentStatus status = ((Deployment) workload).getStatus();
    return status == null || or(status.getReplicas(), 0) > or(status.getUpdatedReplicas(), 0);
  }

  private static PodTemplateSpec template(HasMetadata workload) {
    return workload instanceof StatefulSet set
        ? set.getSpec().getTemplate()
        : ((Deployment) workload).getSpec().getTemplate();
  }

  private static boolean isObserved(HasMetadata workload, @Nullable Long observed) {
    Long generation = workload.getMetadata().getGeneration();
    return generation == null || (observed != null && observed >= generation);
  }

  private static int or(@Nullable Integer value, int otherwise) {
    return value == null ? otherwise : value;
  }
}
