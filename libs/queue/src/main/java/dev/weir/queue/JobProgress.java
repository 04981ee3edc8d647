package dev.weir.queue;

import org.jspecify.annotations.Nullable;

/**
 * The progress of a job.
 *
 * @param percent 0 to 100; -1 if unknown
 * @param message text for display, truncated to {@link #MESSAGE_MAX} characters; may be empty
 * @param checkpoint state from which a later attempt can resume; may be null
 */
public record JobProgress(double percent, String message, @Nullable String checkpoint) {
  /** Maximum length of a message. */
  public static final int MESSAGE_MAX = 600;

  /** Truncates a message that is too long. */
  public JobProgress {
    message =
        message.length() <= MESSAGE_MAX ? message : message.substring(0, MESSAGE_MAX - 1) + "…";
  }

  /** The progress of a job that has not started. */
  public static final JobProgress NONE = new JobProgress(-1, "", null);
}
