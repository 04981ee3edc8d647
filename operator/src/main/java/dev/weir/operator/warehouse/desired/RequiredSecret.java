package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.StorageConfig;
import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.warehouse.ExternalService;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseSpec;
import dev.weir.crds.warehouse.storage.BackupBucket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A reference to a user-provided Secret that a Warehouse's pods need in order to start.
 *
 * @param path the path of the referencing field
 * @param name the Secret's name
 * @param keys the required keys
 * @param alternatives whether the Secret needs exactly one of the keys instead of all
 */
record RequiredSecret(String path, String name, List<String> keys, boolean alternatives) {

  RequiredSecret(String path, String name, List<String> keys) {
    this(path, name, keys, false);
  }

  static List<RequiredSecret> of(Warehouse warehouse) {
    List<RequiredSecret> uses = new ArrayList<>();
    WarehouseSpec spec = warehouse.getSpec();
    if (spec.storage() != null) {
      spec.storage()
          .external()
          .flatMap(bucket -> ofBucket("spec.storage", bucket))
          .ifPresent(uses::add);
    }
    ExternalService database = spec.database() == null ? null : spec.database().external();
    if (database != null && database.secretRef() != null) {
      uses.add(
          new RequiredSecret(
              "spec.database.external.secretRef",
              database.secretRef().name(),
              List.of(DatabaseSettings.USERNAME, DatabaseSettings.PASSWORD)));
    }
    TracingPodSettings.findSecret(spec).ifPresent(uses::add);
    SecretKeyRef admin = spec.auth().adminTokenSecretRef();
    if (admin != null) {
      uses.add(
          new RequiredSecret("spec.auth.adminTokenSecretRef", admin.name(), List.of(admin.key())));
    }
    uses.addAll(FlightObjects.requiredSecrets(warehouse));
    return uses;
  }

  /** Returns the Secret of the bucket at {@code path}, or empty if it uses a web identity. */
  static Optional<RequiredSecret> ofBucket(String path, BackupBucket bucket) {
    StorageSettings storage = StorageSettings.of(bucket);
    boolean azure = bucket.azure() != null;
    List<String> keys =
        azure
            ? StorageConfig.Azure.SECRET_KEYS
            : List.of(storage.accessKeyKey(), storage.secretKeyKey());
    return bucket
        .findSecret()
        .map(
            secret ->
                new RequiredSecret(
                    path + "." + bucket.field() + ".secretRef", secret.name(), keys, azure));
  }

  boolean isSatisfiedWithout(List<String> absent) {
    return absent.size() == (alternatives ? keys.size() - 1 : 0);
  }

  /** Returns a message that names the missing keys and shows how to create the Secret. */
  String missing(List<String> absent) {
    StringBuilder command = new StringBuilder("kubectl create secret generic ").append(name);
    if (alternatives) {
      return "%s: Secret \"%s\" must exist and have exactly one of %s; for example: %s --from-literal=%s=…"
          .formatted(path, name, String.join(" and ", keys), command, keys.getFirst());
    }
    keys.forEach(key -> command.append(" --from-literal=").append(key).append("=…"));
    String problem =
        absent.size() == keys.size()
            ? "Secret \"" + name + "\" does not exist or has none of the required keys"
            : "Secret \"" + name + "\" lacks " + String.join(", ", absent);
    return path + ": " + problem + "; for example: " + command;
  }
}
