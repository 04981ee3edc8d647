package dev.weir.queue;

import org.jspecify.annotations.Nullable;

/**
 * How far a job is.
 *
 * @param percent 0 to 100; -1 when nobody knows
 * @param message for people, empty when there is nothing to say; kept up to {@link #MESSAGE_MAX}
 *     characters
 * @param checkpoint what another attempt has to know of this one; null: nothing
 */
public record JobProgress(double percent, String message, @Nullable String checkpoint) {
  /** What is kept of a message. */
  public static final int MESSAGE_MAX = 600;

  /** Cuts what is too long of the message. */
  public JobProgress {
    message =
        message.length() <= MESSAGE_MAX ? message : message.substring(0, MESSAGE_MAX - 1) + "…";
  }

  /** Of a job that was not begun. */
  public static final JobProgress NONE = new JobProgress(-1, "", null);
}
