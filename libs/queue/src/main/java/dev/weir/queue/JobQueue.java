package dev.weir.queue;

import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A job queue with at-least-once execution. A worker holds a job as long as it renews its claim; if
 * the worker is lost, another worker restarts the job. Jobs start in priority order, and
 * round-robin across principals within a priority. Thread-safe. Every method fails with UNAVAILABLE
 * if the job store does not respond.
 */
public interface JobQueue {

  /**
   * Submits a job. It is durable once this method returns.
   *
   * @return the new job, or the existing job with the same key
   * @throws WeirException QUEUE_FULL, in which case the job is not stored
   */
  Job submit(NewJob job);

  /** Returns the job with this ID, or empty if it is unknown or has expired. */
  Optional<Job> find(String id);

  /** Lists jobs, newest first. */
  List<Job> list(JobFilter filter);

  /**
   * Cancels a job. A queued job is cancelled immediately and a running job by its worker. A
   * finished job is unaffected.
   *
   * @return the updated job
   */
  Optional<Job> cancel(String id);

  /**
   * Requeues a failed or cancelled job and resets its attempts. Other jobs are unaffected.
   *
   * @return the updated job
   */
  Optional<Job> retry(String id);

  /** Returns the current numbers of waiting and running jobs. */
  QueueDepth depth();

  /**
   * Waits for a job and claims it.
   *
   * @param kinds the job kinds that the worker can run
   * @param worker the worker's display name
   * @param wait maximum time to wait
   * @return empty if no job became available
   */
  Optional<Claim> claim(Set<String> kinds, String worker, Duration wait)
      throws InterruptedException;

  /** Renews a claim and reports the job's progress. Call it well before the lease expires. */
  Claim.RenewalResult renew(Claim claim, JobProgress progress);

  /**
   * Ends an attempt.
   *
   * @return false if the claim was lost, in which case nothing is changed
   */
  boolean end(Claim claim, JobEnd end);
}
