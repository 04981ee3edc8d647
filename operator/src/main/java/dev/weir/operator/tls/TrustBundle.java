package dev.weir.operator.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The current CA and the earlier CAs that are still valid. All are trusted, so that no connection
 * is rejected during a CA rotation. Immutable.
 *
 * @param ca the CA that signs new certificates
 * @param former the certificates of earlier CAs, newest first
 */
public record TrustBundle(CertificateAuthority ca, List<X509Certificate> former) {

  /** The time allowed for a new CA to propagate to all peers. */
  public static final Duration PROPAGATION_DELAY = Duration.ofMinutes(10);

  public TrustBundle {
    former = List.copyOf(former);
  }

  /** Creates a trust bundle with only a new CA. */
  public static TrustBundle create(String name, Instant now, Duration lifetime) {
    return new TrustBundle(CertificateAuthority.create(name, now, lifetime), List.of());
  }

  /** Returns all trusted CA certificates, newest first. */
  public List<X509Certificate> bundle() {
    return Stream.concat(Stream.of(ca.self().certificate()), former.stream()).toList();
  }

  /**
   * Rotates the CA if it is due and drops expired former CAs. Returns this instance if nothing
   * changes. Callers must delay renewing certificates until the new bundle has propagated, because
   * no peer trusts the new CA before then.
   */
  public TrustBundle renewed(String name, Instant now, Duration lifetime) {
    X509Certificate own = ca.self().certificate();
    boolean due = !Renewal.isValid(own, now) || Renewal.isDue(own, now);
    List<X509Certificate> stillValid =
        (due ? bundle() : former)
            .stream().filter(certificate -> Renewal.isValid(certificate, now)).toList();
    if (due) {
      return new TrustBundle(CertificateAuthority.create(name, now, lifetime), stillValid);
    }
    return stillValid.size() == former.size() ? this : new TrustBundle(ca, stillValid);
  }

  /**
   * Returns whether a certificate stays in use: it is valid, covers exactly these hosts, was signed
   * by a trusted CA and is not due for renewal. Renewal is postponed while a new CA is still
   * propagating, because peers would not trust its certificates yet.
   */
  public boolean canKeep(X509Certificate certificate, Set<String> hosts, Instant now) {
    boolean usable =
        Renewal.isValid(certificate, now)
            && SubjectAltNames.of(certificate).equals(hosts)
            && isIssuerOf(certificate);
    boolean propagated = ca.createdAt().plus(PROPAGATION_DELAY).isBefore(now);
    return usable && !(propagated && Renewal.isDue(certificate, now));
  }

  /** Returns whether any trusted CA signed the certificate. */
  public boolean isIssuerOf(X509Certificate certificate) {
    return bundle().stream().anyMatch(issuer -> hasSigned(issuer, certificate));
  }

  private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
