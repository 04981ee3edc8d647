package dev.weir.worker.run;

import dev.weir.contracts.query.OutputAccess;
import dev.weir.queue.Job;

/** One attempt at a job, as what does it sees it. */
public interface JobRun {

  /** As it was when the attempt began. */
  Job job();

  /**
   * Tells how far it is. Cheap: the last word of a second is kept.
   *
   * @param percent 0 to 100; -1 when nobody knows
   * @param message for people
   */
  void progress(double percent, String message);

  /** Records the permissions behind the error with which this attempt may end. */
  void errorAccess(OutputAccess access);

  /** Somebody wants the job cancelled. Otherwise another worker goes on with it. */
  boolean isCancelled();

  /**
   * Keeps what another attempt has to know, before this returns.
   *
   * @throws InterruptedException the job is no longer this attempt's
   */
  void checkpoint(String text) throws InterruptedException;
}
