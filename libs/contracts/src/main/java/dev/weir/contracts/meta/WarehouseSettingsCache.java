package dev.weir.contracts.meta;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.GetWarehouseSettingsRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the warehouse's settings, which it reads from the meta service on demand. While that
 * service is unavailable, the last known settings stay in effect. Thread-safe.
 */
public final class WarehouseSettingsCache {
  /**
   * Maximum age of the cached settings. A {@link #load} that starts at least this long after a
   * change returns the changed settings.
   */
  public static final Duration AGE_MAX = Duration.ofMillis(250);

  private static final Logger LOG = LoggerFactory.getLogger(WarehouseSettingsCache.class);
  private static final long TIMEOUT_MILLIS = 2_000;
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final MetaServiceBlockingStub meta;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile WarehouseSettings settings = WarehouseSettings.getDefaultInstance();
  private volatile long expiresNanos = System.nanoTime();
  private volatile boolean failing;
  private volatile boolean known;

  public WarehouseSettingsCache(MetaServiceBlockingStub meta) {
    this.meta = meta;
  }

  /**
   * Stores settings and, if they changed, waits until every cached copy has expired.
   *
   * @throws StatusRuntimeException if meta is unavailable or rejects the settings
   */
  public static void put(MetaServiceBlockingStub meta, WarehouseSettings settings)
      throws InterruptedException {
    if (meta.putWarehouseSettings(settings).getChanged()) {
      Thread.sleep(AGE_MAX);
    }
  }

  /** Returns the last known settings without blocking. */
  public WarehouseSettings current() {
    return settings;
  }

  /** Returns settings that are at most {@link #AGE_MAX} old, unless meta is unavailable. */
  public WarehouseSettings load() {
    long now = System.nanoTime();
    if (now - expiresNanos >= 0 && acquire()) {
      try {
        if (now - expiresNanos >= 0) {
          read();
        }
      } finally {
        lock.unlock();
      }
    }
    return settings;
  }

  /** Returns the authorizer for the clusters in these settings. */
  public ClusterAccess clusterAccess() {
    return new ClusterAccess(this::loadKnown, new UserDirectory(meta)::find);
  }

  /** Like {@link #load}, but never returns the initial settings, in which no cluster has grants. */
  private WarehouseSettings loadKnown() {
    return known ? load() : loadFirst();
  }

  private WarehouseSettings loadFirst() {
    if (acquire()) {
      try {
        read();
      } finally {
        lock.unlock();
      }
    }
    if (!known) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the warehouse settings cannot be read from the meta service",
          "Try again in a few seconds.");
    }
    return settings;
  }

  /**
   * Acquires the lock for reloading the settings. While the meta service is failing, returns false
   * if another caller holds the lock, so that only one caller waits for the timeout.
   */
  private boolean acquire() {
    if (failing) {
      return lock.tryLock();
    }
    lock.lock();
    return true;
  }

  private void read() {
    long start = System.nanoTime();
    try {
      settings =
          meta.withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
              .getWarehouseSettings(GetWarehouseSettingsRequest.getDefaultInstance());
      failing = false;
      known = true;
      expiresNanos = start + AGE_MAX.toNanos();
    } catch (StatusRuntimeException e) {
      if (!failing) {
        LOG.warn(
            "cannot read the warehouse settings, so the last known settings stay in effect:"
                + " status="
                + e.getStatus());
      }
      failing = true;
      expiresNanos = System.nanoTime() + RETRY_NANOS;
    }
  }
}
