package dev.weir.storage.result;

import dev.weir.contracts.cache.CacheBackend;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.OutageWait;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A cache back end under {@code results/} in the object store. A background sweep lists the entries
 * and deletes the oldest, so the limits can be exceeded by the writes since the last sweep. An idle
 * cache is swept once an hour. Thread-safe.
 */
public final class ObjectStoreCacheBackend implements CacheBackend {
  /** Earlier releases store only query results here. Each release sweeps the other's entries. */
  private static final String PREFIX = "results/";

  private static final Duration IDLE_SWEEP_INTERVAL = Duration.ofHours(1);

  /** How long {@link #mayContain} trusts a listing. A later use of the cache starts a sweep. */
  private static final Duration LISTING_AGE_MAX = Duration.ofSeconds(30);

  /** A sweep leaves room, or every write to a full cache would start another. */
  private static final double RETAINED_SHARE = 0.9;

  private static final int PAGE_SIZE = 1_000;

  private final Supplier<ObjectStore> store;
  private final long bytesMax;
  private final InstantSource clock;
  private final Set<String> known = ConcurrentHashMap.newKeySet();
  private final AtomicLong bytes = new AtomicLong();
  private final PeriodicTask sweeper =
      PeriodicTask.every("shared-results", IDLE_SWEEP_INTERVAL, this::sweep);
  private volatile Instant listed = Instant.EPOCH;
  private volatile Instant sweepStarted;

  private ObjectStoreCacheBackend(Supplier<ObjectStore> store, long bytesMax, InstantSource clock) {
    this.store = store;
    this.bytesMax = bytesMax;
    this.clock = clock;
    this.sweepStarted = clock.instant();
  }

  /**
   * Opens the back end and starts its first sweep.
   *
   * @param store opened on first use; the caller closes it
   */
  public static ObjectStoreCacheBackend open(
      Supplier<ObjectStore> store, long bytesMax, InstantSource clock) {
    ObjectStoreCacheBackend backend = new ObjectStoreCacheBackend(store, bytesMax, clock);
    backend.sweeper.startNow();
    return backend;
  }

  @Override
  public long bytesMax() {
    return bytesMax;
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public boolean mayContain(String key) {
    if (isOld(sweepStarted)) {
      requestSweep();
    }
    return isOld(listed) || known.contains(key);
  }

  @Override
  public Optional<byte[]> find(String key) throws IOException {
    try {
      return Optional.of(OutageWait.atMost(Duration.ZERO, () -> read(key)));
    } catch (NoSuchFileException absent) {
      known.remove(key);
      return Optional.empty();
    }
  }

  private byte[] read(String key) throws IOException {
    try (InputStream in = store.get().open(PREFIX + key, 0)) {
      return in.readAllBytes();
    }
  }

  @Override
  public void put(String key, byte[] value, Duration lifetime) throws IOException {
    ObjectInfo stored =
        OutageWait.atMost(
            Duration.ZERO, () -> store.get().put(PREFIX + key, value, PutCondition.NONE));
    known.add(key);
    if (bytes.addAndGet(stored.size()) > bytesMax
        || known.size() > ENTRIES_MAX
        || isOld(sweepStarted)) {
      requestSweep();
    }
  }

  private boolean isOld(Instant time) {
    return time.plus(LISTING_AGE_MAX).isBefore(clock.instant());
  }

  private void requestSweep() {
    sweepStarted = clock.instant();
    sweeper.wake();
  }

  /** Refreshes the known keys, and deletes the entries beyond the age, size or count limit. */
  private void sweep() throws IOException {
    Instant now = clock.instant();
    sweepStarted = now;
    Set<String> missing = new HashSet<>(known);
    long bytesBefore = bytes.get();
    List<ObjectInfo> entries = list();
    entries.sort(Comparator.comparingLong(ObjectInfo::modifiedEpochMillis).reversed());
    long oldest = now.minus(AGE_MAX).toEpochMilli();
    List<String> surplus = new ArrayList<>();
    long retainedBytes = 0;
    int retained = 0;
    for (ObjectInfo entry : entries) {
      if (!surplus.isEmpty()
          || retainedBytes + entry.size() > RETAINED_SHARE * bytesMax
          || retained >= RETAINED_SHARE * ENTRIES_MAX
          || entry.modifiedEpochMillis() < oldest) {
        surplus.add(entry.key());
      } else {
        String key = entry.key().substring(PREFIX.length());
        known.add(key);
        missing.remove(key);
        retainedBytes += entry.size();
        retained++;
      }
    }
    known.removeAll(missing);
    listed = now;
    // Writes during the listing may be counted twice, which only brings the next sweep forward.
    if (bytes.addAndGet(retainedBytes - bytesBefore) > bytesMax) {
      requestSweep();
    }
    store.get().delete(surplus);
  }

  private List<ObjectInfo> list() throws IOException {
    List<ObjectInfo> all = new ArrayList<>();
    String last = "";
    while (true) {
      List<ObjectInfo> page = store.get().list(PREFIX, last, PAGE_SIZE);
      all.addAll(page);
      if (page.size() < PAGE_SIZE) {
        return all;
      }
      last = page.getLast().key();
    }
  }

  @Override
  public void close() {
    sweeper.close();
  }
}
