package dev.weir.operator.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;

/**
 * A certificate with its private key.
 *
 * @param certificate signed by a CA; self-signed for a CA itself
 * @param key the private key; omitted from {@code toString}
 */
public record TlsCredential(X509Certificate certificate, PrivateKey key) {

  @Override
  public String toString() {
    return "Credential[" + certificate.getSubjectX500Principal() + "]";
  }
}
