package dev.weir.operator.content;

import dev.weir.apply.TokenSecrets;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.user.ServiceUser;
import dev.weir.operator.apply.Labels;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Stores tokens in Secrets. The controller reference marks a Secret as the resource's own, and
 * makes Kubernetes delete it with the resource. Thread-safe.
 */
record KubernetesTokenSecrets(KubernetesClient client) implements TokenSecrets {

  @Override
  public Map<String, String> load(ServiceUser resource) {
    Map<String, String> values = new HashMap<>();
    try {
      findOwn(resource)
          .map(Secret::getData)
          .orElse(Map.of())
          .forEach(
              (key, value) ->
                  values.put(
                      key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
    } catch (KubernetesClientException e) {
      throw failure("read", resource, e);
    }
    return values;
  }

  @Override
  public void store(ServiceUser resource, Map<String, String> values) {
    try {
      Secret live = findOwn(resource).orElse(null);
      if (live == null) {
        client.resource(desired(resource, values)).create();
      } else {
        // The version makes the patch fail if a foreign Secret has replaced this one.
        Map<String, Object> patch =
            Map.of(
                "metadata",
                Map.of("resourceVersion", live.getMetadata().getResourceVersion()),
                "stringData",
                values);
        client
            .resource(live)
            .patch(
                PatchContext.of(PatchType.JSON_MERGE),
                client.getKubernetesSerialization().asJson(patch));
      }
    } catch (KubernetesClientException e) {
      throw failure("write", resource, e);
    }
  }

  private Secret desired(ServiceUser resource, Map<String, String> values) {
    // Appliers receive resources without their UID.
    ServiceUser owner = client.resource(resource).get();
    if (owner == null) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT, resource.label() + " was deleted", "apply it again");
    }
    return new SecretBuilder()
        .withNewMetadata()
        .withName(resource.secretNameOrDefault())
        .withNamespace(resource.namespaceOrDefault())
        .addToLabels(Labels.MANAGED_BY, Labels.OPERATOR)
        .addToLabels(Labels.OWNER_KIND, owner.getKind())
        .addNewOwnerReference()
        .withApiVersion(owner.getApiVersion())
        .withKind(owner.getKind())
        .withName(owner.getMetadata().getName())
        .withUid(owner.getMetadata().getUid())
        .withController(true)
        .endOwnerReference()
        .endMetadata()
        .withStringData(values)
        .build();
  }

  private Optional<Secret> findOwn(ServiceUser resource) {
    Secret live =
        client
            .secrets()
            .inNamespace(resource.namespaceOrDefault())
            .withName(resource.secretNameOrDefault())
            .get();
    if (live != null
        && live.getMetadata().getOwnerReferences().stream()
            .noneMatch(owner -> refersTo(owner, resource))) {
      throw TokenSecrets.foreign(resource);
    }
    return Optional.ofNullable(live);
  }

  private static boolean refersTo(OwnerReference owner, ServiceUser resource) {
    return Boolean.TRUE.equals(owner.getController())
        && owner.getApiVersion().startsWith(ApiGroup.NAME + "/")
        && owner.getKind().equals(resource.getKind())
        && owner.getName().equals(resource.getMetadata().getName());
  }

  /** Omits the API server's message, which can quote the request. */
  private static WeirException failure(
      String verb, ServiceUser resource, KubernetesClientException cause) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "cannot %s the Secret \"%s\": %s"
            .formatted(
                verb,
                resource.secretNameOrDefault(),
                cause.getCode() > 0
                    ? "HTTP status " + cause.getCode()
                    : "the API server did not respond"),
        "if this persists, check the namespace's quota and admission rules, and that the Secret is not immutable");
  }
}
