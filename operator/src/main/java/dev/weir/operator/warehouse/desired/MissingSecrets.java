package dev.weir.operator.warehouse.desired;

import dev.weir.crds.warehouse.Warehouse;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds the user-provided Secrets and keys that a Warehouse references but that do not exist.
 * Inspects only key names.
 */
public final class MissingSecrets {
  private final KubernetesClient client;

  public MissingSecrets(KubernetesClient client) {
    this.client = client;
  }

  public List<String> of(Warehouse warehouse) {
    return of(warehouse.namespaceOrDefault(), RequiredSecret.of(warehouse));
  }

  List<String> of(String namespace, List<RequiredSecret> uses) {
    List<String> missing = new ArrayList<>();
    for (RequiredSecret use : uses) {
      Secret secret = client.secrets().inNamespace(namespace).withName(use.name()).get();
      Map<String, String> data =
          secret == null || secret.getData() == null ? Map.of() : secret.getData();
      List<String> absent = use.keys().stream().filter(key -> !data.containsKey(key)).toList();
      if (secret == null || !use.isSatisfiedWithout(absent)) {
        missing.add(use.missing(absent));
      }
    }
    return missing;
  }
}
