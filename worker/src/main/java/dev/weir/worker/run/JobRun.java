package dev.weir.worker.run;

import dev.weir.contracts.query.OutputAccess;
import dev.weir.queue.Job;

/** The context that a handler receives for one attempt at a job. */
public interface JobRun {

  /** Returns the job as of the start of the attempt. */
  Job job();

  /**
   * Reports progress. This is cheap: only the latest report is stored, once per second.
   *
   * @param percent 0 to 100, or -1 if unknown
   * @param message human-readable description of the current activity
   */
  void progress(double percent, String message);

  /** Records the permissions that a user needs to see the error message if this attempt fails. */
  void errorAccess(OutputAccess access);

  /**
   * Returns whether a user cancelled the job. If the thread is interrupted for any other reason,
   * such as a shutdown, another worker continues the job.
   */
  boolean isCancelled();

  /**
   * Synchronously stores state for the next attempt.
   *
   * @throws InterruptedException if this attempt no longer holds the job
   */
  void checkpoint(String text) throws InterruptedException;
}
