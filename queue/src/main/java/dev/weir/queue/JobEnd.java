package dev.weir.queue;

import dev.weir.contracts.error.ErrorBody;
import org.jspecify.annotations.Nullable;

/** How a worker ends an attempt at a job. */
public sealed interface JobEnd {

  /**
   * It is done.
   *
   * @param result JSON; null: none
   */
  record Succeeded(@Nullable String result) implements JobEnd {}

  /**
   * It failed.
   *
   * @param error why
   * @param again another attempt may succeed; it is made later, while there are any left
   */
  record Failed(ErrorBody.Detail error, boolean again) implements JobEnd {}

  /**
   * It failed, and its handler has a retry policy of its own: the attempt does not count.
   *
   * @param error shown while the job waits
   * @param delayMillis until it runs again, from its checkpoint
   */
  record Deferred(ErrorBody.Detail error, long delayMillis) implements JobEnd {}

  /** Somebody wanted it cancelled, and it is. */
  record Cancelled() implements JobEnd {}

  /** The worker stops: another one begins it anew at once, and this attempt does not count. */
  record Released() implements JobEnd {}
}
