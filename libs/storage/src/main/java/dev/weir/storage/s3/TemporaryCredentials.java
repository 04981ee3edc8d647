package dev.weir.storage.s3;

import dev.weir.storage.remote.RenewedCredentials;
import io.minio.Time;
import io.minio.credentials.Credentials;
import io.minio.credentials.Provider;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** The temporary credentials of a role, for the S3 client. Thread-safe. */
final class TemporaryCredentials extends RenewedCredentials<Credentials> implements Provider {
  /** The lifetime assumed for credentials that state none, so that a replaced key is noticed. */
  private static final Duration DEFAULT_LIFETIME = Duration.ofHours(1);

  TemporaryCredentials(Callable<Credentials> issuer, InstantSource clock) {
    super(issuer, issued -> issued.expiration().toInstant(), clock);
  }

  /** Returns credentials with an expiration. */
  static Credentials of(
      String id, String secret, @Nullable String sessionToken, @Nullable Instant expiration) {
    Instant end = Objects.requireNonNullElse(expiration, Instant.now().plus(DEFAULT_LIFETIME));
    return new Credentials(id, secret, sessionToken, new Time.S3Time(end.atZone(ZoneOffset.UTC)));
  }
}
