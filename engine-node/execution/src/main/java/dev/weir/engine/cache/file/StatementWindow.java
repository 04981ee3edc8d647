package dev.weir.engine.cache.file;

import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.FileStreamer;
import dev.weir.engine.planner.FileRead;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/** One statement's access to the window of a file cache. Thread-safe. */
final class StatementWindow implements FileStreamer.Window {
  /**
   * The facilities of the cache that scans use.
   *
   * @param threads an executor whose threads may block on object store requests
   * @param evict as for {@link CacheDirectory#write}
   */
  record Facilities(
      FileLayoutCache layouts,
      CacheDirectory folder,
      Executor threads,
      LongPredicate evict,
      FileCacheMetrics metrics) {}

  private final Facilities cache;
  private final ScanWindow window;
  private final DataFileLocator.Lease pinned;
  private final Instant deadline;
  private final AtomicLong bytesFetched = new AtomicLong();

  StatementWindow(
      Facilities cache, ScanWindow window, DataFileLocator.Lease pinned, Instant deadline) {
    this.cache = cache;
    this.window = window;
    this.pinned = pinned;
    this.deadline = deadline;
  }

  @Override
  public DataFileLocator.Lease pinned() {
    return pinned;
  }

  @Override
  public FileStreamer.Scan scan(List<FileRead> reads, Runnable check) {
    SectionPlanner planner = new SectionPlanner(cache.layouts(), reads, window.capacity());
    return new WindowScan(window, planner, this::fetch, deadline, check);
  }

  private SectionFile fetch(SectionPlan plan, ScanWindow.Slot slot) {
    SectionFile file = new SectionFile(plan, slot, cache.folder());
    file.fetch(
        cache.threads(),
        cache.evict(),
        bytes -> {
          bytesFetched.addAndGet(bytes);
          cache.metrics().streamed(bytes);
        });
    return file;
  }

  @Override
  public long bytesFetched() {
    return bytesFetched.get();
  }
}
