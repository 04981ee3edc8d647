package dev.weir.worker.run;

import dev.weir.contracts.error.WeirException;
import org.jspecify.annotations.Nullable;

/** Executes jobs of one kind. Implementations must be thread-safe. */
public interface JobHandler {

  /** Returns the job kind that this handler executes. */
  String kind();

  /**
   * Executes a job, or resumes it from the previous attempt's checkpoint.
   *
   * @return the job's result as JSON, or null for none
   * @throws WeirException if the job failed; it is retried if the error code is transient
   * @throws InterruptedException if the job was asked to stop and has stopped the remote work that
   *     it started
   */
  @Nullable String run(JobRun run) throws InterruptedException;
}
