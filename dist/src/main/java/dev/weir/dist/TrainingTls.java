package dev.weir.dist;

import dev.weir.e2e.cluster.pki.ClusterCa;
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
    ClusterCa ca = new ClusterCa("training");
    Credential credential = ca.peer("CN=training", ADDRESS);
    try {
      Files.write(folder.resolve("tls.crt"), credential.certificatePem());
      Files.write(folder.resolve("ca.crt"), ca.self().certificatePem());
      Files.writeString(
          folder.resolve("tls.key"),
          "-----BEGIN PRIVATE KEY-----\n"
              + Base64.getMimeEncoder().encodeToString(credential.key().getEncoded())
              + "\n-----END PRIVATE KEY-----\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
