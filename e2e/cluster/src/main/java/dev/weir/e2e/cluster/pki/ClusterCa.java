package dev.weir.e2e.cluster.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The CA of a test cluster. Uses P-256 keys; certificates are valid for one year. Thread-safe. */
public final class ClusterCa {
  private static final Duration VALIDITY = Duration.ofDays(365);
  // Allows for clock skew in containers.
  private static final Duration LEEWAY = Duration.ofMinutes(5);

  // The JDK's encoded EC keys omit the curve name, which Java Kubernetes clients require.
  private static final Provider KEYS = new BouncyCastleProvider();

  private final Credential self;
  private final X500Name issuer;
  private final SecureRandom random = new SecureRandom();

  /** Creates a CA with a new key. */
  public ClusterCa(String commonName) {
    try {
      issuer = new X500Name("CN=" + commonName);
      KeyPair keys = newKeyPair();
      X509v3CertificateBuilder builder = builder(issuer, keys.getPublic());
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
      builder.addExtension(
          Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.digitalSignature));
      self = new Credential(sign(builder, keys.getPrivate()), keys.getPrivate());
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("this JVM cannot create EC certificates", e);
    }
  }

  /** Returns the CA's own certificate and key. */
  public Credential self() {
    return self;
  }

  /** Issues a client certificate. Kubernetes reads the user name from CN and the groups from O. */
  public Credential client(String subject) {
    return issue(subject, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth), new GeneralName[0]);
  }

  /** Issues a server certificate for the given DNS names and IP addresses. */
  public Credential server(
      String subject, Collection<String> dnsNames, Collection<String> addresses) {
    return issue(
        subject, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth), names(dnsNames, addresses));
  }

  /** Issues a certificate for both server and client authentication. */
  public Credential peer(String subject, String address) {
    return issue(
        subject,
        new ExtendedKeyUsage(
            new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}),
        names(List.of(), List.of(address)));
  }

  private static GeneralName[] names(Collection<String> dnsNames, Collection<String> addresses) {
    GeneralName[] names = new GeneralName[dnsNames.size() + addresses.size()];
    int next = 0;
    for (String name : dnsNames) {
      names[next++] = new GeneralName(GeneralName.dNSName, name);
    }
    for (String address : addresses) {
      names[next++] = new GeneralName(GeneralName.iPAddress, address);
    }
    return names;
  }

  static KeyPair newKeyPair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", KEYS);
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM cannot generate EC keys", e);
    }
  }

  private Credential issue(String subject, ExtendedKeyUsage usage, GeneralName[] names) {
    try {
      KeyPair keys = newKeyPair();
      X509v3CertificateBuilder builder = builder(new X500Name(subject), keys.getPublic());
      builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
      builder.addExtension(Extension.extendedKeyUsage, false, usage);
      if (names.length > 0) {
        builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
      }
      return new Credential(sign(builder, self.key()), keys.getPrivate());
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("cannot sign a certificate for " + subject, e);
    }
  }

  private X509v3CertificateBuilder builder(X500Name subject, PublicKey key) {
    Instant now = Instant.now();
    return new JcaX509v3CertificateBuilder(
        issuer,
        new BigInteger(127, random).add(BigInteger.ONE),
        Date.from(now.minus(LEEWAY)),
        Date.from(now.plus(VALIDITY)),
        subject,
        key);
  }

  private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
      throws GeneralSecurityException, OperatorCreationException {
    return new JcaX509CertificateConverter()
        .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
  }
}
