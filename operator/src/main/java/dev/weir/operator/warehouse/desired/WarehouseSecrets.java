package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.CredentialKeyFile;
import dev.weir.crds.DeletionPolicy;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.security.Rotation;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.rotation.CredentialRotator;
import dev.weir.operator.rotation.SecretValues;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Generates the Secrets of a Warehouse. Only a rotation changes their data; later reconciles apply
 * only their metadata.
 */
public final class WarehouseSecrets {
  static final String TOKEN = "token";

  private static final String LOST =
      "Secret \"%s\" %s, and a new value would not match the data in volume %s; restore the Secret,"
          + " or follow \"Lost Secrets\" in docs/operating/troubleshooting.md";

  /**
   * The specification of a generated Secret.
   *
   * @param component the component that it belongs to
   * @param name the Secret's name
   * @param fixed the entries with fixed, non-secret values
   * @param random the keys of the entries that get 256 random bits
   * @param protectsData whether the Secret is needed to read data that outlives the Warehouse
   */
  record GeneratedSecret(
      String component,
      String name,
      Map<String, String> fixed,
      Set<String> random,
      boolean protectsData) {}

  private WarehouseSecrets() {}

  static List<GeneratedSecret> specs(Warehouse warehouse) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    List<GeneratedSecret> generated = new ArrayList<>();
    if (warehouse.getSpec().auth().adminTokenSecretRef() == null) {
      generated.add(
          new GeneratedSecret(
              WarehouseNames.META, names.adminSecret(), Map.of(), Set.of(TOKEN), true));
    }
    generated.add(
        new GeneratedSecret(
            WarehouseNames.META, names.componentsSecret(), Map.of(), Set.of(TOKEN), false));
    generated.add(
        new GeneratedSecret(
            WarehouseNames.GATEWAY,
            names.credentialsKeySecret(),
            Map.of(),
            Set.of(CredentialKeyFile.NAME),
            true));
    if (ManagedServices.runsStorage(warehouse)) {
      generated.add(
          new GeneratedSecret(
              WarehouseNames.STORAGE,
              names.storage(),
              Map.of(StorageSettings.ACCESS_KEY_ID, WarehouseNames.MANAGED_NAME),
              Set.of(StorageSettings.SECRET_ACCESS_KEY),
              true));
    }
    if (ManagedServices.runsDatabase(warehouse)) {
      generated.add(
          new GeneratedSecret(
              WarehouseNames.DATABASE,
              names.database(),
              Map.of(DatabaseSettings.USERNAME, WarehouseNames.MANAGED_NAME),
              Set.of(DatabaseSettings.PASSWORD),
              true));
    }
    if (ManagedServices.redis(warehouse) != null) {
      generated.add(
          new GeneratedSecret(
              WarehouseNames.REDIS,
              names.redis(),
              Map.of(),
              Set.of(RedisPodSettings.PASSWORD),
              false));
    }
    return generated;
  }

  /**
   * Returns the token that components present to one another, or empty if its Secret does not exist
   * yet.
   */
  public static Optional<ComponentToken> componentToken(
      WarehouseNames names, ObservedObjects observed) {
    return observed
        .find(Secret.class, names.componentsSecret())
        .map(Secret::getData)
        .map(data -> data.get(TOKEN))
        .map(WarehouseSecrets::decode)
        .map(ComponentToken::of);
  }

  /** Creates the missing Secrets, fills the empty ones, and returns all of them as stored. */
  public static List<Secret> ensure(
      KubernetesClient client, WarehouseModel model, ObservedObjects observed) {
    List<Secret> secrets = new ArrayList<>();
    for (GeneratedSecret generated : specs(model.warehouse())) {
      boolean holdsKeys = generated.name().equals(model.names().credentialsKeySecret());
      Secret secret = observed.find(Secret.class, generated.name()).orElse(null);
      if (secret == null || secret.getData().isEmpty()) {
        Secret fresh = generate(model, generated);
        if (holdsKeys) {
          // A new key would make the credentials unreadable that the pods have already encrypted.
          CredentialsSecret.loadKeys(client, model.warehouse())
              .forEach((name, key) -> fresh.getStringData().put(name, decode(key)));
        }
        secret = write(client, fresh, secret);
        if (!secret.getMetadata().getLabels().containsKey(Labels.MANAGED_BY)
            && findClaim(client, model.names(), generated).isPresent()) {
          // A user restored the lost Secret. Without the labels, it would count as a foreign one.
          secret =
              patch(
                  client,
                  secret,
                  Map.of("metadata", Map.of("labels", fresh.getMetadata().getLabels())));
        }
      }
      if (holdsKeys) {
        CredentialsSecret.shareKeys(client, model.warehouse(), secret);
      }
      secrets.add(secret);
    }
    return secrets;
  }

  /**
   * Describes the missing Secrets whose values are also stored in an existing volume. A new value
   * would not match the stored one, so {@link #ensure} must not run until they are restored.
   */
  public static List<String> findLost(
      KubernetesClient client, Warehouse warehouse, ObservedObjects observed) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    List<String> lost = new ArrayList<>();
    for (GeneratedSecret generated : specs(warehouse)) {
      if (!isStoredWithData(names, generated)) {
        continue;
      }
      // The cache lacks a Secret that was just created, or that a user restored without labels.
      Optional<Secret> live =
          observed
              .find(Secret.class, generated.name())
              .or(
                  () ->
                      Optional.ofNullable(
                          client
                              .secrets()
                              .inNamespace(names.namespace())
                              .withName(generated.name())
                              .get()));
      Set<String> absent = new TreeSet<>(generated.random());
      absent.addAll(generated.fixed().keySet());
      live.ifPresent(secret -> absent.removeAll(secret.getData().keySet()));
      if (!absent.isEmpty()) {
        findClaim(client, names, generated)
            .map(
                claim ->
                    LOST.formatted(
                        generated.name(),
                        live.isEmpty() ? "does not exist" : "lacks " + String.join(" and ", absent),
                        claim))
            .ifPresent(lost::add);
      }
    }
    return lost;
  }

  private static boolean isStoredWithData(WarehouseNames names, GeneratedSecret generated) {
    return Set.of(names.adminSecret(), names.database()).contains(generated.name());
  }

  /** Finds a volume of the component that a Secret belongs to. */
  private static Optional<String> findClaim(
      KubernetesClient client, WarehouseNames names, GeneratedSecret generated) {
    return client
        .persistentVolumeClaims()
        .inNamespace(names.namespace())
        .withLabels(names.labels().selector(generated.component()))
        .list()
        .getItems()
        .stream()
        .filter(claim -> !claim.isMarkedForDeletion())
        .map(claim -> claim.getMetadata().getName())
        .findFirst();
  }

  private static String decode(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }

  /**
   * Creates a Secret or fills an empty one. An empty Secret can result from recreating a Warehouse
   * under the same name: the garbage collector deletes the old Secret, and the operator then
   * applies only its metadata.
   */
  private static Secret write(KubernetesClient client, Secret fresh, @Nullable Secret empty) {
    try {
      if (empty == null) {
        return client.resource(fresh).create();
      }
      Map<String, Object> change =
          Map.of(
              "metadata",
              Map.of("resourceVersion", empty.getMetadata().getResourceVersion()),
              "stringData",
              fresh.getStringData());
      return patch(client, empty, change);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
      return client
          .resource(fresh)
          .require(); // the Secret exists but is not in the informer cache yet
    }
  }

  private static Secret patch(KubernetesClient client, Secret secret, Map<String, Object> change) {
    return client
        .resource(secret)
        .patch(PatchContext.of(PatchType.JSON_MERGE), Serialization.asJson(change));
  }

  /** Builds a Secret with new random values and the labels by which the operator finds it. */
  static Secret generate(WarehouseModel model, GeneratedSecret generated) {
    Map<String, String> data = new LinkedHashMap<>(generated.fixed());
    generated.random().forEach(key -> data.put(key, SecretValues.random()));
    Rotation rotation = model.spec().rotation();
    return new SecretBuilder()
        .withNewMetadataLike(model.labeled(generated.component(), generated.name()))
        // New values need no rotation.
        .addToAnnotations(
            rotation == null ? Map.of() : Map.of(CredentialRotator.REQUEST, rotation.id()))
        .endMetadata()
        .withType("Opaque")
        .withStringData(data)
        .build();
  }

  /** Returns the Secrets with their desired metadata only. Their data is never applied. */
  static List<HasMetadata> metadata(WarehouseModel model) {
    boolean retainData = model.spec().deletionPolicy() == DeletionPolicy.RETAIN;
    List<HasMetadata> metadata = new ArrayList<>();
    for (GeneratedSecret secret : specs(model.warehouse())) {
      metadata.add(
          new SecretBuilder()
              .withMetadata(
                  retainData && secret.protectsData()
                      ? model.retained(secret.component(), secret.name())
                      : model.metadata(secret.component(), secret.name()))
              .build());
    }
    return metadata;
  }
}
