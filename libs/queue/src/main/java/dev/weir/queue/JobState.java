package dev.weir.queue;

/** Where a job is. The last three are final, until somebody asks for another try. */
public enum JobState {
  /** Waits for a worker, or for its time. */
  QUEUED,
  /** A worker does it. */
  RUNNING,
  SUCCEEDED,
  /** It failed for good: its attempts are used up, or another one would fail as well. */
  FAILED,
  CANCELLED;

  /** Whether nothing more will happen by itself. */
  public boolean isFinal() {
    return this == SUCCEEDED || this == FAILED || this == CANCELLED;
  }
}
