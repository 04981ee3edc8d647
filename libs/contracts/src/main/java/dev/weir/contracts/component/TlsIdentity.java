package dev.weir.contracts.component;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The certificate, private key and trusted CAs of one side of a TLS connection. Immutable; the key
 * is never logged.
 *
 * @param chain the component's certificate, followed by its intermediate certificates
 * @param key private key of the first certificate
 * @param caCertificates the trusted CA certificates; more than one during a CA rotation
 */
public record TlsIdentity(
    List<X509Certificate> chain, PrivateKey key, List<X509Certificate> caCertificates) {

  public TlsIdentity {
    chain = List.copyOf(chain);
    caCertificates = List.copyOf(caCertificates);
  }

  @Override
  public String toString() {
    return "TlsIdentity[" + chain.getFirst().getSubjectX500Principal() + "]";
  }
}
