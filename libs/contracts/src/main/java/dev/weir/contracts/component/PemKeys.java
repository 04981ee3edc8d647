package dev.weir.contracts.component;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads unencrypted private keys in PEM format. Besides PKCS #8, which the JDK reads, it accepts
 * PKCS #1 and SEC 1, which cert-manager writes by default.
 */
public final class PemKeys {
  private static final Pattern BLOCK =
      Pattern.compile(
          "-----BEGIN (?<legacy>RSA |EC )?PRIVATE KEY-----(?<body>[A-Za-z0-9+/=\\s]+)-----END");
  private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};
  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;

  private PemKeys() {}

  /** Parses the private key that belongs to {@code publicKey}. */
  public static PrivateKey parse(String text, PublicKey publicKey) throws GeneralSecurityException {
    Matcher block = BLOCK.matcher(text);
    if (!block.find()) {
      throw new GeneralSecurityException(
          "the key file contains no unencrypted private key in PEM format");
    }
    try {
      byte[] key = Base64.getMimeDecoder().decode(block.group("body"));
      // PKCS #8 is the older format preceded by a version and the algorithm (RFC 5208, section 5).
      byte[] pkcs8 =
          block.group("legacy") == null
              ? key
              : der(SEQUENCE, VERSION_0, algorithm(publicKey), der(OCTET_STRING, key));
      return KeyFactory.getInstance(publicKey.getAlgorithm())
          .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    } catch (IllegalArgumentException e) {
      throw new GeneralSecurityException("the private key is not valid Base64", e);
    }
  }

  /** Returns the AlgorithmIdentifier, the first element of an encoded public key. */
  private static byte[] algorithm(PublicKey publicKey) {
    byte[] encoded = publicKey.getEncoded();
    int start = 2 + (encoded[1] < 0 ? encoded[1] & 0x7f : 0);
    return Arrays.copyOfRange(encoded, start, start + 2 + (encoded[start + 1] & 0x7f));
  }

  private static byte[] der(int tag, byte[]... contents) {
    int length = Arrays.stream(contents).mapToInt(content -> content.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Arrays.stream(contents).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
