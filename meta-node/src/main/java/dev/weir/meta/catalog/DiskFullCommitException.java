package dev.weir.meta.catalog;

import dev.weir.contracts.error.WeirException;
import org.apache.iceberg.exceptions.CleanableFailure;

/**
 * Thrown when a commit is rejected because the disk is full. The files written for the commit can
 * be deleted.
 */
public final class DiskFullCommitException extends RuntimeException implements CleanableFailure {
  private static final long serialVersionUID = 1L;

  private final WeirException reason;

  DiskFullCommitException(WeirException reason) {
    super(reason.getMessage(), reason);
    this.reason = reason;
  }

  /** Returns the underlying DISK_FULL failure. */
  public WeirException reason() {
    return reason;
  }
}
