package dev.weir.web.user;

import java.security.SecureRandom;
import java.util.Base64;

/** Generates the secrets of invitation links and sign-in links. Thread-safe. */
final class LinkSecrets {
  private static final int BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private LinkSecrets() {}

  static String random(String prefix) {
    byte[] random = new byte[BYTES];
    RANDOM.nextBytes(random);
    return prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }
}
