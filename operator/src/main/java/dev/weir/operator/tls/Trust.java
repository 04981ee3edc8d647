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
 * @param authority the CA that signs new certificates
 * @param former the certificates of earlier CAs, newest first
 */
public record Trust(CertificateAuthority authority, List<X509Certificate> former) {

  /** The time allowed for a new CA to propagate to all peers. */
  public static final Duration UNTIL_KNOWN = Duration.ofMinutes(10);

  public Trust {
    former = List.copyOf(former);
  }

  /** Creates a trust bundle with only a new CA. */
  public static Trust create(String name, Instant now, Duration lifetime) {
    return new Trust(CertificateAuthority.create(name, now, lifetime), List.of());
  }

  /** Returns all trusted CA certificates, newest first. */
  public List<X509Certificate> bundle() {
    return Stream.concat(Stream.of(authority.self().certificate()), former.stream()).toList();
  }

  /**
   * Rotates the CA if it is due and drops expired former CAs. Returns this instance if nothing
   * changes. Callers must delay renewing certificates until the new bundle has propagated, because
   * no peer trusts the new CA before then.
   */
  public Trust renewed(String name, Instant now, Duration lifetime) {
    X509Certificate own = authority.self().certificate();
    boolean due = !Renewal.isValid(own, now) || Renewal.isDue(own, now);
    List<X509Certificate> kept =
        (due ? bundle() : former).stream().filter(one -> Renewal.isValid(one, now)).toList();
    if (due) {
      return new Trust(CertificateAuthority.create(name, now, lifetime), kept);
    }
    return kept.size() == former.size() ? this : new Trust(authority, kept);
  }

  /**
   * Returns whether a certificate stays in use: it is valid, covers exactly these hosts, was signed
   * by a trusted CA and is not due for renewal. Renewal is postponed while a new CA is still
   * propagating, because peers would not trust its certificates yet.
   */
  public boolean keeps(X509Certificate certificate, Set<String> hosts, Instant now) {
    boolean usable =
        Renewal.isValid(certificate, now)
            && CertifiedHosts.of(certificate).equals(hosts)
            && isIssuerOf(certificate);
    boolean known = authority.createdAt().plus(UNTIL_KNOWN).isBefore(now);
    return usable && !(known && Renewal.isDue(certificate, now));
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
