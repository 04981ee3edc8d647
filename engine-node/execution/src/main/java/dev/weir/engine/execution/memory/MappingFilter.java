package dev.weir.engine.execution.memory;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses the large {@code mmap} calls of DuckDB's allocator that do not fit below the ceiling.
 * DuckDB then fails the statement that needed the memory. Small allocations and those of other
 * libraries are unaffected, so the JVM and other statements continue. See ADR 0029.
 */
final class MappingFilter {
  private static final Logger LOG = LoggerFactory.getLogger(MappingFilter.class);

  /**
   * Smaller mappings hold the blocks that DuckDB counts itself and the vectors of any statement. A
   * growing list or string heap doubles its allocations, so it soon needs larger mappings.
   */
  private static final long CHECKED_BYTES_MIN = 1L << 20;

  private static final long MAP_FAILED = -1;
  private static final int MAP_ANONYMOUS = 0x20;

  private static final FunctionDescriptor SIGNATURE =
      FunctionDescriptor.of(
          JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG);

  private static final MethodHandle MMAP =
      Linker.nativeLinker()
          .downcallHandle(Linker.nativeLinker().defaultLookup().findOrThrow("mmap"), SIGNATURE);

  /**
   * How long an allocation waits for cached memory to be released. The wait must be bounded,
   * because the allocating thread may hold a lock that the release needs.
   */
  private static final long RELEASE_MILLIS = 500;

  private final MemoryCeiling ceiling;
  private final Runnable release;
  private final AtomicLong refusals;
  private final ExecutorService releases =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("memory-release").factory());

  private MappingFilter(MemoryCeiling ceiling, Runnable release, AtomicLong refusals) {
    this.ceiling = ceiling;
    this.release = release;
    this.refusals = refusals;
  }

  /**
   * Filters the mappings until the process ends. The driver must have loaded its library.
   *
   * @param release returns the allocator's cached memory to the operating system
   * @param refusals counts the refused mappings
   */
  static void install(MemoryCeiling ceiling, Runnable release, AtomicLong refusals)
      throws ReflectiveOperationException {
    MappingFilter filter = new MappingFilter(ceiling, release, refusals);
    // Starts the thread while there is room for its stack, and with the normal CPU priority.
    filter.releases.execute(() -> {});
    // Loads the classes of both paths now, rather than while the allocator holds a lock.
    boolean unusedFits = filter.fits(0);
    long unusedFailure = filter.map(0, 0, 0, 0, -1, 0);
    MethodHandle map = MethodHandles.lookup().bind(filter, "map", SIGNATURE.toMethodType());
    new ImportTable(SymbolLookup.loaderLookup().findOrThrow("duckdb_open"))
        .replace("mmap", Linker.nativeLinker().upcallStub(map, SIGNATURE, Arena.global()));
  }

  /** Called by native code, where an exception would end the JVM. */
  private long map(long address, long size, int protection, int flags, int file, long offset) {
    try {
      return size >= CHECKED_BYTES_MIN && (flags & MAP_ANONYMOUS) != 0 && !admit(size)
          ? MAP_FAILED
          : (long) MMAP.invokeExact(address, size, protection, flags, file, offset);
    } catch (Throwable e) {
      return MAP_FAILED;
    }
  }

  private boolean admit(long size) {
    if (fits(size)) {
      return true;
    }
    Future<?> released = releases.submit(release);
    try {
      released.get(RELEASE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      released.cancel(false);
      LOG.debug("cannot release cached memory", e);
    }
    if (fits(size)) {
      return true;
    }
    refusals.incrementAndGet();
    return false;
  }

  /** Synchronized so that decisions see the readings in the order in which they were taken. */
  private synchronized boolean fits(long size) {
    return ceiling.admit(size, MemoryUsage.read(), System.nanoTime());
  }
}
