package dev.weir.engine.result;

import dev.weir.contracts.task.PeriodicTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Stores a node's query results within the configured limits: small results in memory, the rest in
 * a directory that is emptied at startup and on close. Thread-safe.
 */
public final class ResultStore implements ResultSpool, AutoCloseable {
  private static final long SWEEPS_PER_LIFETIME = 20;
  private static final String SUFFIX = ".arrows";

  private final ResultStoreConfig config;
  private final BufferAllocator allocator;
  private final InstantSource clock;
  private final Set<SpooledResult> results = ConcurrentHashMap.newKeySet();
  private final AtomicLong fileNumbers = new AtomicLong();
  private final SweepTrigger sweepTrigger;
  private final PeriodicTask sweeper;
  private final OverflowStore overflow;

  private ResultStore(ResultStoreConfig config, BufferAllocator parent, InstantSource clock) {
    this.config = config;
    this.clock = clock;
    this.sweepTrigger = new SweepTrigger(config);
    this.allocator = parent.newChildAllocator("results", 0, Long.MAX_VALUE);
    // Stalled streams may take half of the disk limit, and those of one principal a quarter.
    // Stored results expire to make room.
    this.overflow =
        new OverflowStore(
            new OverflowStore.Config(
                config.directory(),
                config.diskBytesTotal() / 2,
                Math.min(config.resultBytesMax(), config.diskBytesTotal() / 4),
                config.diskReserveBytes()),
            parent,
            this::recordOverflow);
    long everyMillis = Math.max(1, config.lifetimeMillis() / SWEEPS_PER_LIFETIME);
    this.sweeper =
        PeriodicTask.every("result-sweeper", Duration.ofMillis(everyMillis), this::sweep);
  }

  /**
   * Opens the store, creating or emptying its directory.
   *
   * @param parent allocates the batches that are read; the caller retains ownership
   * @param clock determines when results expire
   */
  public static ResultStore open(
      ResultStoreConfig config, BufferAllocator parent, InstantSource clock) throws IOException {
    Files.createDirectories(config.directory());
    wipe(config.directory());
    ResultStore store = new ResultStore(config, parent, clock);
    store.sweeper.start();
    return store;
  }

  @Override
  public ResultWriter open(String queryId, long bytesMax) {
    long max = Math.min(bytesMax, config.resultBytesMax());
    return new SpoolWriter(
        this,
        new SpoolChannel(config, newFile(queryId), max, config.heapBytesPerResult()),
        config.columnsMax());
  }

  @Override
  public OverflowStore overflow() {
    return overflow;
  }

  private void recordOverflow(long bytes) {
    if (sweepTrigger.added(0, bytes)) {
      sweep();
    }
  }

  /**
   * Expires results that exceed the age, size or count limits. Called periodically, and whenever
   * the results added since the last call reach a fraction of a limit.
   */
  public void sweep() {
    sweepTrigger.reset();
    long oldest = millis() - config.lifetimeMillis();
    results.stream().filter(r -> r.lastUsedMillis() < oldest).forEach(SpooledResult::expire);
    moveOutOfMemory();
    shrink(
        r -> r.diskBytes() > 0,
        SpooledResult::diskBytes,
        config.diskBytesTotal() - overflow.bytes());
    shrink(r -> true, r -> 1, config.resultsMax());
  }

  /** Expires all results and empties the directory. */
  @Override
  public void close() {
    sweeper.close();
    results.forEach(SpooledResult::expire);
    allocator.close();
  }

  SpooledResult add(
      Schema schema,
      List<ResultBlock> blocks,
      long rows,
      long bytes,
      boolean truncated,
      StoredBytes stored) {
    SpooledResult result =
        new SpooledResult(this, allocator, schema, blocks, rows, bytes, truncated, stored);
    results.add(result);
    if (sweepTrigger.added(stored.heapBytes(), stored.diskBytes())) {
      sweep();
    }
    return result;
  }

  /** Records that a stored result now uses more memory. */
  void recordGrowth(long heapBytes) {
    sweepTrigger.recordGrowth(heapBytes);
  }

  void remove(SpooledResult result) {
    results.remove(result);
  }

  long millis() {
    return clock.millis();
  }

  private synchronized void moveOutOfMemory() {
    long total = total(SpooledResult::heapBytes);
    if (total > config.heapBytesTotal()) {
      for (SpooledResult result : leastRecentlyUsedFirst(r -> r.heapBytes() > 0)) {
        if (total <= config.heapBytesTotal()) {
          return;
        }
        total -= result.heapBytes();
        moveOutOfMemory(result);
      }
    }
  }

  private void moveOutOfMemory(SpooledResult result) {
    SpoolChannel file = new SpoolChannel(config, newFile("moved"), Long.MAX_VALUE, -1);
    try (file) {
      result.stored().copyTo(file);
      result.moveTo(file.seal());
    } catch (IOException failure) {
      // If the result cannot be written to disk, expire it, because its memory must be freed either
      // way.
      result.expire();
    }
  }

  private synchronized void shrink(
      Predicate<SpooledResult> filter, ToLongFunction<SpooledResult> measure, long max) {
    long total = total(measure);
    if (total > max) {
      for (SpooledResult result : leastRecentlyUsedFirst(r -> filter.test(r) && r.isLive())) {
        if (total <= max) {
          return;
        }
        total -= measure.applyAsLong(result);
        result.expire();
      }
    }
  }

  private long total(ToLongFunction<SpooledResult> measure) {
    return results.stream().mapToLong(measure).sum();
  }

  private List<SpooledResult> leastRecentlyUsedFirst(Predicate<SpooledResult> filter) {
    // Snapshot the access times, because they change concurrently during the sort.
    record Use(SpooledResult result, long millis) {}
    return results.stream()
        .filter(filter)
        .map(result -> new Use(result, result.lastUsedMillis()))
        .sorted(Comparator.comparingLong(Use::millis))
        .map(Use::result)
        .toList();
  }

  /**
   * Returns a unique file path. The counter is needed because a retried query's previous file may
   * still exist.
   */
  private Path newFile(String name) {
    return config.directory().resolve(name + "-" + fileNumbers.incrementAndGet() + SUFFIX);
  }

  private static void wipe(Path directory) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
    } catch (UncheckedIOException failure) {
      throw failure.getCause();
    }
  }
}
