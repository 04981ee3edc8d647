package dev.weir.engine.cache.file;

import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.folder.FolderObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A store that appears to be remote, and whose reads can be blocked before they return. */
final class TestingGatedStore implements ObjectStore {
  private final ObjectStore inner;
  private final AtomicInteger reads = new AtomicInteger();
  private final AtomicInteger reading = new AtomicInteger();
  private final AtomicInteger readingMost = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();
  private final Semaphore reached = new Semaphore(0);
  private final Semaphore passes = new Semaphore(0);
  private volatile boolean gated;
  private volatile int readsMax = Integer.MAX_VALUE;

  TestingGatedStore(Path folder) throws IOException {
    inner = FolderObjectStore.open(Files.createDirectories(folder));
  }

  /**
   * Blocks or unblocks reads. While {@code shut} is true, each read waits until the test releases
   * it.
   */
  void gate(boolean shut) {
    gated = shut;
  }

  /** Waits until this many more reads are blocked at the gate. */
  void awaitReads(int count) throws InterruptedException {
    reached.acquire(count);
  }

  void letThrough(int count) {
    passes.release(count);
  }

  /** Returns the number of reads. */
  int reads() {
    return reads.get();
  }

  /** Returns the maximum number of concurrent reads. */
  int concurrentReadsMax() {
    return readingMost.get();
  }

  /** Returns the number of bytes read. */
  long bytes() {
    return bytes.get();
  }

  /** Opens the gate and lets the waiting reads through. */
  void open() {
    gated = false;
    passes.release(reading.get());
  }

  /** Makes all range reads after the next {@code count} fail. */
  void failAfter(int count) {
    readsMax = reads.get() + count;
  }

  /** Undoes {@link #failAfter}. */
  void recover() {
    readsMax = Integer.MAX_VALUE;
  }

  @Override
  public byte[] readRange(String key, long offset, int length) throws IOException {
    if (reads.incrementAndGet() > readsMax) {
      throw new IOException("connection reset");
    }
    readingMost.accumulateAndGet(reading.incrementAndGet(), Math::max);
    try {
      if (gated) {
        reached.release();
        passes.acquire();
      }
      byte[] read = inner.readRange(key, offset, length);
      bytes.addAndGet(read.length);
      return read;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted at the gate");
    } finally {
      reading.decrementAndGet();
    }
  }

  @Override
  public InputStream open(String key, long offset) throws IOException {
    return inner.open(key, offset);
  }

  @Override
  public Optional<ObjectInfo> head(String key) throws IOException {
    return inner.head(key);
  }

  @Override
  public ObjectInfo put(String key, byte[] content, PutCondition condition) throws IOException {
    return inner.put(key, content, condition);
  }

  @Override
  public ObjectInfo putFile(String key, Path source, PutCondition condition) throws IOException {
    return inner.putFile(key, source, condition);
  }

  @Override
  public Upload create(String key, PutCondition condition) throws IOException {
    return inner.create(key, condition);
  }

  @Override
  public List<ObjectInfo> list(String prefix, String startAfter, int limit) throws IOException {
    return inner.list(prefix, startAfter, limit);
  }

  @Override
  public void delete(Collection<String> keys) throws IOException {
    inner.delete(keys);
  }

  @Override
  public String locationOf(String key) {
    // A node reads "file://" locations in place.
    return inner.locationOf(key).replaceFirst("^file:", "gated:");
  }

  @Override
  public String keyOf(String location) {
    return inner.keyOf(location.replaceFirst("^gated:", "file:"));
  }

  @Override
  public Optional<Path> localPath(String key) {
    return Optional.empty();
  }

  @Override
  public void close() {
    inner.close();
  }
}
