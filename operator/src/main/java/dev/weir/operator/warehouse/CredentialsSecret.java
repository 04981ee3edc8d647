package dev.weir.operator.warehouse;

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
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/**
 * The Secret in which a Warehouse's Connections and Streams share their credentials with its pods.
 */
public final class CredentialsSecret {
  private CredentialsSecret() {}

  /**
   * Adds the key that encrypts stored connection credentials to the shared Secret, unless it has
   * one. Replacing the key would make those credentials unreadable.
   */
  static void ensureKey(KubernetesClient client, Warehouse warehouse) {
    byte[] key = CredentialKeyFile.generate().getBytes(StandardCharsets.UTF_8);
    Secret desired =
        of(warehouse, Map.of(CredentialKeyFile.NAME, Base64.getEncoder().encodeToString(key)));
    Secret live = client.resource(desired).get();
    if (live == null
        || live.getData() == null
        || !live.getData().containsKey(CredentialKeyFile.NAME)) {
      apply(client, "weir-credentials-key", desired);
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
