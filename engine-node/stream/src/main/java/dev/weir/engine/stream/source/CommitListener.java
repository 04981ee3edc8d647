package dev.weir.engine.stream.source;

import org.jspecify.annotations.Nullable;

/** Receives the row counts of a Stream's commits. */
@FunctionalInterface
public interface CommitListener {
  /**
   * Called after each commit.
   *
   * @param lastRejection the position and reason of a rejected row or file; null if there is none
   */
  void committed(long appliedRows, long rejectedRows, @Nullable String lastRejection);
}
