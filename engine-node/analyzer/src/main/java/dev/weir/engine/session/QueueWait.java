package dev.weir.engine.session;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;

/**
 * The reason for which a queued statement has not started. It is shown to the statement's owner, so
 * it must not identify other users or their statements.
 *
 * @param awaited a noun phrase that follows "waiting for"
 * @param hint the next step for a statement whose deadline passes in this wait
 */
public record QueueWait(String awaited, String hint) {

  /** Returns the notice in the status of the waiting statement. */
  public String notice() {
    return "The query is waiting for " + awaited + ".";
  }

  public WeirException deadlineExceeded() {
    return new WeirException(
        ErrorCode.DEADLINE_EXCEEDED,
        "the deadline passed while the query waited for " + awaited,
        hint);
  }
}
