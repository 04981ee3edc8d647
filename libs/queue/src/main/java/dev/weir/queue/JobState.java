package dev.weir.queue;

/**
 * The lifecycle state of a job. SUCCEEDED, FAILED and CANCELLED are final unless a user retries the
 * job.
 */
public enum JobState {
  /** Waiting for a worker or for its due time. */
  QUEUED,
  /** Claimed by a worker. */
  RUNNING,
  SUCCEEDED,
  /** Failed permanently: its attempts are exhausted, or the failure is not retryable. */
  FAILED,
  CANCELLED;

  /** Returns whether the job has finished. */
  public boolean isFinal() {
    return this == SUCCEEDED || this == FAILED || this == CANCELLED;
  }
}
