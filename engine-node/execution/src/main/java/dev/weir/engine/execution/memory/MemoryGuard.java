package dev.weir.engine.execution.memory;

import com.sun.management.OperatingSystemMXBean;
import dev.weir.contracts.config.AllocatorEnvironment;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fails a statement before its memory gets the process killed. DuckDB's memory limit does not count
 * the lists and strings that expressions compute. The state is static because it describes the
 * process. Thread-safe. See ADR 0029.
 */
public final class MemoryGuard {
  private static final Logger LOG = LoggerFactory.getLogger(MemoryGuard.class);

  private static final AtomicLong REFUSALS = new AtomicLong();

  private static volatile @Nullable MemoryMonitor monitor;

  private MemoryGuard() {}

  /**
   * Starts the guard, if the process was launched with the {@link AllocatorEnvironment} and has no
   * guard yet. The driver must have loaded its library.
   *
   * @param sqlMemoryBytes DuckDB's memory limit
   * @param release returns the allocator's cached memory to the operating system
   */
  public static synchronized void start(long sqlMemoryBytes, Runnable release) {
    if (monitor != null) {
      return;
    }
    if (!AllocatorEnvironment.isPresent()) {
      LOG.info(
          "the memory of lists and strings is not bounded: this needs Linux and {}",
          AllocatorEnvironment.REQUIREMENT);
      return;
    }
    var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    MemoryCeiling ceiling = new MemoryCeiling(system.getTotalMemorySize(), sqlMemoryBytes);
    try {
      MappingFilter.install(ceiling, release, REFUSALS);
      monitor = new MemoryMonitor(ceiling).start();
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      LOG.warn("cannot bound the memory of lists and strings; one query can end this process", e);
    }
  }

  /** Returns the number of allocations that the guard has refused in this process. */
  public static long refusals() {
    return REFUSALS.get();
  }

  /** Guards the process until the watch is closed. */
  public static MemoryWatch watch() {
    return watch(suspected -> {});
  }

  /**
   * Guards the process until the watch is closed.
   *
   * @param onSuspicion called with true when the statement may be about to end the process, and
   *     with false when it is no longer suspected; must not block
   */
  public static MemoryWatch watch(Consumer<Boolean> onSuspicion) {
    MemoryMonitor current = monitor;
    if (current == null) {
      return new MemoryWatch(closed -> {}, onSuspicion);
    }
    MemoryWatch watch = new MemoryWatch(current::remove, onSuspicion);
    current.add(watch);
    return watch;
  }
}
