package dev.weir.contracts.meta;

import dev.weir.contracts.meta.v1.GetWarehouseSettingsRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The warehouse's settings, read from meta on demand. While meta is unavailable the last known
 * settings stay in force. Thread-safe.
 */
public final class WarehouseSettingsCache {
  /** A change is seen by every {@link #load} that starts this long after it was stored. */
  public static final Duration AGE_MAX = Duration.ofMillis(250);

  private static final Logger LOG = LoggerFactory.getLogger(WarehouseSettingsCache.class);
  private static final long TIMEOUT_MILLIS = 2_000;
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final MetaServiceBlockingStub meta;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile WarehouseSettings settings = WarehouseSettings.getDefaultInstance();
  private volatile long expiresNanos = System.nanoTime();
  private volatile boolean failing;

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

  /** During an outage only one caller waits for the timeout. */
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
      expiresNanos = start + AGE_MAX.toNanos();
    } catch (StatusRuntimeException e) {
      // UNIMPLEMENTED: a meta node of an earlier release, which stores no settings.
      if (!failing && e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
        LOG.warn("settings.read_failed status=" + e.getStatus());
      }
      failing = true;
      expiresNanos = System.nanoTime() + RETRY_NANOS;
    }
  }
}
