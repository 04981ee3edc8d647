package dev.weir.worker.run;

import dev.weir.contracts.query.OutputAccess;
import dev.weir.queue.Claim;
import dev.weir.queue.Job;
import dev.weir.queue.JobProgress;
import dev.weir.queue.JobQueue;

/**
 * One attempt at a job, running on a thread of this worker. Another thread periodically renews the
 * claim, the lease that keeps other workers from taking the job. Thread-safe.
 */
final class JobAttempt implements JobRun {
  private final JobQueue queue;
  private final Claim claim;
  private final Thread thread = Thread.currentThread();
  private volatile JobProgress progress;
  private Claim.RenewalResult standing = Claim.RenewalResult.HELD;
  private OutputAccess errorAccess = OutputAccess.PUBLIC;
  private boolean stopped;
  private boolean ended;

  /** Must be called on the thread that runs the job. */
  JobAttempt(JobQueue queue, Claim claim) {
    this.queue = queue;
    this.claim = claim;
    this.progress = new JobProgress(-1, "", claim.job().progress().checkpoint());
  }

  @Override
  public Job job() {
    return claim.job();
  }

  @Override
  public void progress(double percent, String message) {
    progress = new JobProgress(percent, message, progress.checkpoint());
  }

  @Override
  public void checkpoint(String text) throws InterruptedException {
    progress = new JobProgress(progress.percent(), progress.message(), text);
    if (!renew()) {
      throw new InterruptedException("the job was cancelled or its claim was lost");
    }
  }

  @Override
  public synchronized void errorAccess(OutputAccess access) {
    errorAccess = access;
  }

  synchronized OutputAccess errorAccess() {
    return errorAccess;
  }

  @Override
  public boolean isCancelled() {
    return standing() == Claim.RenewalResult.STOPPING;
  }

  /**
   * Renews the claim, and interrupts the job if it was cancelled or the claim was lost. Returns
   * whether the job may continue.
   */
  boolean renew() {
    Claim.RenewalResult now = queue.renew(claim, progress);
    if (now != Claim.RenewalResult.HELD) {
      synchronized (this) {
        standing = now;
      }
      interrupt();
    }
    return now == Claim.RenewalResult.HELD;
  }

  /** Interrupts the job for worker shutdown, so that another worker can take it over. */
  synchronized void stop() {
    stopped = true;
    interrupt();
  }

  private synchronized void interrupt() {
    if (!ended) {
      thread.interrupt();
    }
  }

  /** Marks the attempt as finished. The thread is not interrupted for this job afterward. */
  synchronized void end() {
    ended = true;
    boolean ignored = Thread.interrupted();
  }

  synchronized Claim.RenewalResult standing() {
    return standing;
  }

  synchronized boolean isStopped() {
    return stopped;
  }
}
