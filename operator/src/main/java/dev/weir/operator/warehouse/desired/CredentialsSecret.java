package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.CredentialKeyFile;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Secret in which a Warehouse's Connections and Streams share their credentials with its pods.
 */
public final class CredentialsSecret {
  private CredentialsSecret() {}

  /** Returns the Base64 keys for stored connection credentials that the pods have now. */
  static Map<String, String> loadKeys(KubernetesClient client, Warehouse warehouse) {
    Secret live = client.resource(of(warehouse, Map.of())).get();
    Map<String, String> keys = new TreeMap<>(live == null ? Map.of() : live.getData());
    keys.keySet().removeIf(name -> !name.startsWith(CredentialKeyFile.NAME));
    return keys;
  }

  /**
   * Copies the keys for stored connection credentials to the pods. They have a Secret of their own,
   * because they are retained with the data, unlike the copies of passwords in the shared Secret.
   */
  static void shareKeys(KubernetesClient client, Warehouse warehouse, Secret keys) {
    if (!loadKeys(client, warehouse).entrySet().containsAll(keys.getData().entrySet())) {
      apply(client, "weir-credentials-key", of(warehouse, keys.getData()));
    }
  }

  /** Replaces the entries that one field manager owns. */
  public static void apply(KubernetesClient client, String manager, Secret desired) {
    PatchContext own =
        new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager(manager)
            .withForce(true)
            .build();
    var unused = client.resource(desired).patch(own, desired);
  }

  /** Builds the shared Secret with the given entries. */
  public static Secret of(Warehouse warehouse, Map<String, String> data) {
    return named(WarehouseNames.of(warehouse).connectionsSecret(), warehouse, data);
  }

  /** Builds a Secret that several field managers share, and that is deleted with the Warehouse. */
  public static Secret named(String name, Warehouse warehouse, Map<String, String> data) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    return new SecretBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(names.namespace())
        .addToLabels(Labels.MANAGED_BY, Labels.OPERATOR)
        .addToLabels(Labels.WAREHOUSE, names.name())
        .withOwnerReferences(
            new OwnerReferenceBuilder()
                .withApiVersion(warehouse.getApiVersion())
                .withKind(warehouse.getKind())
                .withName(warehouse.getMetadata().getName())
                .withUid(warehouse.getMetadata().getUid())
                .build())
        .endMetadata()
        .withData(data)
        .build();
  }
}
