package dev.weir.cli.standalone;

import java.time.Duration;
import java.util.Optional;

/**
 * The decision whether a starting server is still worth waiting for. Progress is CPU time, which
 * grows during a long recovery and on a busy machine, but hardly while the server is blocked. Log
 * output does not count, because a blocked server logs its retries. Not thread-safe.
 */
final class StartupProgress {
  private static final Duration STALL_MAX = Duration.ofMinutes(2);

  /** More than the periodic tasks of a blocked server use during {@link #STALL_MAX}. */
  private static final Duration CPU_STEP = Duration.ofSeconds(4);

  /** Ends the wait for a server that is busy without ever becoming ready. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(30);

  private Duration progressedAt = Duration.ZERO;
  private Duration cpuAtProgress = Duration.ZERO;

  /**
   * Records an observation of the unready server, and returns the reason to stop waiting, if any.
   *
   * @param elapsed the time since the process started
   * @param cpu the CPU time that the process has used in total
   */
  Optional<String> findReasonToGiveUp(Duration elapsed, Duration cpu) {
    if (cpu.minus(cpuAtProgress).compareTo(CPU_STEP) >= 0) {
      progressedAt = elapsed;
      cpuAtProgress = cpu;
    }
    Duration stalled = elapsed.minus(progressedAt);
    if (stalled.compareTo(STALL_MAX) > 0) {
      return Optional.of(
          "The server is not ready after %d s and makes no progress: it has used less than %d s of CPU time in the last %d s."
              .formatted(elapsed.toSeconds(), CPU_STEP.toSeconds(), stalled.toSeconds()));
    }
    if (elapsed.compareTo(WAIT_MAX) > 0) {
      return Optional.of(
          "The server is still busy, but not ready after the limit of %d minutes."
              .formatted(WAIT_MAX.toMinutes()));
    }
    return Optional.empty();
  }
}
