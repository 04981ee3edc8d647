package dev.weir.operator.warehouse.desired;

import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;

/** Locates the Secret with a Warehouse's initial administrator token. */
public final class AdminToken {
  private AdminToken() {}

  /**
   * Returns the Secret name and key of the token: the reference in the spec if there is one,
   * otherwise the Secret that the operator generates.
   */
  public static SecretKeyRef of(Warehouse warehouse) {
    SecretKeyRef given = warehouse.getSpec().auth().adminTokenSecretRef();
    return given == null
        ? new SecretKeyRef(WarehouseNames.of(warehouse).adminSecret(), WarehouseSecrets.TOKEN)
        : given;
  }
}
