package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.component.TlsIdentity;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.tls.CertificateAuthority;
import dev.weir.operator.tls.CertificateRequest;
import dev.weir.operator.tls.Pem;
import dev.weir.operator.tls.TlsCredential;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Builds the TLS configuration of in-process components from the Secrets that the operator
 * generates.
 */
public final class TestingTls {
  private TestingTls() {}

  /** Returns the TLS configuration of a component's pods. */
  public static ComponentTls of(KubernetesClient client, WarehouseNames names, String component) {
    return new ComponentTls(() -> identity(secret(client, names, names.tlsSecret(component))));
  }

  /** Returns the TLS configuration of a component's pods, trusting only the given CA. */
  public static ComponentTls trusting(
      KubernetesClient client, WarehouseNames names, String component, X509Certificate ca) {
    TlsIdentity own = identity(secret(client, names, names.tlsSecret(component)));
    return new ComponentTls(() -> new TlsIdentity(own.chain(), own.key(), List.of(ca)));
  }

  /**
   * Returns a TLS configuration with a certificate from the same CA that is valid for a name and
   * for loopback.
   */
  static ComponentTls onLoopback(KubernetesClient client, WarehouseNames names, String name) {
    Map<Map<String, String>, TlsIdentity> issued = new ConcurrentHashMap<>();
    return new ComponentTls(
        () ->
            issued.computeIfAbsent(
                secret(client, names, names.componentsSecret() + "-authority"),
                data -> issue(data, name)));
  }

  private static TlsIdentity issue(Map<String, String> ca, String name) {
    List<X509Certificate> bundle = certificates(ca, "ca.crt");
    TlsCredential credential =
        new CertificateAuthority(new TlsCredential(bundle.getFirst(), key(ca, "ca.key")))
            .issue(
                new CertificateRequest(
                    "testing",
                    CertificateRequest.Usage.PEER,
                    Set.of(name),
                    Set.of("127.0.0.1"),
                    Duration.ofDays(1)),
                Instant.now());
    return new TlsIdentity(List.of(credential.certificate()), credential.key(), bundle);
  }

  /** Returns the identity that a pod would mount from this Secret data. */
  static TlsIdentity identity(Map<String, String> data) {
    return new TlsIdentity(
        certificates(data, "tls.crt"), key(data, "tls.key"), certificates(data, "ca.crt"));
  }

  private static Map<String, String> secret(
      KubernetesClient client, WarehouseNames names, String name) {
    Secret secret = client.secrets().inNamespace(names.namespace()).withName(name).get();
    assertThat(secret).as("Secret " + name).isNotNull();
    return secret.getData();
  }

  private static List<X509Certificate> certificates(Map<String, String> data, String key) {
    try {
      return TlsDirectory.certificates(text(data, key));
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static PrivateKey key(Map<String, String> data, String key) {
    try {
      return Pem.key(text(data, key));
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static String text(Map<String, String> data, String key) {
    return new String(Base64.getDecoder().decode(data.get(key)), StandardCharsets.US_ASCII);
  }
}
