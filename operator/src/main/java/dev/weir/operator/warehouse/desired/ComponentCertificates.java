package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.component.TlsDirectory;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.tls.CertificateAuthority;
import dev.weir.operator.tls.CertificateRequest;
import dev.weir.operator.tls.Pem;
import dev.weir.operator.tls.Renewal;
import dev.weir.operator.tls.TlsCredential;
import dev.weir.operator.tls.TrustBundle;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Computes the Secret data for a Warehouse's CA and for the certificates with which its components
 * authenticate to one another. Valid entries are kept and malformed ones are replaced. Performs no
 * I/O.
 */
public final class ComponentCertificates {
  static final Duration CA_LIFETIME = Duration.ofDays(730);
  static final Duration LIFETIME = Duration.ofDays(90);

  /** The Secret key of the CA's private key, which is stored next to the bundle of trusted CAs. */
  static final String CA_KEY = "ca.key";

  /** The components that have a certificate. */
  static final List<String> HOLDERS =
      List.of(
          WarehouseNames.META,
          WarehouseNames.GATEWAY,
          WarehouseNames.COMPUTE,
          WarehouseNames.WEB,
          WarehouseNames.OPERATOR);

  private final WarehouseNames names;
  private final ObservedObjects observed;
  private final Instant now;

  /**
   * @param observed the observed Secrets
   */
  ComponentCertificates(WarehouseNames names, ObservedObjects observed, Instant now) {
    this.names = names;
    this.observed = observed;
    this.now = now;
  }

  /**
   * Returns the desired trust bundle. If the CA's Secret was deleted, a new CA is created, and the
   * old one stays trusted while its certificates may be in use.
   */
  TrustBundle trust() {
    String name = names.caSecret();
    return stored()
        .map(trust -> trust.renewed(name, now, CA_LIFETIME))
        .orElseGet(
            () ->
                new TrustBundle(
                    CertificateAuthority.create(name, now, CA_LIFETIME), trustedByComponents()));
  }

  Optional<TrustBundle> stored() {
    Map<String, String> data = data(names.caSecret());
    try {
      List<X509Certificate> bundle = certificates(data, TlsDirectory.CA_CERTIFICATES);
      if (bundle.isEmpty()) {
        return Optional.empty();
      }
      PrivateKey key = Pem.key(text(data, CA_KEY));
      return Optional.of(
          new TrustBundle(
              new CertificateAuthority(new TlsCredential(bundle.getFirst(), key)),
              bundle.subList(1, bundle.size())));
    } catch (GeneralSecurityException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** Returns the valid CAs that the components currently trust. */
  private List<X509Certificate> trustedByComponents() {
    Set<X509Certificate> known = new LinkedHashSet<>();
    for (String holder : HOLDERS) {
      try {
        known.addAll(certificates(data(names.tlsSecret(holder)), TlsDirectory.CA_CERTIFICATES));
      } catch (GeneralSecurityException | IllegalArgumentException malformed) {
        continue; // a malformed Secret is replaced too
      }
    }
    return known.stream().filter(certificate -> Renewal.isValid(certificate, now)).toList();
  }

  /** Returns the data of the CA's Secret. */
  static Map<String, String> entries(TrustBundle trust) {
    return encoded(
        Map.of(
            TlsDirectory.CA_CERTIFICATES,
            Pem.write(trust.bundle()),
            CA_KEY,
            Pem.write(trust.ca().self().key())));
  }

  /** Returns the data of the TLS Secret of the component {@code holder}. */
  Map<String, String> entries(String holder, TrustBundle trust) {
    return entries(names.tlsSecret(holder), request(holder), trust);
  }

  /**
   * Returns the data of the Secret for Flight SQL. Its certificate is valid only for a server, so
   * its key cannot be used to call the internal APIs.
   */
  Map<String, String> flightEntries(Set<String> hosts, TrustBundle trust) {
    String secret = FlightObjects.issuedSecret(names);
    return entries(
        secret,
        new CertificateRequest(secret, CertificateRequest.Usage.SERVER, hosts, Set.of(), LIFETIME),
        trust);
  }

  Map<String, String> entries(String secret, CertificateRequest request, TrustBundle trust) {
    TlsCredential credential =
        currentCredential(secret)
            .filter(current -> trust.canKeep(current.certificate(), request.dnsNames(), now))
            .orElseGet(() -> trust.ca().issue(request, now));
    return encoded(
        Map.of(
            TlsDirectory.CERTIFICATE,
            Pem.write(List.of(credential.certificate())),
            TlsDirectory.KEY,
            Pem.write(credential.key()),
            TlsDirectory.CA_CERTIFICATES,
            Pem.write(trust.bundle())));
  }

  private Optional<TlsCredential> currentCredential(String secret) {
    Map<String, String> data = data(secret);
    try {
      List<X509Certificate> chain = certificates(data, TlsDirectory.CERTIFICATE);
      return chain.size() == 1
          ? Optional.of(new TlsCredential(chain.getFirst(), Pem.key(text(data, TlsDirectory.KEY))))
          : Optional.empty();
    } catch (GeneralSecurityException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private CertificateRequest request(String holder) {
    return new CertificateRequest(
        names.name() + "-" + holder,
        isServer(holder) ? CertificateRequest.Usage.PEER : CertificateRequest.Usage.CLIENT,
        hosts(names, holder),
        Set.of(),
        LIFETIME);
  }

  /**
   * Returns whether the component {@code holder} accepts TLS connections. Every component also acts
   * as a client.
   */
  static boolean isServer(String holder) {
    return !holder.equals(WarehouseNames.OPERATOR);
  }

  /**
   * Returns the DNS names in the certificate of the component {@code holder}. Clients verify these
   * names even when they connect by IP address.
   */
  static Set<String> hosts(WarehouseNames names, String holder) {
    return switch (holder) {
      case WarehouseNames.META ->
          Set.of(names.host(names.meta()), "*." + names.host(names.metaMembers()));
      case WarehouseNames.GATEWAY ->
          Set.of(names.host(names.gateway()), names.host(names.gatewayPods()));
      case WarehouseNames.COMPUTE -> Set.of(names.computeName());
      case WarehouseNames.WEB -> Set.of(names.host(names.web()));
      default -> Set.of();
    };
  }

  private Map<String, String> data(String secret) {
    return observed.find(Secret.class, secret).map(Secret::getData).orElse(Map.of());
  }

  private static List<X509Certificate> certificates(Map<String, String> data, String key)
      throws GeneralSecurityException {
    return TlsDirectory.certificates(text(data, key));
  }

  public static String text(Map<String, String> data, String key) {
    return new String(
        Base64.getDecoder().decode(data.getOrDefault(key, "")), StandardCharsets.US_ASCII);
  }

  private static Map<String, String> encoded(Map<String, String> entries) {
    Map<String, String> encoded = new TreeMap<>();
    entries.forEach(
        (key, text) ->
            encoded.put(
                key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII))));
    return encoded;
  }
}
