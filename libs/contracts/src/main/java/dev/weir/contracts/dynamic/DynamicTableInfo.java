package dev.weir.contracts.dynamic;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.dynamic.DynamicTableStatus.Cause;
import dev.weir.contracts.dynamic.DynamicTableStatus.Failure;
import dev.weir.contracts.dynamic.DynamicTableStatus.Refresh;
import dev.weir.contracts.dynamic.DynamicTableStatus.RefreshMode;
import dev.weir.contracts.meta.v1.TableName;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A dynamic table's definition and status, as one user may see them.
 *
 * @param lagSeconds the age of the oldest change that the rows lack; 0 if they are up to date
 * @param cluster null for the default cluster
 * @param refreshReason why the last refresh had its mode
 * @param error why the table is not refreshed; only the author and administrators get the details
 */
public record DynamicTableInfo(
    DynamicTableState state,
    String query,
    long targetLagSeconds,
    double lagSeconds,
    boolean suspended,
    @Nullable String cluster,
    String author,
    @Nullable Long lastRefreshEpochMillis,
    @Nullable Long refreshMillis,
    @Nullable RefreshMode refreshMode,
    @Nullable String refreshReason,
    @Nullable String error) {
  /** Whether a table is being refreshed. */
  public enum DynamicTableState {
    ACTIVE,
    SUSPENDED,
    FAILED,
    UPSTREAM_FAILED
  }

  /**
   * Describes a table for a user who has SELECT on it.
   *
   * @param definition the definition that the table's properties refer to
   * @return empty if the definition is for another table
   */
  public static Optional<DynamicTableInfo> of(
      TableName name,
      String uuid,
      DynamicTableDefinition definition,
      DynamicTableStatus status,
      Caller viewer,
      Instant now) {
    boolean renamed = status.failed(Cause.RENAMED) && uuid.equals(definition.target().uuid());
    return renamed || definition.isFor(name.getNamespaceList(), name.getName(), uuid)
        ? Optional.of(of(definition, status, viewer, now))
        : Optional.empty();
  }

  private static DynamicTableInfo of(
      DynamicTableDefinition definition, DynamicTableStatus status, Caller viewer, Instant now) {
    Refresh refresh = status.lastRefresh();
    DynamicTableDefinition.Schedule schedule = definition.schedule();
    return new DynamicTableInfo(
        schedule.suspended() ? DynamicTableState.SUSPENDED : state(status.failure()),
        definition.query().sql(),
        Duration.ofMillis(schedule.targetLagMillis()).toSeconds(),
        status.lagSeconds(now.toEpochMilli()),
        schedule.suspended(),
        schedule.cluster(),
        definition.author().name(),
        refresh == null ? null : refresh.finishedMillis(),
        refresh == null ? null : refresh.durationMillis(),
        refresh == null ? null : refresh.mode(),
        refresh == null ? null : refresh.reason(),
        status.failure() == null ? null : error(status.failure(), definition, viewer));
  }

  private static DynamicTableState state(@Nullable Failure failure) {
    if (failure == null) {
      return DynamicTableState.ACTIVE;
    }
    return failure.cause() == Cause.UPSTREAM
        ? DynamicTableState.UPSTREAM_FAILED
        : DynamicTableState.FAILED;
  }

  private static String error(Failure failure, DynamicTableDefinition definition, Caller viewer) {
    boolean visible =
        failure.cause() == Cause.RENAMED
            || viewer.admin()
            || (viewer.id().equals(definition.author().id())
                && (failure.producer() == null || failure.producer().matches(viewer)));
    return failure.code() + ": " + (visible ? failure.message() : hiddenMessage(definition));
  }

  /** Returns the text that replaces an error message for a user who may not read it. */
  public static String hiddenMessage(DynamicTableDefinition definition) {
    return "the refresh failed; only "
        + definition.author().name()
        + " and administrators can read the cause";
  }
}
