package dev.weir.operator.rotation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.component.MountedCredential;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.component.ComponentAddresses.HostPort;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the pods that do not have the current values of the generated Secrets. Thread-safe. */
final class PodCredentials {
  private static final Logger LOG = LoggerFactory.getLogger(PodCredentials.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** A pod annotation. Changing it makes the kubelet update the mounted Secrets immediately. */
  private static final String REFRESH = "weir.dev/credentials-revision";

  private static final Set<String> TRINO =
      Set.of(WarehouseNames.TRINO_COORDINATOR, WarehouseNames.TRINO_WORKER);

  private final KubernetesClient client;
  private final ComponentAddresses addresses;

  PodCredentials(KubernetesClient client, ComponentAddresses addresses) {
    this.client = client;
    this.addresses = addresses;
  }

  /**
   * Returns the sorted names of the pods that have not confirmed the values, and asks their
   * kubelets to update the files. A terminating pod gets no updates, so it counts until it is gone.
   *
   * @param secrets includes the internal token
   * @param readyOnly whether to ignore pods that are not ready
   */
  List<String> findBehind(WarehouseNames names, List<RotatingSecret> secrets, boolean readyOnly) {
    String token =
        secrets.stream()
            .filter(secret -> secret.credential() == MountedCredential.INTERNAL_TOKEN)
            .findFirst()
            .orElseThrow()
            .current();
    Map<String, String> expected = new TreeMap<>();
    secrets.forEach(
        secret ->
            expected.put(
                secret.credential().name(),
                secret.credential().fingerprint(secret.values(), token)));
    Map<String, String> labels = new HashMap<>(names.labels().ofWarehouse(WarehouseNames.META));
    labels.remove(Labels.COMPONENT);
    List<Pod> all =
        client.pods().inNamespace(names.namespace()).withLabels(labels).list().getItems();
    // Trino reports nothing, but rereads the mounted key of the object store.
    all.stream()
        .filter(
            pod -> TRINO.contains(pod.getMetadata().getLabels().getOrDefault(Labels.COMPONENT, "")))
        .forEach(pod -> refresh(pod, SecretValues.hash(expected.toString())));
    List<Pod> pods =
        all.stream()
            .filter(pod -> tokenVolume(pod, names).isPresent())
            .filter(pod -> Readiness.isPodReady(pod) || (!readyOnly && mayRun(pod)))
            .toList();
    List<String> behind = new ArrayList<>();
    try (HttpClient http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build()) {
      List<CompletableFuture<Boolean>> checks =
          pods.stream().map(pod -> check(http, pod, expected)).toList();
      for (int i = 0; i < pods.size(); i++) {
        if (!checks.get(i).join()) {
          behind.add(pods.get(i).getMetadata().getName());
          refresh(pods.get(i), SecretValues.hash(expected.toString()));
        }
      }
      http.shutdownNow();
    }
    return behind.stream().sorted().toList();
  }

  private static boolean mayRun(Pod pod) {
    return pod.getSpec().getNodeName() != null
        && !Set.of("Succeeded", "Failed").contains(String.valueOf(pod.getStatus().getPhase()));
  }

  private static Optional<SecretVolumeSource> tokenVolume(Pod pod, WarehouseNames names) {
    return pod.getSpec().getVolumes().stream()
        .flatMap(volume -> Stream.ofNullable(volume.getSecret()))
        .filter(source -> names.componentsSecret().equals(source.getSecretName()))
        .findFirst();
  }

  private CompletableFuture<Boolean> check(HttpClient http, Pod pod, Map<String, String> expected) {
    if (pod.getStatus().getPodIP() == null) {
      return CompletableFuture.completedFuture(false);
    }
    HostPort at = addresses.pod(pod.getStatus().getPodIP());
    String host = at.host().contains(":") ? "[" + at.host() + "]" : at.host();
    URI uri = URI.create("http://" + host + ":" + at.port() + MountedCredential.REPORT_PATH);
    return http.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
        .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(
            response ->
                response.statusCode() == HttpURLConnection.HTTP_OK
                    && matches(response.body(), expected))
        .exceptionally(
            failure -> {
              LOG.debug("no report of credentials: pod={}", pod.getMetadata().getName(), failure);
              return false;
            });
  }

  /** Every pod mounts the internal token, but only some of the other credentials. */
  private static boolean matches(String body, Map<String, String> expected) {
    JsonNode report = Serialization.unmarshal(body, JsonNode.class);
    return report.has(MountedCredential.INTERNAL_TOKEN.name())
        && expected.keySet().stream()
            .filter(report::has)
            .allMatch(name -> report.get(name).asText().equals(expected.get(name)));
  }

  private void refresh(Pod pod, String revision) {
    if (revision.equals(pod.getMetadata().getAnnotations().get(REFRESH))) {
      return;
    }
    try {
      String patch =
          Serialization.asJson(
              Map.of("metadata", Map.of("annotations", Map.of(REFRESH, revision))));
      var unused = client.resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    } catch (KubernetesClientException e) {
      // The pod is probably gone. Otherwise its kubelet updates the files within two minutes.
      LOG.debug("cannot annotate a pod: pod={}", pod.getMetadata().getName(), e);
    }
  }
}
