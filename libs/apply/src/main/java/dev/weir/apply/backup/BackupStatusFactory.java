package dev.weir.apply.backup;

import dev.weir.crds.attempt.AttemptFailure;
import dev.weir.crds.attempt.BackupSummary;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.backup.BackupStatus;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.validation.UnimplementedField;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the status of a Backup. Create one instance per status. Performs no I/O. */
public final class BackupStatusFactory {
  private static final String IDLE = "no changes are in progress";

  private final Backup backup;
  private final AttemptHistory history;
  private final Instant now;
  private final Conditions conditions;

  public BackupStatusFactory(Backup backup, AttemptHistory history, Instant now) {
    this.backup = backup;
    this.history = history;
    this.now = now;
    this.conditions =
        new Conditions(
            backup.getStatus() == null ? List.of() : backup.getStatus().conditions(),
            backup.getMetadata().getGeneration(),
            now);
  }

  /** Returns the status for an invalid spec. */
  public BackupStatus rejected(String problems) {
    conditions.setFalse(ConditionType.ACCEPTED, Reason.INVALID_SPEC, problems);
    return blocked(Reason.INVALID_SPEC, problems);
  }

  /** Returns the status while a missing or unready object prevents backups. */
  public BackupStatus unresolved(Reason reason, String message) {
    accept();
    conditions.setFalse(ConditionType.RESOLVED_REFS, reason, message);
    return blocked(reason, message);
  }

  /** Returns the status while no attempt can start. */
  public BackupStatus blocked(Reason reason, String message) {
    conditions
        .setFalse(ConditionType.SUSPENDED, Reason.AS_SPECIFIED, "backups are not suspended")
        .setFalse(ConditionType.RECONCILING, reason, IDLE)
        .setFalse(ConditionType.READY, reason, message);
    return status(null);
  }

  /** Returns the status while no backups are wanted. It is ready, so that no deployment waits. */
  public BackupStatus suspended(Reason reason, String cause) {
    accept();
    conditions
        .setTrue(ConditionType.SUSPENDED, reason, cause)
        .setFalse(ConditionType.RECONCILING, reason, IDLE)
        .setTrue(ConditionType.READY, reason, cause + "; " + lastGood());
    return status(null);
  }

  /**
   * Returns the status of a Backup whose attempts start when they are due. It is ready once its
   * destination has a good backup.
   *
   * @param progress describes the running attempt; ignored if none is running
   */
  public BackupStatus active(String progress) {
    if (backup.getSpec().suspend()) {
      return suspended(Reason.SUSPENDED_BY_USER, "spec.suspend is true, so no backup starts");
    }
    accept();
    conditions
        .setTrue(ConditionType.RESOLVED_REFS, Reason.RESOLVED, "all references are resolved")
        .setFalse(ConditionType.SUSPENDED, Reason.AS_SPECIFIED, "backups are not suspended");
    String next =
        BackupTimes.next(backup, history)
            .filter(time -> time.isAfter(now))
            .map(AttemptHistory::timestamp)
            .orElse(null);
    boolean running = history.running().isPresent();
    BackupSummary good = history.lastSuccess();
    boolean stored = good != null && good.location().equals(backup.getSpec().destination().url());
    String message =
        Stream.of(
                failure(),
                running ? progress : null,
                good == null ? null : lastGood(),
                next == null || running ? null : "next attempt at " + next)
            .filter(Objects::nonNull)
            .collect(Collectors.joining("; "));
    Reason reason = history.lastFailure() == null ? Reason.AS_SPECIFIED : Reason.BACKUP_FAILED;
    if (!stored && running) {
      conditions
          .setTrue(ConditionType.RECONCILING, Reason.BACKING_UP, message)
          .setUnknown(ConditionType.READY, Reason.BACKING_UP, message);
    } else if (stored) {
      conditions
          .setFalse(ConditionType.RECONCILING, reason, IDLE)
          .setTrue(ConditionType.READY, reason, message);
    } else {
      conditions
          .setFalse(ConditionType.RECONCILING, reason, IDLE)
          .setFalse(ConditionType.READY, reason, message);
      if (next == null) {
        conditions.markPermanent();
      }
    }
    return status(next);
  }

  private void accept() {
    conditions.setTrue(
        ConditionType.ACCEPTED, Reason.VALID, UnimplementedField.acceptedMessage(backup));
  }

  private String lastGood() {
    BackupSummary good = history.lastSuccess();
    return good == null ? "no backup has been taken" : "last good backup: " + good.describe();
  }

  private @Nullable String failure() {
    AttemptFailure failure = history.lastFailure();
    return failure == null
        ? null
        : "the last attempt failed with " + failure.code() + ": " + failure.message();
  }

  private BackupStatus status(@Nullable String nextRunTime) {
    String failure = failure();
    if (failure == null) {
      conditions.setFalse(
          ConditionType.DEGRADED, Reason.AS_SPECIFIED, "the last attempt did not fail");
    } else {
      conditions.setTrue(ConditionType.DEGRADED, Reason.BACKUP_FAILED, failure);
    }
    return new BackupStatus(
        conditions.toList(),
        backup.getMetadata().getGeneration(),
        history.lastSuccess(),
        history.lastFailure(),
        history.lastAttempt(),
        nextRunTime);
  }
}
