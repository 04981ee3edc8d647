package dev.weir.worker.run;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.contracts.task.Retries;
import dev.weir.queue.Claim;
import dev.weir.queue.Job;
import dev.weir.queue.JobEnd;
import dev.weir.queue.JobQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims jobs from the queue and runs a bounded number of them concurrently. Job kinds without a
 * handler are left to other workers. Thread-safe.
 */
public final class Worker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
  private static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RENEW_INTERVAL = Duration.ofSeconds(1);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /**
   * Number of attempts to store a job's outcome, spanning about ten minutes. If all fail, the job
   * runs again.
   */
  private static final int END_ATTEMPTS = 600;

  private static final int END_ATTEMPTS_WHEN_CLOSING = 10;
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

  /** Transient errors, after which a job is retried. */
  private static final Set<ErrorCode> TRANSIENT_ERRORS =
      Set.of(
          ErrorCode.UNAVAILABLE,
          ErrorCode.QUEUE_FULL,
          ErrorCode.COMMIT_CONFLICT,
          ErrorCode.DISK_FULL,
          ErrorCode.INTERNAL);

  private final JobQueue queue;
  private final Map<String, JobHandler> handlers;
  private final String name;
  private final JobMetrics metrics;
  private final Runnable dependency;
  private final Set<JobAttempt> running = ConcurrentHashMap.newKeySet();
  private final Set<Thread> waiting = ConcurrentHashMap.newKeySet();

  /** Only one idle thread polls the queue; the others would repeat its calls. */
  private final Lock claiming = new ReentrantLock(true);

  private final ScheduledExecutorService renewer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("job-claims").factory());
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean closing;

  /**
   * Starts the worker threads.
   *
   * @param name human-readable name of this worker
   * @param jobsMax maximum number of concurrent jobs
   */
  public Worker(
      JobQueue queue, List<JobHandler> handlers, String name, int jobsMax, JobMetrics metrics) {
    this(queue, handlers, name, jobsMax, metrics, () -> {});
  }

  /**
   * Starts a worker whose handlers need a service other than the queue.
   *
   * @param dependency throws a {@link WeirException} while that service is unavailable; jobs then
   *     wait instead of using up their attempts. Must not block
   */
  public Worker(
      JobQueue queue,
      List<JobHandler> handlers,
      String name,
      int jobsMax,
      JobMetrics metrics,
      Runnable dependency) {
    this.dependency = dependency;
    this.queue = queue;
    this.handlers =
        handlers.stream().collect(Collectors.toMap(JobHandler::kind, Function.identity()));
    this.name = name;
    this.metrics = metrics;
    for (int i = 0; i < jobsMax; i++) {
      threads.add(Thread.ofPlatform().daemon().name("job-" + i).start(this::work));
    }
  }

  /** Returns whether an error is transient, so that a retry may succeed. */
  public static boolean isTransient(ErrorCode code) {
    return TRANSIENT_ERRORS.contains(code);
  }

  private void work() {
    try {
      PeriodicTask.paced("job-runner", PAUSE, this::claimAndRun).runOnCurrentThread();
    } catch (InterruptedException expected) {
      // Only close() interrupts an idle thread.
    }
  }

  private Duration claimAndRun() throws InterruptedException {
    waiting.add(Thread.currentThread());
    try {
      if (!closing) {
        Optional<Claim> claim = claim();
        waiting.remove(Thread.currentThread());
        claim.ifPresent(this::run);
      }
    } catch (WeirException e) {
      // During shutdown, the error only means that the thread was interrupted during a call.
      if (!closing) {
        throw e;
      }
    }
    return closing ? PeriodicTask.DONE : Duration.ZERO;
  }

  private Optional<Claim> claim() throws InterruptedException {
    claiming.lockInterruptibly();
    try {
      dependency.run();
      return closing ? Optional.empty() : queue.claim(handlers.keySet(), name, CLAIM_TIMEOUT);
    } finally {
      claiming.unlock();
    }
  }

  private void run(Claim claim) {
    Job job = claim.job();
    long start = System.nanoTime();
    JobAttempt attempt = new JobAttempt(queue, claim);
    running.add(attempt);
    PeriodicTask renewing =
        PeriodicTask.every("job-claim", RENEW_INTERVAL, attempt::renew)
            .about(job.id())
            .on(renewer)
            .start();
    JobEnd end;
    try {
      if (closing) {
        attempt.stop();
      }
      end = JobSpans.trace(job, () -> attempt(attempt));
    } finally {
      attempt.end();
      running.remove(attempt);
    }
    try {
      if (attempt.standing() != Claim.RenewalResult.LOST && end(claim, end)) {
        metrics.ended(job, end, System.nanoTime() - start);
        LOG.atInfo()
            .addKeyValue("job", job.id())
            .addKeyValue("subject", job.subject())
            .addKeyValue("attempt", job.attempt())
            .log("job " + describe(end));
      } else {
        LOG.atWarn().addKeyValue("job", job.id()).log("job claim was lost to another worker");
      }
    } finally {
      // Keep renewing the claim until the outcome is stored.
      renewing.stop();
    }
  }

  private boolean isDependencyAvailable() {
    try {
      dependency.run();
      return true;
    } catch (WeirException e) {
      return false;
    }
  }

  private JobEnd attempt(JobAttempt attempt) {
    if (!isDependencyAvailable()) {
      // The dependency became unavailable while this thread waited for a job, so return the job to
      // the queue.
      return new JobEnd.Released();
    }
    try {
      return new JobEnd.Succeeded(handlers.get(attempt.job().kind()).run(attempt));
    } catch (InterruptedException e) {
      return interrupted(attempt);
    } catch (RetryDecision decision) {
      return attempt.isCancelled() ? new JobEnd.Cancelled() : decision.toEnd(attempt.errorAccess());
    } catch (WeirException e) {
      boolean stopRequested = attempt.isStopped() || attempt.standing() != Claim.RenewalResult.HELD;
      return stopRequested && e.code() != ErrorCode.COMMIT_STATE_UNKNOWN
          ? interrupted(attempt)
          : new JobEnd.Failed(
              ErrorBody.of(e, null).error(),
              TRANSIENT_ERRORS.contains(e.code()),
              attempt.errorAccess());
    } catch (RuntimeException | Error e) {
      LOG.atError()
          .addKeyValue("job", attempt.job().id())
          .setCause(e)
          .log("job failed with an unexpected exception");
      WeirException failure =
          new WeirException(
              ErrorCode.INTERNAL,
              "The job failed with an internal error: " + e.getClass().getSimpleName() + ".",
              "Search the log of worker "
                  + name
                  + " for "
                  + attempt.job().id()
                  + " to find the details.",
              e);
      return new JobEnd.Failed(ErrorBody.of(failure, null).error(), true);
    }
  }

  private static JobEnd interrupted(JobAttempt attempt) {
    return attempt.standing() == Claim.RenewalResult.STOPPING
        ? new JobEnd.Cancelled()
        : new JobEnd.Released();
  }

  private boolean end(Claim claim, JobEnd end) {
    AtomicInteger failures = new AtomicInteger();
    RetryPolicy<Object> queueOutages =
        Retries.when(WeirException.class, e -> isTransient(e.code()))
            .withMaxAttempts(END_ATTEMPTS)
            .abortOn(e -> failures.incrementAndGet() >= END_ATTEMPTS_WHEN_CLOSING && closing)
            .withDelayFn(execution -> closing ? Duration.ZERO : PAUSE)
            .build();
    return Retries.get(queueOutages, () -> queue.end(claim, end));
  }

  private static String describe(JobEnd end) {
    return switch (end) {
      case JobEnd.Succeeded done -> "succeeded";
      case JobEnd.Failed failed -> "failed: " + failed.error().code();
      case JobEnd.Deferred deferred -> "deferred: " + deferred.error().code();
      case JobEnd.Cancelled cancelled -> "cancelled";
      case JobEnd.Released released -> "released";
    };
  }

  /** Stops the worker and returns its running jobs to the queue. */
  @Override
  public void close() {
    closing = true;
    running.forEach(JobAttempt::stop);
    waiting.forEach(Thread::interrupt);
    long end = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
    for (Thread thread : threads) {
      join(thread, end);
    }
    renewer.shutdownNow();
  }

  private static void join(Thread thread, long end) {
    try {
      if (!thread.join(Duration.ofNanos(Math.max(1, end - System.nanoTime())))) {
        LOG.warn(
            "worker thread {} did not finish its job before the shutdown timeout",
            thread.getName());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
