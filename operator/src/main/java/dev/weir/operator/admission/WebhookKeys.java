package dev.weir.operator.admission;

import dev.weir.contracts.component.TlsDirectory;
import dev.weir.operator.tls.CertificateAuthority;
import dev.weir.operator.tls.CertificateRequest;
import dev.weir.operator.tls.Pem;
import dev.weir.operator.tls.TlsCredential;
import dev.weir.operator.tls.TrustBundle;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The webhook's secret material, shared by all operator replicas. Immutable; performs no I/O.
 *
 * @param trust the CAs that are published to the API server
 * @param serving the serving certificate and key
 * @param path the secret request path, with a leading slash
 */
record WebhookKeys(TrustBundle trust, TlsCredential serving, String path) {
  static final Duration CA_LIFETIME = Duration.ofDays(730);
  static final Duration SERVING_LIFETIME = Duration.ofDays(90);

  private static final String NAME = "weir-operator-webhook";
  private static final String CA_BUNDLE = "ca.crt";
  private static final String CA_KEY = "ca.key";
  private static final String SERVING = "tls.crt";
  private static final String SERVING_KEY = "tls.key";
  private static final String PATH = "path";
  private static final int PATH_BYTES = 16;

  /**
   * Generates new keys and a new path.
   *
   * @param hosts the DNS names and IP addresses of the webhook
   */
  static WebhookKeys generate(Set<String> hosts, Instant now) {
    TrustBundle trust = TrustBundle.create(NAME, now, CA_LIFETIME);
    byte[] random = new byte[PATH_BYTES];
    new SecureRandom().nextBytes(random);
    return new WebhookKeys(trust, issue(trust, hosts, now), "/" + HexFormat.of().formatHex(random));
  }

  /**
   * Returns renewed keys, or this instance if no renewal is due. A new CA is used for signing only
   * after it has had time to reach the API server, or at once if there is no valid serving
   * certificate.
   */
  WebhookKeys renewed(Set<String> hosts, Instant now) {
    TrustBundle renewedTrust = trust.renewed(NAME, now, CA_LIFETIME);
    if (renewedTrust.canKeep(serving.certificate(), hosts, now)) {
      return renewedTrust == trust ? this : new WebhookKeys(renewedTrust, serving, path);
    }
    return new WebhookKeys(renewedTrust, issue(renewedTrust, hosts, now), path);
  }

  private static TlsCredential issue(TrustBundle trust, Set<String> hosts, Instant now) {
    Map<Boolean, Set<String>> byKind =
        hosts.stream()
            .collect(Collectors.partitioningBy(WebhookKeys::isAddress, Collectors.toSet()));
    return trust
        .ca()
        .issue(
            new CertificateRequest(
                NAME,
                CertificateRequest.Usage.SERVER,
                byKind.get(false),
                byKind.get(true),
                SERVING_LIFETIME),
            now);
  }

  static boolean isAddress(String host) {
    try {
      return !host.isEmpty() && InetAddress.ofLiteral(host) != null;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Returns the base64-encoded CA bundle for the webhook configuration. */
  String bundle() {
    return Base64.getEncoder()
        .encodeToString(Pem.write(trust.bundle()).getBytes(StandardCharsets.US_ASCII));
  }

  /** Encodes the keys as Secret data. */
  Map<String, String> toData() {
    Map<String, String> data = new TreeMap<>();
    data.put(CA_BUNDLE, Pem.write(trust.bundle()));
    data.put(CA_KEY, Pem.write(trust.ca().self().key()));
    data.put(SERVING, Pem.write(List.of(serving.certificate())));
    data.put(SERVING_KEY, Pem.write(serving.key()));
    data.put(PATH, path);
    data.replaceAll(
        (name, text) ->
            Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII)));
    return data;
  }

  /** Decodes Secret data. Empty if the data is missing or malformed. */
  static Optional<WebhookKeys> read(@Nullable Map<String, String> data) {
    try {
      List<X509Certificate> bundle = TlsDirectory.certificates(text(data, CA_BUNDLE));
      List<X509Certificate> servingChain = TlsDirectory.certificates(text(data, SERVING));
      String path = text(data, PATH);
      if (bundle.isEmpty() || servingChain.size() != 1 || path.length() <= PATH_BYTES) {
        return Optional.empty();
      }
      CertificateAuthority ca =
          new CertificateAuthority(
              new TlsCredential(bundle.getFirst(), Pem.key(text(data, CA_KEY))));
      return Optional.of(
          new WebhookKeys(
              new TrustBundle(ca, bundle.subList(1, bundle.size())),
              new TlsCredential(servingChain.getFirst(), Pem.key(text(data, SERVING_KEY))),
              path));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static String text(@Nullable Map<String, String> data, String name) {
    String encoded = data == null ? null : data.get(name);
    return encoded == null
        ? ""
        : new String(Base64.getDecoder().decode(encoded), StandardCharsets.US_ASCII);
  }

  @Override
  public String toString() {
    return "WebhookKeys[" + serving + "]";
  }
}
