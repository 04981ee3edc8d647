package dev.weir.engine.write.table;

import org.apache.iceberg.exceptions.CommitFailedException;

/** A concurrent commit has invalidated a write, which must be computed again to succeed. */
public final class RowConflictException extends CommitFailedException {
  private static final long serialVersionUID = 1L;

  /**
   * @param change completes "a concurrent commit …"
   */
  public RowConflictException(String change) {
    super("a concurrent commit %s", change);
  }
}
