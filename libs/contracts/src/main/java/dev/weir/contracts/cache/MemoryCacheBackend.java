package dev.weir.contracts.cache;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * A cache back end on the heap of one process, which evicts the least recently used entries. It
 * uses no cache library, because every module, including the CLI, depends on this one. Thread-safe.
 */
public final class MemoryCacheBackend implements CacheBackend {
  private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(1);

  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Entry(byte[] value, Instant expires) {}

  private final long bytesMax;
  private final InstantSource clock;
  private final LinkedHashMap<String, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;
  private Instant nextSweep = Instant.MIN;

  public MemoryCacheBackend(long bytesMax, InstantSource clock) {
    this.bytesMax = bytesMax;
    this.clock = clock;
  }

  @Override
  public long bytesMax() {
    return bytesMax;
  }

  @Override
  public boolean isShared() {
    return false;
  }

  @Override
  public synchronized Optional<byte[]> find(String key) {
    sweepIfDue();
    return Optional.ofNullable(entries.get(key)).map(Entry::value);
  }

  @Override
  public synchronized void put(String key, byte[] value, Duration lifetime) {
    sweepIfDue();
    Entry replaced = entries.put(key, new Entry(value, clock.instant().plus(lifetime)));
    bytes += value.length - (replaced == null ? 0 : replaced.value().length);
    while (bytes > bytesMax || entries.size() > ENTRIES_MAX) {
      bytes -= entries.pollFirstEntry().getValue().value().length;
    }
  }

  private void sweepIfDue() {
    Instant now = clock.instant();
    if (now.isAfter(nextSweep)) {
      nextSweep = now.plus(SWEEP_INTERVAL);
      entries.values().removeIf(entry -> entry.expires().isBefore(now));
      bytes = entries.values().stream().mapToLong(entry -> entry.value().length).sum();
    }
  }

  @Override
  public synchronized void close() {
    entries.clear();
    bytes = 0;
  }
}
