package dev.weir.meta.catalog;

import dev.weir.contracts.error.WeirException;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.BadRequestException;
import org.apache.iceberg.exceptions.CleanableFailure;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.ServiceUnavailableException;
import org.apache.iceberg.exceptions.UnprocessableEntityException;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/** Translates failures of the replicated log to Iceberg exceptions. */
final class IcebergFailures {
  private IcebergFailures() {}

  /**
   * Converts a failure to the corresponding Iceberg exception, whose type tells a client whether it
   * may retry or clean up.
   */
  static RuntimeException toIceberg(WeirException failure) {
    return switch (failure.code()) {
      case COMMIT_STATE_UNKNOWN -> new CommitStateUnknownException(failure);
      case UNAVAILABLE ->
          new ServiceUnavailableException(failure, "%s", String.valueOf(failure.getMessage()));
      case BAD_REQUEST ->
          new BadRequestException(failure, "%s", String.valueOf(failure.getMessage()));
      case INVALID_RESOURCE ->
          new UnprocessableEntityException("%s", String.valueOf(failure.getMessage()));
      case DISK_FULL -> new DiskFullCommitException(failure);
      default -> failure;
    };
  }

  /**
   * Deletes the metadata file of a commit that definitely failed, and returns the exception to
   * throw. The file is retained if the commit's outcome is unknown.
   *
   * @param written the metadata file written for the commit; null if there is none
   */
  static RuntimeException cleanUpAfter(
      FileIO io, RuntimeException failure, @Nullable String written) {
    boolean certain =
        failure instanceof CleanableFailure
            || failure instanceof AlreadyExistsException
            || failure instanceof NoSuchNamespaceException;
    if (certain && written != null) {
      io.deleteFile(written);
    }
    return failure;
  }
}
