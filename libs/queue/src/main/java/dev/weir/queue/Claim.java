package dev.weir.queue;

/**
 * A worker's exclusive claim on a job, valid as long as the worker renews it.
 *
 * @param job the job at the time it was claimed
 * @param lease unique ID of this claim; a later claim on the same job has a different ID
 */
public record Claim(Job job, String lease) {

  /** The result of renewing a claim. */
  public enum RenewalResult {
    /** The claim is still valid; continue working. */
    HELD,
    /** Cancellation was requested; stop working and end the job. */
    STOPPING,
    /** The claim expired and another worker may have the job; stop working. */
    LOST
  }
}
