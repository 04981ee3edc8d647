package dev.weir.operator.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/** The renewal policy: a certificate is renewed when a third of its lifetime remains. */
public final class Renewal {
  private Renewal() {}

  /** Returns whether the certificate is due for renewal. */
  public static boolean isDue(X509Certificate certificate, Instant now) {
    Instant begin = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    return Duration.between(now, end).multipliedBy(3).compareTo(Duration.between(begin, end)) < 0;
  }

  /** Returns whether {@code now} is within the certificate's validity period. */
  public static boolean isValid(X509Certificate certificate, Instant now) {
    return !now.isBefore(certificate.getNotBefore().toInstant())
        && now.isBefore(certificate.getNotAfter().toInstant());
  }
}
