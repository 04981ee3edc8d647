package dev.weir.engine.execution.memory;

import dev.weir.contracts.task.PeriodicTask;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the memory that DuckDB takes from the C library, which {@link MappingFilter} does not see:
 * Arrow batches and the buffers of some string functions. While statements run, {@code RLIMIT_DATA}
 * fails a single allocation that cannot fit, and gradual growth is reported to the {@linkplain
 * MemoryWatch statements}. Thread-safe.
 */
final class MemoryMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(MemoryMonitor.class);
  private static final Duration INTERVAL = Duration.ofMillis(10);
  private static final Duration IDLE_INTERVAL = Duration.ofHours(1);

  /** Sampling continues briefly after the last statement, so that the next need not restart it. */
  private static final long LINGER_NANOS = Duration.ofMillis(200).toNanos();

  /**
   * The least room for new mappings between two samples, in addition to the heap's growth. The
   * limit counts the whole stack of each new thread, and a failed allocation ends the JVM.
   */
  private static final long JVM_SLACK_BYTES = 256L << 20;

  /** Statements are notified once for each such step of growth above the ceiling. */
  private static final long GROWTH_STEP_BYTES = 32L << 20;

  private final MemoryCeiling ceiling;
  private final long inheritedLimit = Libc.dataLimit();
  private final Set<MemoryWatch> watches = ConcurrentHashMap.newKeySet();
  private final PeriodicTask samples = PeriodicTask.paced("memory-monitor", INTERVAL, this::sample);
  private boolean active;
  private long lastUseNanos;

  /** The resident memory from which the next step is measured. */
  private volatile long stepStart;

  /** The number of steps since memory was last below the ceiling. Used by the sampling thread. */
  private int steps;

  MemoryMonitor(MemoryCeiling ceiling) {
    this.ceiling = ceiling;
  }

  MemoryMonitor start() {
    samples.startNow();
    // A child process inherits the limit, such as the one that writes an AOT cache at exit.
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "memory-monitor-stop"));
    return this;
  }

  private synchronized void stop() {
    samples.stop();
    Libc.setDataLimit(inheritedLimit);
  }

  /** Adds a statement. The limit is in place when this method returns. */
  synchronized void add(MemoryWatch watch) {
    if (!active) {
      MemoryUsage usage = MemoryUsage.read();
      stepStart = usage.resident();
      limitMappings(usage);
      active = true;
      samples.wake();
    }
    lastUseNanos = System.nanoTime();
    watches.add(watch);
  }

  void remove(MemoryWatch watch) {
    watches.remove(watch);
  }

  private Duration sample() {
    if (pauseIfIdle()) {
      return IDLE_INTERVAL;
    }
    MemoryUsage usage = MemoryUsage.read();
    limitMappings(usage);
    long atCeiling = usage.resident() + ceiling.headroom(usage);
    stepStart = Math.max(atCeiling, Math.min(stepStart, usage.resident()));
    boolean grew = usage.resident() - stepStart > GROWTH_STEP_BYTES;
    if (grew) {
      stepStart = usage.resident();
      boolean explained = watches.stream().anyMatch(MemoryWatch::explainsGrowth);
      boolean first = steps++ == 0;
      watches.forEach(watch -> watch.memoryGrew(first, explained));
    } else if (steps > 0 && usage.resident() < atCeiling) {
      steps = 0;
      watches.forEach(MemoryWatch::memoryRecovered);
    }
    watches.forEach(MemoryWatch::deliverInterrupt);
    if (grew) {
      LOG.warn("memory is above its ceiling: resident={} ceiling={}", usage.resident(), atCeiling);
    }
    return INTERVAL;
  }

  private synchronized boolean pauseIfIdle() {
    if (active && watches.isEmpty() && System.nanoTime() - lastUseNanos > LINGER_NANOS) {
      Libc.setDataLimit(inheritedLimit);
      active = false;
      steps = 0;
    }
    return !active;
  }

  private synchronized void limitMappings(MemoryUsage usage) {
    if (samples.isStopped()) {
      return;
    }
    long forJvm = JVM_SLACK_BYTES + Runtime.getRuntime().maxMemory() - usage.heap();
    long limit = usage.mapped() + Math.max(forJvm, ceiling.headroom(usage));
    Libc.setDataLimit(Long.compareUnsigned(limit, inheritedLimit) < 0 ? limit : inheritedLimit);
  }
}
