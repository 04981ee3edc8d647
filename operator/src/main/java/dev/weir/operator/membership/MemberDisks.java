package dev.weir.operator.membership;

import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.client.KubernetesClient;

/** Deletes the volumes of meta pods that are no longer members of the group. */
public final class MemberDisks {
  private MemberDisks() {}

  /**
   * Deletes the volume claims of meta pods that have left the Raft group and are about to be
   * deleted.
   *
   * <p>These pods must not return with their old state: two of them could form a majority of the
   * former three-member group. Deleting the claims before the pods is safe even if the operator
   * stops in between, because Kubernetes retains a claim until its pod is gone.
   *
   * @param from the ordinal of the first removed pod
   * @param to the ordinal after the last removed pod; nothing is deleted unless it is greater than
   *     {@code from}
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
