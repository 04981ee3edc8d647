package dev.weir.contracts.cache;

import dev.weir.contracts.task.PeriodicTask;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cache of query results, thumbnails, exports and report images. It checks no permissions:
 * callers authorize every request. Thread-safe.
 *
 * <p>No method fails. After a failure of the back end, every lookup is an immediate miss and every
 * write is skipped, until a background probe succeeds. No request serves as the probe, so only the
 * calls in progress at the start of an outage wait for a timeout.
 */
public final class SharedCache implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SharedCache.class);

  /** Values are held in memory while they are read or written. */
  private static final long ENTRY_BYTES_MAX = 16L << 20;

  /** An entry takes at most this fraction of the cache, so that it cannot evict all others. */
  private static final int ENTRY_SHARE_DIVISOR = 8;

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

  /** Limits the log events of a back end that accepts the probe but fails other requests. */
  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  private final @Nullable CacheBackend backend;
  private final InstantSource clock;
  private final CacheMetrics metrics;
  private volatile boolean available;
  private @Nullable PeriodicTask probe;
  private Instant nextLog = Instant.MIN;
  private boolean outageLogged;

  @FunctionalInterface
  private interface Request<T> {
    T send(CacheBackend backend) throws IOException;
  }

  /**
   * Creates the cache.
   *
   * @param backend closed with the cache; null disables caching
   */
  public SharedCache(
      @Nullable CacheBackend backend, InstantSource clock, CollectorRegistry registry) {
    this.backend = backend;
    this.clock = clock;
    this.metrics = new CacheMetrics(registry);
    setAvailable(backend != null);
  }

  /** Returns a cache that stores nothing. */
  public static SharedCache disabled() {
    return new SharedCache(null, InstantSource.system(), new CollectorRegistry());
  }

  /** Returns whether a back end is configured. */
  public boolean isEnabled() {
    return backend != null;
  }

  /** Returns whether a back end is configured and not known to be failing. */
  public boolean isAvailable() {
    return available;
  }

  /** Returns whether other processes currently see the entries. */
  public boolean isShared() {
    return available && backend != null && backend.isShared();
  }

  /** Returns the size of the largest value that is stored. */
  public long entryBytesMax() {
    return backend == null
        ? 0
        : Math.min(ENTRY_BYTES_MAX, backend.bytesMax() / ENTRY_SHARE_DIVISOR);
  }

  /** Returns the value, or empty if it is absent, expired, damaged or unreachable. */
  public Optional<byte[]> find(CacheKey key) {
    return count(
        key,
        call(key, READ_TIMEOUT, store -> store.find(key.path()))
            .flatMap(found -> found)
            .flatMap(stored -> CacheEnvelope.unwrap(stored, clock.instant())));
  }

  /** Like {@link #find(CacheKey)}, for the encoding of a {@link CachedValue}. */
  public <T> Optional<CachedValue<T>> find(CacheKey key, Class<T> header) {
    return find(key).flatMap(bytes -> CachedValue.decode(bytes, header));
  }

  /**
   * Like {@link #find(CacheKey)}, but may miss a value that another process has just stored. In
   * return, a miss usually costs no request to a slow back end.
   */
  public Optional<byte[]> findIfKnown(CacheKey key) {
    return available && backend != null && !backend.mayContain(key.path())
        ? count(key, Optional.empty())
        : find(key);
  }

  private Optional<byte[]> count(CacheKey key, Optional<byte[]> value) {
    (value.isPresent() ? metrics.hits : metrics.misses).labels(key.kind().label()).inc();
    return value;
  }

  /** Stores a value. Returns false if it is too large or the back end is unavailable. */
  public boolean put(CacheKey key, byte[] value) {
    Duration lifetime = key.kind().lifetime();
    Request<Boolean> write =
        store -> {
          store.put(
              key.path(), CacheEnvelope.wrap(value, clock.instant().plus(lifetime)), lifetime);
          return true;
        };
    return value.length <= entryBytesMax() && call(key, WRITE_TIMEOUT, write).isPresent();
  }

  /** Sends a request on another thread, because the back ends' own timeouts are too long. */
  private <T> Optional<T> call(CacheKey key, Duration timeout, Request<T> request) {
    CacheBackend store = backend;
    if (store == null) {
      return Optional.empty();
    }
    if (available) {
      FutureTask<T> response = new FutureTask<>(() -> request.send(store));
      Thread.ofVirtual().name("shared-cache").start(response);
      try {
        return Optional.of(response.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
      } catch (InterruptedException e) {
        response.cancel(true);
        Thread.currentThread().interrupt();
        return Optional.empty();
      } catch (ExecutionException e) {
        suspend(store, String.valueOf(e.getCause()));
      } catch (TimeoutException e) {
        suspend(store, "no response within " + timeout.toSeconds() + " s");
      }
    }
    metrics.failures.labels(key.kind().label()).inc();
    return Optional.empty();
  }

  private synchronized void suspend(CacheBackend store, String reason) {
    if (!available) {
      return;
    }
    setAvailable(false);
    outageLogged = clock.instant().isAfter(nextLog);
    if (outageLogged) {
      nextLog = clock.instant().plus(LOG_INTERVAL);
      LOG.warn("shared cache unavailable, continuing without it: reason={}", reason);
    }
    probe = PeriodicTask.paced("shared-cache-probe", PROBE_INTERVAL, () -> probe(store)).start();
  }

  private Duration probe(CacheBackend store) {
    try {
      store.put("probe", new byte[1], PROBE_INTERVAL);
    } catch (IOException | RuntimeException stillFailing) {
      return PROBE_INTERVAL;
    }
    resume();
    return PeriodicTask.DONE;
  }

  private synchronized void resume() {
    if (probe != null) {
      setAvailable(true);
      if (outageLogged) {
        LOG.info("shared cache available again");
      }
    }
  }

  private void setAvailable(boolean now) {
    available = now;
    metrics.available.set(now ? 1 : 0);
  }

  @Override
  public void close() {
    synchronized (this) {
      setAvailable(false);
      if (probe != null) {
        probe.close();
        probe = null;
      }
    }
    if (backend != null) {
      backend.close();
    }
  }
}
