package dev.weir.apply.backup;

import dev.weir.contracts.backup.BackupResult;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.attempt.Attempt;
import dev.weir.crds.attempt.AttemptFailure;
import dev.weir.crds.attempt.AttemptState;
import dev.weir.crds.attempt.BackupSummary;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.backup.BackupStatus;
import dev.weir.crds.warehouse.RestoreStatus;
import dev.weir.crds.warehouse.Warehouse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The results of the attempts to take or restore a backup, as a status stores them. Immutable.
 *
 * @param lastAttempt the running or most recent attempt
 * @param lastSuccess the backup of the most recent successful attempt
 * @param lastFailure the most recent failure, unless a later attempt succeeded
 */
public record AttemptHistory(
    @Nullable Attempt lastAttempt,
    @Nullable BackupSummary lastSuccess,
    @Nullable AttemptFailure lastFailure) {

  private static final AttemptHistory EMPTY = new AttemptHistory(null, null, null);

  /** The codes of failures that a corrected Secret or bucket policy fixes without a new spec. */
  private static final Set<String> EXTERNAL_CAUSES =
      Set.of(
          ErrorCode.INVALID_CONFIGURATION.name(),
          ErrorCode.PERMISSION_DENIED.name(),
          ErrorCode.UNAUTHENTICATED.name());

  /** Returns the history in the status of a Backup. */
  public static AttemptHistory of(Backup backup) {
    BackupStatus status = backup.getStatus();
    return status == null
        ? EMPTY
        : new AttemptHistory(status.lastAttempt(), status.lastBackup(), status.lastFailure());
  }

  /** Returns the history of a Warehouse's restore. */
  public static AttemptHistory of(Warehouse warehouse) {
    RestoreStatus status = warehouse.getStatus() == null ? null : warehouse.getStatus().restore();
    return status == null
        ? EMPTY
        : new AttemptHistory(status.lastAttempt(), status.backup(), status.lastFailure());
  }

  /** Returns the running attempt, if there is one. */
  public Optional<Attempt> running() {
    return Optional.ofNullable(lastAttempt).filter(last -> last.state() == AttemptState.RUNNING);
  }

  /** Returns the number of the last attempt; 0 before the first. */
  public long lastNumber() {
    return lastAttempt == null ? 0 : lastAttempt.number();
  }

  /** Returns whether the result of an attempt is already part of this history. */
  public boolean hasResultOf(Attempt attempt) {
    return attempt.number() < lastNumber()
        || (attempt.number() == lastNumber() && running().isEmpty());
  }

  /**
   * Returns when a failed last attempt is repeated: immediately if the spec has changed since, and
   * otherwise after a delay unless the failure is permanent.
   */
  public Optional<Instant> retryTime(long generation) {
    if (lastAttempt == null || lastFailure == null || running().isPresent()) {
      return Optional.empty();
    }
    return lastAttempt.generation() == generation
        ? lastFailure.retryTime()
        : Optional.of(Instant.parse(lastFailure.time()));
  }

  /** Returns the history after an attempt has started. */
  public AttemptHistory started(Attempt attempt) {
    return new AttemptHistory(attempt, lastSuccess, lastFailure);
  }

  /**
   * Returns the history after the running attempt has reported its result.
   *
   * @param permanent whether a failure would recur with the same spec
   */
  public AttemptHistory finished(BackupResult result, boolean permanent, Instant end) {
    Attempt attempt = running().orElseThrow();
    BackupResult.Failure error = result.error();
    if (error == null) {
      return succeeded(
          new BackupSummary(
              result.id(),
              attempt.location(),
              attempt.startTime(),
              timestamp(end),
              result.files(),
              result.bytes(),
              result.filesCopied(),
              result.bytesCopied(),
              result.backupsRetained() == 0 ? null : result.backupsRetained(),
              result.warnings()));
    }
    String message =
        error.hint() == null ? error.message() : sentence(error.message()) + " " + error.hint();
    int count = lastFailure == null ? 1 : lastFailure.count() + 1;
    return new AttemptHistory(
        attempt.withState(AttemptState.FAILED),
        lastSuccess,
        new AttemptFailure(
            timestamp(end),
            error.code(),
            message,
            permanent && !EXTERNAL_CAUSES.contains(error.code()),
            count));
  }

  /** Returns the history after the running attempt has succeeded and its result was lost. */
  public AttemptHistory succeededWithoutResult(String warning, Instant end) {
    Attempt attempt = running().orElseThrow();
    return succeeded(
        new BackupSummary(
            null,
            attempt.location(),
            attempt.startTime(),
            timestamp(end),
            null,
            null,
            null,
            null,
            null,
            List.of(warning)));
  }

  /** Returns the history after the running attempt has ended without reporting a result. */
  public AttemptHistory interrupted(String cause, String hint, Instant end) {
    return finished(
        BackupResult.failed(new WeirException(ErrorCode.UNAVAILABLE, cause, hint)), false, end);
  }

  /** Formats a time as a status stores it. */
  public static String timestamp(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private AttemptHistory succeeded(BackupSummary summary) {
    return new AttemptHistory(
        running().orElseThrow().withState(AttemptState.SUCCEEDED), summary, null);
  }

  private static String sentence(String text) {
    return text.endsWith(".") ? text : text + ".";
  }
}
