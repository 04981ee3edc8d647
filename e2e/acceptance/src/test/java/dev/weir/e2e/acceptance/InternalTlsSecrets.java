package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.operator.runtime.Eventually;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Inspects the Secrets that hold a Warehouse's internal TLS certificates, and their copies mounted
 * in pods.
 */
final class InternalTlsSecrets {
  private static final long EXEC_SECONDS = 20;
  private static final List<String> PODS = List.of("meta", "gateway", "compute", "web");

  private final KubernetesClient client;
  private final String namespace;
  private final String prefix;

  InternalTlsSecrets(KubernetesClient client, String namespace, String warehouse) {
    this.client = client;
    this.namespace = namespace;
    this.prefix = warehouse + "-parts-";
  }

  /** Returns the current signing CA. */
  X509Certificate ca() {
    return trusted("authority").getFirst();
  }

  /** Returns the CAs that a component should trust, newest first. */
  List<X509Certificate> trusted(String holder) {
    return certificates(entry(holder, TlsDirectory.CA_CERTIFICATES));
  }

  void deleteAuthority() {
    delete("authority");
  }

  void deleteCertificates() {
    Stream.concat(PODS.stream(), Stream.of("operator")).forEach(this::delete);
  }

  /** Waits until every component's Secret has a certificate signed by this CA. */
  void awaitSignedBy(X509Certificate ca) throws Exception {
    Eventually.holds(
        () -> {
          for (String holder : PODS) {
            certificates(entry(holder, TlsDirectory.CERTIFICATE))
                .getFirst()
                .verify(ca.getPublicKey());
          }
        });
  }

  /**
   * Waits until every pod has mounted the current content of its Secret. The kubelet refreshes
   * mounted Secrets only once a minute or when a pod changes, so this method modifies the pods to
   * trigger a refresh.
   */
  void awaitInPods() throws Exception {
    for (String component : PODS) {
      for (Pod pod : pods(component)) {
        client
            .pods()
            .resource(pod)
            .patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"metadata\":{\"annotations\":{\"example.com/seen\":\"%d\"}}}"
                    .formatted(System.nanoTime()));
        for (String file : List.of(TlsDirectory.CA_CERTIFICATES, TlsDirectory.CERTIFICATE)) {
          Eventually.holds(() -> assertThat(read(pod, file)).isEqualTo(entry(component, file)));
        }
      }
    }
  }

  private List<Pod> pods(String component) {
    List<Pod> pods =
        client
            .pods()
            .inNamespace(namespace)
            .withLabel("app.kubernetes.io/component", component)
            .list()
            .getItems();
    assertThat(pods).as(component).isNotEmpty();
    return pods;
  }

  private String read(Pod pod, String file) throws Exception {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    try (ExecWatch running =
        client
            .pods()
            .resource(pod)
            .writingOutput(content)
            .exec("cat", PodEnvironment.TLS_FOLDER + "/" + file)) {
      assertThat(running.exitCode().get(EXEC_SECONDS, TimeUnit.SECONDS)).isZero();
    }
    return content.toString(StandardCharsets.US_ASCII);
  }

  private void delete(String holder) {
    client.secrets().inNamespace(namespace).withName(prefix + holder).delete();
  }

  private String entry(String holder, String file) {
    Secret secret = client.secrets().inNamespace(namespace).withName(prefix + holder).require();
    return new String(
        Base64.getDecoder().decode(secret.getData().get(file)), StandardCharsets.US_ASCII);
  }

  private static List<X509Certificate> certificates(String text) {
    try {
      return TlsDirectory.certificates(text);
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }
}
