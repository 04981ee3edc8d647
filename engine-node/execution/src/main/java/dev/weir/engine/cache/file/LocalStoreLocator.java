package dev.weir.engine.cache.file;

import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.engine.analyzer.resolve.ForeignLocations;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.DataFileLocator.Lease;
import dev.weir.engine.execution.scan.FileStreamer;
import dev.weir.engine.planner.FileRead;
import dev.weir.storage.ObjectStore;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Locates data files for a warehouse in a local directory: its own files are read in place, and
 * foreign files go through a file cache, which is opened on first use. Thread-safe.
 */
public final class LocalStoreLocator implements DataFileLocator, FileStreamer {
  private final DataFileLocator own;
  private final Supplier<FileCacheWithFallback> opener;
  private @Nullable FileCacheWithFallback opened;

  public LocalStoreLocator(ObjectStore store, Supplier<FileCacheWithFallback> opener) {
    this.own = DataFileLocator.inPlace(store);
    this.opener = opener;
  }

  /** Returns the cache, or null if no foreign file has been read. */
  public synchronized @Nullable FileCacheWithFallback findCache() {
    return opened;
  }

  private synchronized FileCacheWithFallback cache() {
    if (opened == null) {
      opened = opener.get();
    }
    return opened;
  }

  private static List<FileRead> foreign(Collection<FileRead> reads) {
    return reads.stream()
        .filter(read -> ForeignLocations.isForeign(read.file().location()))
        .toList();
  }

  private DataFileLocator locatorOf(String location) {
    return ForeignLocations.isForeign(location) ? cache() : own;
  }

  @Override
  public Lease lease(Collection<FileRead> reads, Instant deadline, @Nullable Neighbour peer) {
    List<FileRead> foreign = foreign(reads);
    return foreign.isEmpty()
        ? own.lease(reads, deadline, peer)
        : new MixedLease(own, cache().lease(foreign, deadline, peer));
  }

  @Override
  public boolean load(Collection<FileRead> reads, Instant deadline) {
    List<FileRead> foreign = foreign(reads);
    return foreign.isEmpty() || cache().load(foreign, deadline);
  }

  @Override
  public String pathOf(String location) {
    return locatorOf(location).pathOf(location);
  }

  @Override
  public boolean startsWithFile(String paths, String location) {
    return locatorOf(location).startsWithFile(paths, location);
  }

  @Override
  public long capacityBytes() {
    return cache().capacityBytes();
  }

  @Override
  public boolean mayExceedCapacity(List<FileRead> reads) {
    List<FileRead> foreign = foreign(reads);
    return !foreign.isEmpty() && cache().mayExceedCapacity(foreign);
  }

  @Override
  public <K> Set<K> selectStreamed(Map<K, List<FileRead>> tables, Instant deadline) {
    Map<K, List<FileRead>> cached = new LinkedHashMap<>(tables);
    cached.values().removeIf(reads -> foreign(reads).isEmpty());
    return cache().selectStreamed(cached, deadline);
  }

  @Override
  public Window leaseWithWindow(
      Collection<FileRead> pinned, Instant deadline, @Nullable Neighbour peer) {
    Window window = cache().leaseWithWindow(foreign(pinned), deadline, peer);
    return new MixedWindow(new MixedLease(own, window.pinned()), window);
  }

  private record MixedWindow(Lease pinned, Window window) implements Window {
    @Override
    public Scan scan(List<FileRead> reads, Runnable check) {
      return window.scan(reads, check);
    }

    @Override
    public long bytesFetched() {
      return window.bytesFetched();
    }
  }

  private record MixedLease(DataFileLocator own, Lease cached) implements Lease {
    @Override
    public List<String> pathsOf(String location) {
      return ForeignLocations.isForeign(location)
          ? cached.pathsOf(location)
          : List.of(own.pathOf(location));
    }

    @Override
    public List<Long> firstRowsOf(String location) {
      return ForeignLocations.isForeign(location) ? cached.firstRowsOf(location) : List.of(0L);
    }

    @Override
    public long bytesFetched() {
      return cached.bytesFetched();
    }

    @Override
    public boolean markSuspect() {
      return cached.markSuspect();
    }

    @Override
    public void close() {
      cached.close();
    }
  }
}
