package dev.weir.queue;

/**
 * A job that a worker has for itself, as long as it renews the claim.
 *
 * @param job as it was when it was claimed
 * @param lease names the claim; another one of the same job has another name
 */
public record Claim(Job job, String lease) {

  /** What a worker learns when it renews a claim. */
  public enum Standing {
    /** Go on. */
    HELD,
    /** Somebody wants the job cancelled: stop, and end it. */
    STOPPING,
    /** The claim was not renewed in time: stop; another worker has the job. */
    LOST
  }
}
