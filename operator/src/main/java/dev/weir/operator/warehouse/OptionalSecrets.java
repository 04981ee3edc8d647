package dev.weir.operator.warehouse;

import dev.weir.crds.condition.Reason;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.warehouse.ServiceSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseSpec;
import dev.weir.crds.warehouse.endpoint.Ingress;
import dev.weir.crds.warehouse.security.Oidc;
import dev.weir.operator.diagnosis.Finding;
import dev.weir.operator.warehouse.desired.RepositoryPodSettings;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the missing Secrets that a Warehouse references but that its pods can start without. They
 * must not block the reconcile: cert-manager, for example, creates the Ingress certificate only
 * after the Ingress exists. Inspects only key names.
 */
final class OptionalSecrets {
  private OptionalSecrets() {}

  private record Use(String path, String name, List<String> keys, String nextStep) {}

  static List<Finding> findMissing(KubernetesClient client, Warehouse warehouse) {
    List<Finding> missing = new ArrayList<>();
    for (Use use : uses(warehouse.getSpec())) {
      Secret secret =
          client.secrets().inNamespace(warehouse.namespaceOrDefault()).withName(use.name()).get();
      problem(secret, use.keys())
          .map(
              problem ->
                  "%s: Secret \"%s\" %s; %s"
                      .formatted(use.path(), use.name(), problem, use.nextStep()))
          .ifPresent(message -> missing.add(new Finding(Reason.SECRET_NOT_FOUND, message)));
    }
    return missing;
  }

  private static Optional<String> problem(@Nullable Secret secret, List<String> keys) {
    if (secret == null) {
      return Optional.of("does not exist");
    }
    Map<String, String> data = secret.getData() == null ? Map.of() : secret.getData();
    List<String> absent = keys.stream().filter(key -> !data.containsKey(key)).toList();
    return absent.isEmpty() ? Optional.empty() : Optional.of("lacks " + String.join(", ", absent));
  }

  private static List<Use> uses(WarehouseSpec spec) {
    List<Use> uses = new ArrayList<>();
    Ingress ingress = spec.web().ingress();
    if (ingress != null && ingress.tlsSecretRef() != null) {
      String name = ingress.tlsSecretRef().name();
      uses.add(
          new Use(
              "spec.web.ingress.tlsSecretRef",
              name,
              List.of("tls.crt", "tls.key"),
              "the Ingress has no certificate until cert-manager issues it or you run: "
                  + "kubectl create secret tls "
                  + name
                  + " --cert=… --key=…"));
    }
    add(uses, "spec.redis.external.secretRef", secretOf(spec.redis()));
    if (spec.cache() != null && spec.cache().redis() != null) {
      add(uses, "spec.cache.redis.secretRef", spec.cache().redis().secretRef());
    }
    add(uses, "spec.search.external.secretRef", secretOf(spec.search()));
    add(uses, "spec.mail.secretRef", spec.mail() == null ? null : spec.mail().secretRef());
    Oidc oidc = spec.auth().oidc();
    if (oidc != null) {
      addForSignIn(uses, "spec.auth.oidc.clientSecretRef", oidc.clientSecretRef());
      addForSignIn(uses, "spec.auth.oidc.caSecretRef", oidc.caSecretRef());
    }
    if (spec.webhooks() != null) {
      spec.webhooks().secretRefs().forEach(ref -> add(uses, "spec.webhooks.secretRefs", ref));
    }
    for (ObjectRef secret : RepositoryPodSettings.listSecrets(spec)) {
      uses.add(
          new Use(
              "spec.repositories.secretRef",
              secret.name(),
              List.of("username", "password"),
              "proposals fail until it has the keys username and password"));
    }
    if (spec.image() != null) {
      spec.image().pullSecretRefs().forEach(ref -> add(uses, "spec.image.pullSecretRefs", ref));
    }
    return uses;
  }

  private static void addForSignIn(List<Use> uses, String path, @Nullable SecretKeyRef ref) {
    if (ref != null) {
      String nextStep = "single sign-on fails until it has the key " + ref.key();
      uses.add(new Use(path, ref.name(), List.of(ref.key()), nextStep));
    }
  }

  private static @Nullable ObjectRef secretOf(@Nullable ServiceSettings service) {
    return service == null || service.external() == null ? null : service.external().secretRef();
  }

  private static void add(List<Use> uses, String path, @Nullable ObjectRef secret) {
    if (secret != null) {
      uses.add(new Use(path, secret.name(), List.of(), "create it, or remove the reference"));
    }
  }
}
