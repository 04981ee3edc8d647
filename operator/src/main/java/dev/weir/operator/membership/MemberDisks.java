package dev.weir.operator.membership;

import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.client.KubernetesClient;

/** Deletes the volumes of meta pods that are no longer members of the group. */
public final class MemberDisks {
  private MemberDisks() {}

  /**
   * Deletes the claims of pods that were removed from the group and are about to be deleted. They
   * must not return with their old state: two of them would remember a group of three and form a
   * majority of it. Kubernetes retains a claim until its pod is gone, so deleting the claims first
   * is safe even if the operator stops in between.
   *
   * @param from the ordinal of the first such pod
   * @param to the ordinal after the last; nothing is deleted unless it is greater than {@code from}
   */
  public static void release(KubernetesClient client, WarehouseNames names, int from, int to) {
    for (int ordinal = from; ordinal < to; ordinal++) {
      var unused =
          client
              .persistentVolumeClaims()
              .inNamespace(names.namespace())
              .withName(names.metaDisk(ordinal))
              .delete();
    }
  }
}
