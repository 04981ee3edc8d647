package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.QueryContext;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectKeys;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StorageFailures;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Provides objects of the warehouse's store as local files for COPY. Restricted to administrators,
 * because any object may be part of a table protected by privileges and policies. Thread-safe.
 */
public final class BucketObjects {
  /** The prefix of an object reference in {@code COPY … FROM}. */
  static final String REFERENCE_PREFIX = "bucket:";

  private final ObjectStore store;
  private final UploadDirectory copies;

  /**
   * @param copies the directory that holds downloaded objects until they are loaded; its size
   *     limits apply to them
   */
  public BucketObjects(ObjectStore store, UploadDirectory copies) {
    this.store = store;
    this.copies = copies;
  }

  /**
   * Makes the object available as a local file.
   *
   * @param reference {@code bucket:KEY}, with a key relative to the store's root
   * @param fetched receives the downloaded copy, if any; the caller must discard it
   * @throws WeirException PERMISSION_DENIED, BAD_INPUT_FILE if the object does not exist,
   *     DISK_FULL, DEADLINE_EXCEEDED, UNAVAILABLE if the store is unreachable
   * @throws InterruptedException if the statement was cancelled
   */
  Path open(String reference, QueryContext context, List<Upload> fetched)
      throws InterruptedException {
    if (!context.caller().admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "only administrators can COPY from the object store",
          "Upload a local file instead: ./weir load TABLE FILE.");
    }
    String key = reference.substring(REFERENCE_PREFIX.length());
    String name = key.substring(key.lastIndexOf('/') + 1);
    try {
      ObjectInfo object = find(key);
      Optional<Path> file = store.localPath(key);
      if (file.isPresent()) {
        return file.get();
      }
      Upload copy = fetch(object, name, context);
      fetched.add(copy);
      return copy.file();
    } catch (InterruptedIOException cancelled) {
      throw (InterruptedException) new InterruptedException(key).initCause(cancelled);
    } catch (IOException failure) {
      throw StorageFailures.toWeirException("reading the object " + key, failure);
    }
  }

  private ObjectInfo find(String key) throws IOException {
    Optional<ObjectInfo> object = ObjectKeys.isKey(key) ? store.head(key) : Optional.empty();
    return object.orElseThrow(
        () ->
            new WeirException(
                ErrorCode.BAD_INPUT_FILE,
                "there is no object " + key + " in the warehouse's object store",
                "Specify the key relative to the store's prefix, without a leading slash."));
  }

  private Upload fetch(ObjectInfo object, String name, QueryContext context) throws IOException {
    try (InputStream content =
        new CancellableInputStream(store.open(object.key(), 0), context.deadline(), object.key())) {
      return copies.receive(context.caller(), name, object.size(), content);
    }
  }

  /** A stream that fails when the statement is cancelled or its deadline passes. */
  private static final class CancellableInputStream extends FilterInputStream {
    private final Instant deadline;
    private final String key;

    CancellableInputStream(InputStream in, Instant deadline, String key) {
      super(in);
      this.deadline = deadline;
      this.key = key;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
      if (Thread.interrupted()) {
        throw new InterruptedIOException("cancelled");
      }
      if (Instant.now().isAfter(deadline)) {
        throw new WeirException(
            ErrorCode.DEADLINE_EXCEEDED,
            "the deadline passed while the object " + key + " was being read",
            "Nothing was committed. Increase the statement timeout.");
      }
      return super.read(to, offset, length);
    }
  }
}
