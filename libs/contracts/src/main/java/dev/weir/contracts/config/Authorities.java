package dev.weir.contracts.config;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.TrustManagerFactory;

/** The certificates by which a server has to prove itself. */
public final class Authorities {
  private Authorities() {}

  /**
   * Reads a file of PEM.
   *
   * @throws WeirException INVALID_CONFIGURATION
   */
  public static TrustManagerFactory read(Path file) {
    try (InputStream text = Files.newInputStream(file)) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      int count = 0;
      for (Certificate authority :
          CertificateFactory.getInstance("X.509").generateCertificates(text)) {
        store.setCertificateEntry("authority-" + count++, authority);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      return trust;
    } catch (IOException | GeneralSecurityException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          file + " has no certificates that can be read: " + e.getMessage(),
          "Write the certificate of the server's authority into it, as PEM.",
          e);
    }
  }
}
