package dev.weir.web.dashboard;

import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.queue.Job;
import dev.weir.queue.JobQueue;
import dev.weir.queue.JobState;
import dev.weir.queue.NewJob;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Passes work to worker pods, which return its output through the shared cache. The web server does
 * the work itself whenever this is not possible. Thread-safe.
 */
public final class RenderJobs {
  /** A user is waiting, so a job does not queue behind long-running jobs for longer than this. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration RUN_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** How long no job is submitted after the queue has failed, so that few requests wait for it. */
  private static final Duration PAUSE = Duration.ofSeconds(30);

  private final boolean dedicatedWorkers;
  private final JobQueue queue;
  private final SharedCache cache;
  private final InstantSource clock;
  private volatile Instant pausedUntil = Instant.MIN;

  public RenderJobs(
      boolean dedicatedWorkers, JobQueue queue, SharedCache cache, InstantSource clock) {
    this.dedicatedWorkers = dedicatedWorkers;
    this.queue = queue;
    this.cache = cache;
    this.clock = clock;
  }

  /**
   * Returns whether a worker can do the work. It cannot act as a guest or in another user's view.
   */
  boolean isAvailable(Caller caller) {
    return dedicatedWorkers
        && caller.viewer() == null
        && !caller.hasGuestName()
        && cache.isShared()
        && clock.instant().isAfter(pausedUntil);
  }

  /** Submits a job. Returns empty if no worker can run it. */
  Optional<Job> submit(Caller caller, NewJob job) {
    try {
      return isAvailable(caller)
          ? Optional.of(queue.submit(job.withAttemptsMax(1)))
          : Optional.empty();
    } catch (WeirException e) {
      pause();
      return Optional.empty();
    }
  }

  /** Submits a job and waits for it. A job that does not start or finish in time is cancelled. */
  void run(Caller caller, NewJob job) {
    Instant start = clock.instant();
    try {
      Optional<Job> current = submit(caller, job);
      while (current.isPresent() && !current.get().state().isFinal()) {
        Duration timeout = current.get().state() == JobState.QUEUED ? START_TIMEOUT : RUN_TIMEOUT;
        if (clock.instant().isAfter(start.plus(timeout))) {
          Optional<Job> unused = queue.cancel(current.get().id());
          return;
        }
        Thread.sleep(POLL_INTERVAL);
        current = queue.find(current.get().id());
      }
    } catch (InterruptedException e) {
      throw WeirException.interrupted("The download was interrupted.", e);
    } catch (WeirException e) {
      pause();
    }
  }

  private void pause() {
    pausedUntil = clock.instant().plus(PAUSE);
  }
}
