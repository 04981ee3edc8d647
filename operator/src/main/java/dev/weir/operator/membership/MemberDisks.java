package dev.weir.operator.membership;

import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.client.KubernetesClient;

/** The disks of a catalog's pods, of which only those go that no member of the group needs. */
public final class MemberDisks {
  private MemberDisks() {}

  /**
   * Deletes the claims of pods that the group has let go and that are about to go. They must not
   * come back with what they have now: two of them would remember a group of three, and be a
   * majority of it. Kubernetes keeps a claim until its pod has gone; asked before that, nothing is
   * forgotten when the operator stops in between.
   *
   * @param from ordinal of the first such pod
   * @param to ordinal behind the last; nothing is done when it is not greater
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
