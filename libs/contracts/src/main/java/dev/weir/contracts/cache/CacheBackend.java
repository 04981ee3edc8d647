package dev.weir.contracts.cache;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The store behind a {@link SharedCache}. It evicts entries to stay within {@link #bytesMax} and
 * {@link #ENTRIES_MAX}, and deletes them after {@link #AGE_MAX} at the latest. Every implementation
 * passes {@code CacheContractTest}. Thread-safe.
 *
 * <p>A failure is an {@link IOException} or a {@code WeirException}, whose message is logged and
 * must contain no credentials.
 */
public interface CacheBackend extends AutoCloseable {
  int ENTRIES_MAX = 20_000;

  /** Older entries are rarely requested, and may contain rows that have since been deleted. */
  Duration AGE_MAX = Duration.ofDays(7);

  /** Returns the limit on the total size of the values. */
  long bytesMax();

  /** Returns whether other processes see the entries. */
  boolean isShared();

  /**
   * Returns false, without any request, if the key was absent a short time ago. Lets frequent
   * lookups skip a slow store.
   */
  default boolean mayContain(String key) {
    return true;
  }

  Optional<byte[]> find(String key) throws IOException;

  /** Stores a value, replacing any earlier value of the key. */
  void put(String key, byte[] value, Duration lifetime) throws IOException;

  @Override
  void close();
}
