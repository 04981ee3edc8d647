package dev.weir.operator.tls;

import java.time.Duration;
import java.util.Set;

/**
 * The parameters of a certificate to issue.
 *
 * @param name the holder's human-readable name
 * @param usage whether the holder is a server, a client or both
 * @param dnsNames the holder's DNS names
 * @param addresses the holder's IPv4 or IPv6 addresses
 * @param lifetime the validity from now, capped at the expiry of the CA
 */
public record CertificateRequest(
    String name, Usage usage, Set<String> dnsNames, Set<String> addresses, Duration lifetime) {

  /** The extended key usage of a certificate. */
  public enum Usage {
    /** Server authentication. */
    SERVER,
    /** Client authentication. */
    CLIENT,
    /** Both server and client authentication, for components that call one another. */
    PEER
  }

  public CertificateRequest {
    dnsNames = Set.copyOf(dnsNames);
    addresses = Set.copyOf(addresses);
  }
}
