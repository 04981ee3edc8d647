package dev.weir.operator.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A CA that signs certificates, using P-256 keys and ECDSA with SHA-256. Performs no I/O. */
public final class CertificateAuthority {
  /** Certificates are backdated by this much, so that peers with a slow clock accept them. */
  static final Duration LEEWAY = Duration.ofMinutes(5);

  private static final SecureRandom RANDOM = new SecureRandom();

  private final TlsCredential self;

  /** Creates a CA from an existing certificate and key. */
  public CertificateAuthority(TlsCredential self) {
    this.self = self;
  }

  /** Creates a CA with a new key. It cannot sign intermediate CAs. */
  public static CertificateAuthority create(String name, Instant now, Duration lifetime) {
    try {
      KeyPair keys = newKeyPair();
      X509v3CertificateBuilder builder =
          new JcaX509v3CertificateBuilder(
              commonName(name),
              newSerial(),
              Date.from(now.minus(LEEWAY)),
              Date.from(now.plus(lifetime)),
              commonName(name),
              keys.getPublic());
      builder
          .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
          .addExtension(
              Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
          .addExtension(
              Extension.subjectKeyIdentifier,
              false,
              new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
      return new CertificateAuthority(
          new TlsCredential(sign(builder, keys.getPrivate()), keys.getPrivate()));
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("this JVM cannot create certificates", e);
    }
  }

  /** Returns the CA's own certificate and key. */
  public TlsCredential self() {
    return self;
  }

  /** Returns the time at which the CA was created. */
  public Instant createdAt() {
    return self.certificate().getNotBefore().toInstant().plus(LEEWAY);
  }

  /** Issues a certificate with a new key. */
  public TlsCredential issue(CertificateRequest request, Instant now) {
    try {
      KeyPair keys = newKeyPair();
      return new TlsCredential(
          sign(describe(request, keys.getPublic(), now), self.key()), keys.getPrivate());
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("cannot sign a certificate for " + request.name(), e);
    }
  }

  private X509v3CertificateBuilder describe(CertificateRequest request, PublicKey key, Instant now)
      throws IOException, GeneralSecurityException {
    Instant requestedExpiry = now.plus(request.lifetime());
    Instant caExpiry = self.certificate().getNotAfter().toInstant();
    JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
            self.certificate(),
            newSerial(),
            Date.from(now.minus(LEEWAY)),
            Date.from(requestedExpiry.isBefore(caExpiry) ? requestedExpiry : caExpiry),
            new X500Principal(commonName(request.name()).getEncoded()),
            key);
    builder
        .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
        .addExtension(
            Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes(request.usage())))
        .addExtension(
            Extension.authorityKeyIdentifier,
            false,
            identifiers.createAuthorityKeyIdentifier(self.certificate()))
        .addExtension(
            Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key));
    GeneralName[] names =
        Stream.concat(
                request.dnsNames().stream()
                    .sorted()
                    .map(name -> new GeneralName(GeneralName.dNSName, name)),
                request.addresses().stream()
                    .sorted()
                    .map(address -> new GeneralName(GeneralName.iPAddress, address)))
            .toArray(GeneralName[]::new);
    if (names.length > 0) {
      builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
    }
    return builder;
  }

  private static KeyPurposeId[] purposes(CertificateRequest.Usage usage) {
    return switch (usage) {
      case SERVER -> new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth};
      case CLIENT -> new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth};
      case PEER ->
          new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    };
  }

  /**
   * Returns an X.500 name with this common name. Uses a builder, so that special characters are not
   * parsed as distinguished name syntax.
   */
  private static X500Name commonName(String name) {
    return new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, name).build();
  }

  private static KeyPair newKeyPair() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
    return generator.generateKeyPair();
  }

  private static BigInteger newSerial() {
    return new BigInteger(127, RANDOM).add(BigInteger.ONE);
  }

  private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
      throws GeneralSecurityException, OperatorCreationException {
    return new JcaX509CertificateConverter()
        .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
  }
}
