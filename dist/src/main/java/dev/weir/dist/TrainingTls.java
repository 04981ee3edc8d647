package dev.weir.dist;

import dev.weir.e2e.cluster.pki.CertificateAuthority;
import dev.weir.e2e.cluster.pki.Credential;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/** The certificate that components use for mutual TLS during a training run. */
final class TrainingTls {
  private static final String ADDRESS = "127.0.0.1";

  private TrainingTls() {}

  /**
   * Writes the certificate, key and CA into an empty directory, in the layout of a pod's mounted
   * Secret.
   */
  static void write(Path folder) {
    CertificateAuthority authority = new CertificateAuthority("training");
    Credential parts = authority.peer("CN=training", ADDRESS);
    try {
      Files.write(folder.resolve("tls.crt"), parts.certificatePem());
      Files.write(folder.resolve("ca.crt"), authority.self().certificatePem());
      Files.writeString(
          folder.resolve("tls.key"),
          "-----BEGIN PRIVATE KEY-----\n"
              + Base64.getMimeEncoder().encodeToString(parts.key().getEncoded())
              + "\n-----END PRIVATE KEY-----\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
