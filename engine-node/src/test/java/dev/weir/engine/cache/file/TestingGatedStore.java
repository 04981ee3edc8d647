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

/**
 * A store that is not on this machine, as far as anybody can tell. Its reads can be stopped before
 * their answer.
 */
final class TestingGatedStore implements ObjectStore {
  private final ObjectStore inner;
  private final AtomicInteger reads = new AtomicInteger();
  private final AtomicInteger reading = new AtomicInteger();
  private final AtomicInteger readingMost = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();
  private final Semaphore reached = new Semaphore(0);
  private final Semaphore passes = new Semaphore(0);
  private volatile boolean gated;

  TestingGatedStore(Path folder) throws IOException {
    inner = FolderObjectStore.open(Files.createDirectories(folder));
  }

  /** From now on reads stop until they are let through. */
  void gate(boolean shut) {
    gated = shut;
  }

  /** Returns when so many more reads stand before the gate. */
  void awaitReads(int count) throws InterruptedException {
    reached.acquire(count);
  }

  void letThrough(int count) {
    passes.release(count);
  }

  /** How often something was read. */
  int reads() {
    return reads.get();
  }

  /** How many reads there were at once, at most. */
  int readsMost() {
    return readingMost.get();
  }

  /** How much was read. */
  long bytes() {
    return bytes.get();
  }

  @Override
  public byte[] readRange(String key, long offset, int length) throws IOException {
    reads.incrementAndGet();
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
    return inner.locationOf(key);
  }

  @Override
  public String keyOf(String location) {
    return inner.keyOf(location);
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
