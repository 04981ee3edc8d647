package dev.weir.engine.cache.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A data file in the store, of which its manifest says how long it is. Thread-safe.
 *
 * @param requests how the store is asked
 * @param size bytes
 */
record RemoteFile(ObjectStore store, Hedge requests, String location, long size) {

  /**
   * Some of its bytes.
   *
   * @throws WeirException CORRUPT_DATA_FILE when it is missing or has another length, UNAVAILABLE
   */
  byte[] read(Range range) {
    // At the end one more is asked for, to see that there is none.
    boolean last = range.end() == size;
    int length = Math.toIntExact(range.length());
    byte[] bytes;
    try {
      String key = key();
      bytes = requests.ask(() -> store.readRange(key, range.offset(), last ? length + 1 : length));
    } catch (IOException failure) {
      throw StorageFailures.toWeirException("fetching a data file of the table", failure);
    }
    if (bytes.length != length) {
      throw corrupt("is not as long as its manifest says, which is " + size + " bytes", null);
    }
    return bytes;
  }

  /** What to say when the file is not what it should be. */
  WeirException corrupt(String what, @Nullable Throwable cause) {
    return new WeirException(
        ErrorCode.CORRUPT_DATA_FILE,
        "a data file of the table "
            + what
            + ": "
            + location.substring(location.lastIndexOf('/') + 1),
        "Read an older snapshot with AT, or restore the file.",
        cause);
  }

  private String key() {
    try {
      return store.keyOf(location);
    } catch (IllegalArgumentException strange) {
      throw corrupt("is outside of the warehouse's object store", strange);
    }
  }

  /** The last bytes, at most so many. */
  byte[] readEnd(int bytesMax) {
    long from = Math.max(0, size - bytesMax);
    return read(new Range(from, size - from));
  }
}
