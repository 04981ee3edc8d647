package dev.weir.contracts.dynamic;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of a dynamic table, stored as a record in meta. Times are epoch milliseconds.
 * Immutable.
 *
 * @param staleSinceMillis the time of the oldest change that the rows lack; null if there is none
 * @param failure null unless the table cannot be refreshed
 */
public record DynamicTableStatus(
    @Nullable Refresh lastRefresh, @Nullable Long staleSinceMillis, @Nullable Failure failure) {
  /** The kind of the records in meta. A record's name is the definition's ID. */
  public static final String KIND = "dynamic-table-status";

  /** The status of a table without a record. */
  public static final DynamicTableStatus NONE = new DynamicTableStatus(null, null, null);

  /** How a refresh computed the rows. */
  public enum RefreshMode {
    INCREMENTAL,
    FULL
  }

  /**
   * A successful refresh.
   *
   * @param reason why it had this mode
   */
  public record Refresh(
      long finishedMillis, long durationMillis, RefreshMode mode, String reason) {}

  /** Where the cause of a failure is. */
  public enum Cause {
    /** The table's own refresh. */
    REFRESH,
    /** A dynamic table that the query reads. */
    UPSTREAM,
    /** The table no longer has the name in its definition. */
    RENAMED
  }

  /**
   * Why a table is not refreshed.
   *
   * @param message may quote rows that only the author can read
   * @param attempts the number of consecutive failures
   * @param producer the author at the time of the failure; null if unknown
   */
  public record Failure(
      Cause cause,
      ErrorCode code,
      String message,
      int attempts,
      long retryAtMillis,
      OutputAccess.@Nullable Producer producer) {}

  /** Returns how far the rows are behind the sources; 0 if they are up to date. */
  public double lagSeconds(long nowMillis) {
    return staleSinceMillis == null ? 0 : Math.max(0, nowMillis - staleSinceMillis) / 1000.0;
  }

  /** Returns whether the table has a failure with this cause. */
  public boolean failed(Cause cause) {
    return failure != null && failure.cause() == cause;
  }

  /** Returns a copy that is stale since the given time, or since an earlier recorded time. */
  public DynamicTableStatus stale(long sinceMillis, @Nullable Failure newFailure) {
    long since = staleSinceMillis == null ? sinceMillis : Math.min(staleSinceMillis, sinceMillis);
    return new DynamicTableStatus(lastRefresh, since, newFailure);
  }
}
