package dev.weir.operator.warehouse.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.Map;

/** Builds the PodDisruptionBudgets that limit evictions while nodes are drained. */
public final class DisruptionBudgets {
  private DisruptionBudgets() {}

  /**
   * Returns a budget that allows one unavailable pod at a time. An unready pod can always be
   * evicted, so that a crash loop does not block a drain.
   */
  public static HasMetadata oneAtATime(ObjectMeta metadata, Map<String, String> pods) {
    return new PodDisruptionBudgetBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withNewMaxUnavailable(1)
        .withUnhealthyPodEvictionPolicy("AlwaysAllow")
        .withNewSelector()
        .withMatchLabels(pods)
        .endSelector()
        .endSpec()
        .build();
  }
}
