package dev.weir.storage.azure;

import dev.weir.contracts.config.AzureLocation;
import dev.weir.storage.CredentialSource;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectKeys;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.OutageWait;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StoreCapability;
import dev.weir.storage.StoreUnreachableException;
import dev.weir.storage.remote.MultipartUpload;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * An object store in a container of Azure Blob Storage, with a flat or a hierarchical namespace.
 * Thread-safe.
 */
public final class AzureObjectStore implements ObjectStore {
  static final int BLOCK_BYTES = 8 * 1024 * 1024;
  private static final int PARALLEL_DELETES_MAX = 16;

  /** Entries requested beyond a page, because a response includes its start and directories. */
  private static final int EXTRA_ENTRIES = 100;

  private final AzureLocation location;
  private final String url;
  private final boolean external;
  private final BlobNames names;
  private final AzureCalls calls;
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

  /** Whether the namespace is hierarchical; null until a listing has returned an entry. */
  private volatile @Nullable Boolean hierarchical;

  /**
   * Creates the store for a valid location without sending any request.
   *
   * @param external whether the container belongs to a connection; see {@link ObjectKeys#isListed}
   */
  public AzureObjectStore(AzureLocation location, CredentialSource credentials, boolean external) {
    this.external = external;
    this.location = location;
    this.url = location.url() + "/";
    this.names = new BlobNames(location.prefix().isEmpty() ? "" : location.prefix() + "/");
    this.calls = new AzureCalls(location, credentials);
  }

  @Override
  public Optional<ObjectInfo> head(String key) throws IOException {
    return blob(key).head();
  }

  @Override
  public byte[] readRange(String key, long offset, int length) throws IOException {
    return blob(key).readRange(offset, length, null);
  }

  @Override
  public byte[] readRange(String key, long offset, int length, String etag) throws IOException {
    return blob(key).readRange(offset, length, etag);
  }

  @Override
  public InputStream open(String key, long offset) throws IOException {
    return blob(key).open(offset, null);
  }

  @Override
  public InputStream open(String key, long offset, String etag) throws IOException {
    return blob(key).open(offset, etag);
  }

  @Override
  public ObjectInfo put(String key, byte[] content, PutCondition condition) throws IOException {
    return blob(key).writer(condition).put(content, content.length);
  }

  @Override
  public ObjectInfo putFile(String key, Path source, PutCondition condition) throws IOException {
    return create(key, condition).writeFile(source);
  }

  @Override
  public MultipartUpload<?> create(String key, PutCondition condition) {
    return new MultipartUpload<>(blob(key).writer(condition), executor, key, BLOCK_BYTES);
  }

  @Override
  public List<ObjectInfo> list(String prefix, String startAfter, int limit) throws IOException {
    ObjectKeys.requirePage(prefix, limit, pageSizeMax());
    if (!ObjectKeys.isValidPrefix(prefix)) {
      return List.of();
    }
    String start = names.prefixOf(prefix);
    if (hierarchical == null && !detectNamespace(start)) {
      return List.of();
    }
    return new BlobListing(
            Boolean.TRUE.equals(hierarchical),
            start,
            startAfter.isEmpty() ? "" : names.positionOf(startAfter),
            limit)
            .run(
                (from, marker) -> loadPage(start, from, marker, limit + EXTRA_ENTRIES),
                blob -> isListed(blob, prefix))
            .stream()
            .map(
                blob ->
                    new ObjectInfo(
                        names.keyOf(blob.key()),
                        blob.size(),
                        blob.etag(),
                        blob.modifiedEpochMillis()))
            .toList();
  }

  private boolean isListed(ObjectInfo blob, String prefix) {
    String key = names.keyOf(blob.key());
    return key.startsWith(prefix) && ObjectKeys.isListed(key, blob.size(), external);
  }

  /** Learns the kind of namespace from the first entry under a prefix; false if there is none. */
  private boolean detectNamespace(String prefix) throws IOException {
    String marker = "";
    do {
      BlobPage page = loadPage(prefix, "", marker, 1);
      for (BlobPage.Entry entry : page.entries()) {
        String name = entry.blob().key();
        Optional<Boolean> found = new AzureBlob(calls, name, name).isInHierarchicalNamespace();
        if (found.isPresent()) {
          hierarchical = found.get();
          return true;
        }
      }
      marker = page.marker();
    } while (!marker.isEmpty());
    return false;
  }

  private BlobPage loadPage(String prefix, String startFrom, String marker, int size)
      throws IOException {
    return calls.call("", container -> BlobPage.load(container, prefix, startFrom, marker, size));
  }

  @Override
  public void delete(Collection<String> keys) throws IOException {
    Queue<AzureBlob> pending = new ConcurrentLinkedQueue<>(keys.stream().map(this::blob).toList());
    AtomicReference<IOException> first = new AtomicReference<>();
    Callable<Object> worker = Executors.callable(() -> deleteAll(pending, first));
    try {
      for (Future<Object> result :
          executor.invokeAll(
              Collections.nCopies(Math.min(keys.size(), PARALLEL_DELETES_MAX), worker))) {
        result.get();
      }
    } catch (InterruptedException interrupted) {
      pending.clear();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while deleting blobs");
    } catch (ExecutionException | RejectedExecutionException failure) {
      throw new IOException("deleting blobs failed: " + failure.getMessage(), failure);
    }
    if (first.get() instanceof IOException failure) {
      throw failure;
    }
  }

  /** Deletion is cleanup, often after another failure, so it does not wait for an outage to end. */
  private static void deleteAll(Queue<AzureBlob> pending, AtomicReference<IOException> first) {
    while (pending.poll() instanceof AzureBlob blob) {
      try {
        OutageWait.atMost(Duration.ZERO, blob::delete);
      } catch (IOException failure) {
        first.compareAndSet(null, failure);
        if (failure instanceof StoreUnreachableException) {
          return;
        }
      }
    }
  }

  /**
   * Every account has all capabilities, so this only verifies that the credentials may write and
   * delete.
   */
  @Override
  public List<StoreCapability> probe() throws IOException {
    String key = ObjectKeys.RESERVED_SEGMENT + "/probe-" + UUID.randomUUID();
    AzureBlob blob = new AzureBlob(calls, key, names.positionOf(key));
    blob.writer(PutCondition.IF_ABSENT).put(new byte[1], 1);
    blob.delete();
    return capabilities();
  }

  @Override
  public String locationOf(String key) {
    return url + ObjectKeys.require(key);
  }

  @Override
  public String keyOf(String file) {
    return ObjectKeys.require(
        location
            .relativize(file)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "location " + file + " is outside the store " + url)));
  }

  @Override
  public Optional<Path> localPath(String key) {
    ObjectKeys.require(key);
    return Optional.empty();
  }

  @Override
  public void close() {
    executor.shutdownNow();
    calls.close();
  }

  @Override
  public String toString() {
    return url + " at " + location.endpoint();
  }

  private AzureBlob blob(String key) {
    return new AzureBlob(calls, key, names.nameOf(key));
  }
}
