package dev.weir.operator.rotation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.component.MountedCredential;
import dev.weir.crds.warehouse.security.Rotation;
import dev.weir.crds.warehouse.security.Rotation.Credential;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A generated Secret, which also records how far its rotation has come. Each step is one
 * conditional write, so a killed operator loses no progress. Immutable.
 *
 * @param kind the credential's name in the Warehouse
 * @param secret the Secret as it was read
 */
record RotatingSecret(Credential kind, Secret secret) {
  /** The annotation with the time since which all pods have had the current values. */
  static final String CONFIRMED = "weir.dev/rotation-confirmed";

  MountedCredential credential() {
    return MountedCredential.valueOf(kind.name());
  }

  /** Returns the decoded entries. */
  Map<String, String> values() {
    Map<String, String> values = new HashMap<>();
    secret
        .getData()
        .forEach(
            (key, value) ->
                values.put(
                    key,
                    new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8).strip()));
    return values;
  }

  String current() {
    return values().getOrDefault(credential().key(), "");
  }

  @Nullable String next() {
    return values().get(credential().next());
  }

  @Nullable String previous() {
    return values().get(credential().previous());
  }

  boolean isInProgress() {
    return next() != null || previous() != null;
  }

  /** Returns whether the request covers this credential and has not been started on it. */
  boolean isDue(@Nullable Rotation request) {
    return request != null
        && request.includes(kind)
        && !request.id().equals(annotation(CredentialRotator.REQUEST));
  }

  @Nullable String annotation(String name) {
    return secret.getMetadata().getAnnotations().get(name);
  }

  /** Adds annotations, unless the Secret has changed since it was read. */
  void annotate(KubernetesClient client, Map<String, String> annotations) {
    patch(client, new HashMap<>(annotations), Map.of());
  }

  /**
   * Stores the values of the next step, unless the Secret has changed since it was read.
   *
   * @param request the ID of the request that this step starts; null for a later step
   */
  void store(
      KubernetesClient client,
      @Nullable String request,
      String current,
      @Nullable String next,
      @Nullable String previous) {
    Map<String, @Nullable String> changes = new HashMap<>();
    changes.put(credential().key(), encode(current));
    changes.put(credential().next(), encode(next));
    changes.put(credential().previous(), encode(previous));
    Map<String, String> data = new HashMap<>(secret.getData());
    changes.forEach((key, value) -> data.compute(key, (unusedKey, unusedValue) -> value));
    Map<String, @Nullable String> annotations = new HashMap<>();
    annotations.put(SecretValues.LINEAGE, SecretValues.lineage(secret, data));
    annotations.put(CONFIRMED, null);
    if (request != null) {
      annotations.put(CredentialRotator.REQUEST, request);
    }
    patch(client, annotations, changes);
  }

  private void patch(
      KubernetesClient client,
      Map<String, @Nullable String> annotations,
      Map<String, @Nullable String> data) {
    // A tree, because a null in a merge patch removes the entry and must not be left out.
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode metadata =
        patch
            .putObject("metadata")
            .put("resourceVersion", secret.getMetadata().getResourceVersion());
    annotations.forEach(metadata.putObject("annotations")::put);
    data.forEach(patch.putObject("data")::put);
    var unused =
        client.resource(secret).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
  }

  private static @Nullable String encode(@Nullable String value) {
    return value == null
        ? null
        : Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
  }

  /** Omits the values, because records may be logged. */
  @Override
  public String toString() {
    return secret.getMetadata().getName();
  }
}
