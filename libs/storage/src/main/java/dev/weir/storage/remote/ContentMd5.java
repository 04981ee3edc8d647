package dev.weir.storage.remote;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** The value of the {@code Content-MD5} header, with which a store verifies an upload. */
public final class ContentMd5 {
  private ContentMd5() {}

  public static String of(byte[] content, int length) {
    return Base64.getEncoder().encodeToString(digest(content, length));
  }

  public static byte[] digest(byte[] content, int length) {
    try {
      MessageDigest md5 = MessageDigest.getInstance("MD5");
      md5.update(content, 0, length);
      return md5.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JDK has no MD5", e);
    }
  }
}
