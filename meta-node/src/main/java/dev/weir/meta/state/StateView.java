package dev.weir.meta.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of the state at one log position. Valid only within the read that provided it.
 */
public interface StateView {

  /** Returns the value of a key, or null if it does not exist. */
  @Nullable Versioned<byte[]> find(byte[] key);

  /**
   * Returns the entries whose keys start with {@code prefix}, in byte order.
   *
   * @param after exclusive start key; empty to start at the first key
   * @param limit maximum number of entries
   */
  List<Entry> scan(byte[] prefix, byte[] after, int limit);

  /** Returns the index of the last log entry that this view includes. */
  long appliedIndex();

  /**
   * A key and its value.
   *
   * @param key the complete key
   * @param value the value as {@link #find} returns it
   */
  record Entry(byte[] key, Versioned<byte[]> value) {}
}
