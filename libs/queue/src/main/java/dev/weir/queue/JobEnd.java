package dev.weir.queue;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.query.OutputAccess;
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
   * @param access the permissions behind the error
   */
  record Failed(ErrorBody.Detail error, boolean again, OutputAccess access) implements JobEnd {
    /** A failure whose text contains no data. */
    public Failed(ErrorBody.Detail error, boolean again) {
      this(error, again, OutputAccess.PUBLIC);
    }
  }

  /**
   * It failed, and its handler has a retry policy of its own: the attempt does not count.
   *
   * @param error shown while the job waits
   * @param delayMillis until it runs again, from its checkpoint
   * @param access the permissions behind the error
   */
  record Deferred(ErrorBody.Detail error, long delayMillis, OutputAccess access) implements JobEnd {
    /** A failure whose text contains no data. */
    public Deferred(ErrorBody.Detail error, long delayMillis) {
      this(error, delayMillis, OutputAccess.PUBLIC);
    }
  }

  /** Somebody wanted it cancelled, and it is. */
  record Cancelled() implements JobEnd {}

  /** The worker stops: another one begins it anew at once, and this attempt does not count. */
  record Released() implements JobEnd {}
}
