package dev.weir.queue;

import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Jobs, each done at least once. A worker has a job for as long as it renews its claim; when it is
 * lost, another one begins the job anew. Jobs start by priority; those of one priority so that
 * principals who wait take turns. Thread-safe. Every call fails with UNAVAILABLE when what keeps
 * the jobs does not answer.
 */
public interface JobQueue {

  /**
   * Takes a job. Once this returns, it is not lost.
   *
   * @return the job; the one that there was when its key is known
   * @throws WeirException QUEUE_FULL: nothing was kept
   */
  Job submit(NewJob job);

  /** The job of that id; none once it is forgotten. */
  Optional<Job> find(String id);

  /** Jobs, newest first. */
  List<Job> list(JobFilter filter);

  /**
   * Asks a job to stop. One that waits is cancelled at once, one that runs by its worker. Nothing
   * happens to one that has ended.
   *
   * @return the job afterwards
   */
  Optional<Job> cancel(String id);

  /**
   * Has a job that failed or was cancelled begun again, with all its attempts. Nothing happens to
   * others.
   *
   * @return the job afterwards
   */
  Optional<Job> retry(String id);

  /** What is asked of the workers now. */
  QueueDepth depth();

  /**
   * Waits for a job that this worker can do.
   *
   * @param kinds that it can
   * @param worker its name, for people
   * @param wait at most so long
   * @return none when there was none
   */
  Optional<Claim> claim(Set<String> kinds, String worker, Duration wait)
      throws InterruptedException;

  /** Keeps a claim, and tells how far the job is. To be called well within the lease. */
  Claim.Standing renew(Claim claim, JobProgress progress);

  /**
   * Ends an attempt.
   *
   * @return false when the claim was lost: nothing was changed
   */
  boolean end(Claim claim, JobEnd end);
}
