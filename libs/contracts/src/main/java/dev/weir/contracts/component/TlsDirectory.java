package dev.weir.contracts.component;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a TLS identity from a directory with the layout of a mounted Kubernetes TLS Secret.
 * Thread-safe.
 *
 * <p>The files may be replaced at any time. A handshake rereads them if the last check is more than
 * a second old, so no background thread is needed. While the files are invalid or only partly
 * replaced, the previous identity stays in use.
 */
public final class TlsDirectory implements Supplier<TlsIdentity> {
  /** File with the certificate, followed by its intermediate certificates. */
  public static final String CERTIFICATE = "tls.crt";

  /** File with the unencrypted private key. */
  public static final String KEY = "tls.key";

  /** File with the trusted CA certificates. */
  public static final String CA_CERTIFICATES = "ca.crt";

  private static final Logger LOG = LoggerFactory.getLogger(TlsDirectory.class);
  private static final long RELOAD_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final byte[] CHALLENGE =
      "the key belongs to it".getBytes(StandardCharsets.US_ASCII);

  /** The raw contents of the three files. */
  private record Content(String certificate, String key, String caCertificates) {}

  private final Path folder;
  private final String trustFile;
  private Content content;
  private TlsIdentity identity;
  private long checkedNanos = System.nanoTime();

  private TlsDirectory(Path folder, String trustFile) throws IOException, GeneralSecurityException {
    this.trustFile = trustFile;
    this.folder = folder;
    this.content = read();
    this.identity = parse(content);
  }

  /**
   * Loads the identity from {@code folder}.
   *
   * @throws WeirException INVALID_CONFIGURATION if the directory holds no valid identity
   */
  public static TlsDirectory open(Path folder) {
    return open(folder, CA_CERTIFICATES, CERTIFICATE + ", " + KEY + " and " + CA_CERTIFICATES);
  }

  /**
   * Loads the identity of a server that verifies no clients, and therefore needs no CA file.
   *
   * @throws WeirException INVALID_CONFIGURATION if the directory holds no valid identity
   */
  public static TlsDirectory openForServer(Path folder) {
    return open(folder, CERTIFICATE, CERTIFICATE + " and " + KEY);
  }

  private static TlsDirectory open(Path folder, String trustFile, String files) {
    try {
      return new TlsDirectory(folder, trustFile);
    } catch (IOException | GeneralSecurityException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "cannot load a TLS certificate from " + folder + ": " + e.getMessage(),
          "Provide a directory that contains " + files + ".",
          e);
    }
  }

  @Override
  public synchronized TlsIdentity get() {
    if (System.nanoTime() - checkedNanos > RELOAD_INTERVAL_NANOS) {
      reload();
      checkedNanos = System.nanoTime();
    }
    return identity;
  }

  private void reload() {
    try {
      Content now = read();
      if (!now.equals(content)) {
        identity = parse(now);
        content = now;
        LOG.info(
            "loaded a renewed TLS certificate: until="
                + identity.chain().getFirst().getNotAfter().toInstant());
      }
    } catch (IOException | GeneralSecurityException e) {
      LOG.warn(
          "cannot reload the TLS certificate, so the previous one stays in use: folder="
              + folder
              + " reason="
              + e.getMessage());
    }
  }

  private Content read() throws IOException {
    return new Content(file(CERTIFICATE), file(KEY), file(trustFile));
  }

  private String file(String name) throws IOException {
    return Files.readString(folder.resolve(name), StandardCharsets.US_ASCII);
  }

  private static TlsIdentity parse(Content content) throws GeneralSecurityException {
    List<X509Certificate> chain = certificates(content.certificate());
    List<X509Certificate> caCertificates = certificates(content.caCertificates());
    if (chain.isEmpty() || caCertificates.isEmpty()) {
      throw new GeneralSecurityException(
          "the certificate file or the CA file contains no certificate");
    }
    PublicKey publicKey = chain.getFirst().getPublicKey();
    PrivateKey key = PemKeys.parse(content.key(), publicKey);
    if (!isPair(publicKey, key)) {
      throw new GeneralSecurityException("the private key does not match the certificate");
    }
    return new TlsIdentity(chain, key, caCertificates);
  }

  /** Parses all certificates of a PEM document. */
  public static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
    return CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII)))
        .stream()
        .map(X509Certificate.class::cast)
        .toList();
  }

  /**
   * Returns whether the private key belongs to the public key. The two can mismatch while the
   * certificate and key files are being replaced one after the other.
   */
  private static boolean isPair(PublicKey publicKey, PrivateKey key)
      throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            publicKey.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
    signature.initSign(key);
    signature.update(CHALLENGE);
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    signature.update(CHALLENGE);
    return signature.verify(signed);
  }
}
