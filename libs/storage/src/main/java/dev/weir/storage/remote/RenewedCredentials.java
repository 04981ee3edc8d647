package dev.weir.storage.remote;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Credentials that expire. Once half of their lifetime has passed, a request renews them in the
 * background, so requests wait for the issuer, and fail with it, only when no valid credentials are
 * left. At most one renewal runs at a time. Thread-safe.
 */
public class RenewedCredentials<T> {
  /** The delay between attempts to renew credentials that are still valid. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(RenewedCredentials.class);

  /**
   * Credentials are not used during the last 1/60 of their lifetime (a minute of the usual hour),
   * to allow for clock skew and for requests in flight.
   */
  private static final int MARGIN_DIVISOR = 60;

  private final Callable<T> issuer;
  private final Function<T, Instant> expirationOf;
  private final InstantSource clock;
  private @Nullable T current;
  private Instant renewAt = Instant.MIN;
  private Instant usableUntil = Instant.MIN;
  private @Nullable FutureTask<T> renewal;

  public RenewedCredentials(
      Callable<T> issuer, Function<T, Instant> expirationOf, InstantSource clock) {
    this.issuer = issuer;
    this.expirationOf = expirationOf;
    this.clock = clock;
  }

  /** Ensures that {@link #fetch} returns valid credentials. */
  public void prepare() throws IOException {
    Future<T> pending;
    synchronized (this) {
      Instant now = clock.instant();
      if (now.isBefore(usableUntil)) {
        if (!now.isBefore(renewAt)) {
          Future<T> unused = startRenewal();
        }
        return;
      }
      pending = startRenewal();
    }
    try {
      pending.get();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for credentials");
    } catch (ExecutionException failure) {
      throw failure.getCause() instanceof IOException io ? io : new IOException(failure.getCause());
    }
  }

  public synchronized T fetch() {
    return Objects.requireNonNull(current, "prepare() was not called");
  }

  /** Makes the next request wait for new credentials. */
  public synchronized void invalidate() {
    usableUntil = Instant.MIN;
  }

  @Override
  public String toString() {
    return "temporary credentials";
  }

  private synchronized Future<T> startRenewal() {
    FutureTask<T> task = renewal;
    if (task == null) {
      task = new FutureTask<>(this::renew);
      renewal = task;
      Thread.ofVirtual().name("weir-credentials").start(task);
    }
    return task;
  }

  private T renew() throws Exception {
    try {
      T renewed = issuer.call();
      accept(renewed);
      return renewed;
    } catch (Exception failure) {
      postpone(failure);
      throw failure;
    }
  }

  private synchronized void accept(T renewed) {
    Instant now = clock.instant();
    Instant expiration = expirationOf.apply(renewed);
    Duration lifetime = Duration.between(now, expiration);
    current = renewed;
    renewAt = now.plus(lifetime.dividedBy(2));
    usableUntil = expiration.minus(lifetime.dividedBy(MARGIN_DIVISOR));
    renewal = null;
  }

  private synchronized void postpone(Exception failure) {
    Instant now = clock.instant();
    if (now.isBefore(usableUntil)) {
      LOG.warn(
          "storage credentials were not renewed validUntil={} cause={}",
          usableUntil,
          failure.getMessage());
    }
    renewAt = now.plus(RETRY_DELAY);
    renewal = null;
  }
}
