package dev.weir.engine.write.table;

import dev.weir.contracts.error.Causes;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.StorageFailures;
import org.apache.iceberg.Table;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.exceptions.ForbiddenException;
import org.apache.iceberg.exceptions.NamespaceNotEmptyException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.exceptions.NoSuchViewException;
import org.apache.iceberg.exceptions.NotAuthorizedException;
import org.apache.iceberg.exceptions.RESTException;
import org.apache.iceberg.exceptions.ServiceFailureException;
import org.apache.iceberg.exceptions.ValidationException;

/** Translates Iceberg catalog failures to Weir errors. */
public final class CommitFailures {
  private static final int CAUSES_MAX = 20;

  private CommitFailures() {}

  /**
   * Returns whether the failure is a conflict with a concurrent commit, so that the statement can
   * be retried.
   */
  public static boolean isConflict(RuntimeException failure) {
    return failure instanceof CommitFailedException || failure instanceof ValidationException;
  }

  /**
   * Returns whether the catalog rejected a commit because the catalog could not reach the object
   * store. The message must be inspected, because Iceberg's client reports every HTTP 503 as an
   * unknown commit outcome.
   */
  public static boolean isStoreUnreachableFromCatalog(Exception failure) {
    return Causes.find(failure, ServiceFailureException.class)
        .map(Throwable::getMessage)
        .filter(message -> message.contains("503: " + StorageFailures.CATALOG_ACCESS))
        .isPresent();
  }

  /**
   * @param operation the operation, phrased to complete "could not …"
   */
  public static WeirException of(RuntimeException failure, String operation) {
    if (failure instanceof WeirException known) {
      return known;
    }
    String message = "could not " + operation + ": " + failure.getMessage();
    return switch (failure) {
      case CommitStateUnknownException rejected when isStoreUnreachableFromCatalog(rejected) ->
          new WeirException(
              ErrorCode.UNAVAILABLE,
              "could not " + operation + ": the catalog cannot reach the object store",
              "Nothing was committed. Check that the object store is reachable, then try again.",
              rejected);
      case CommitStateUnknownException unknown ->
          new WeirException(
              ErrorCode.COMMIT_STATE_UNKNOWN,
              "the connection to the catalog failed, so it is unknown whether the "
                  + "commit succeeded",
              "Check SHOW SNAPSHOTS before trying again.",
              unknown);
      case CommitFailedException conflict -> conflict(conflict);
      case ValidationException conflict -> conflict(conflict);
      case NoSuchTableException missing ->
          new WeirException(ErrorCode.TABLE_NOT_FOUND, message, null, missing);
      case NoSuchViewException missing ->
          new WeirException(ErrorCode.TABLE_NOT_FOUND, message, null, missing);
      case NoSuchNamespaceException missing ->
          new WeirException(ErrorCode.NAMESPACE_NOT_FOUND, message, null, missing);
      case NamespaceNotEmptyException notEmpty ->
          new WeirException(
              ErrorCode.NAMESPACE_NOT_EMPTY,
              message,
              "Drop the tables and views in the namespace first, or use CASCADE.",
              notEmpty);
      case AlreadyExistsException exists ->
          new WeirException(ErrorCode.ALREADY_EXISTS, message, null, exists);
      case ForbiddenException forbidden ->
          new WeirException(ErrorCode.PERMISSION_DENIED, message, null, forbidden);
      case NotAuthorizedException unauthenticated ->
          new WeirException(ErrorCode.UNAUTHENTICATED, message, null, unauthenticated);
      case RESTException unreachable ->
          new WeirException(ErrorCode.UNAVAILABLE, message, "Try again in a moment.", unreachable);
      default -> other(failure, operation, message);
    };
  }

  /**
   * Like {@link #of}, but passes on the conflict after which a query of its own target runs again.
   */
  public static RuntimeException ofWrite(
      RuntimeException failure, Table table, Isolation isolation) {
    return failure instanceof RowConflictException && isolation == Isolation.SERIALIZABLE
        ? failure
        : of(failure, "commit to " + table.name());
  }

  // Iceberg wraps errors from its FileIO and catalog, so look for a more specific cause.
  private static WeirException other(RuntimeException failure, String operation, String message) {
    Throwable cause = failure.getCause();
    for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
      if (cause instanceof WeirException coded) {
        return coded;
      }
      cause = cause.getCause();
    }
    if (StorageFailures.isUnavailable(failure) && !StorageFailures.isDiskFull(failure)) {
      return StorageFailures.toWeirException("the attempt to " + operation, failure);
    }
    return StorageFailures.isDiskFull(failure)
        ? SqlFailures.diskFull(failure)
        : new WeirException(ErrorCode.INTERNAL, message, null, failure);
  }

  private static WeirException conflict(RuntimeException failure) {
    return new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        "the commit repeatedly conflicted with concurrent changes to the table",
        "Nothing was written; try again.",
        failure);
  }
}
