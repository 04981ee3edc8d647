package dev.weir.apply.backup;

import dev.weir.crds.attempt.Attempt;
import dev.weir.crds.attempt.BackupSummary;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.schedule.CronSchedule;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes when the backups of a Backup are due. Has no side effects. */
public final class BackupTimes {
  private BackupTimes() {}

  /** Returns whether an attempt must start now. Attempts never overlap. */
  public static boolean isDue(Backup backup, AttemptHistory history, Instant now) {
    return !backup.getSpec().suspend()
        && history.running().isEmpty()
        && next(backup, history).filter(time -> !time.isAfter(now)).isPresent();
  }

  /**
   * Returns the time of the next attempt, which is in the past if it is due. The first backup in a
   * destination is due immediately. Scheduled times that were missed result in one attempt.
   */
  public static Optional<Instant> next(Backup backup, AttemptHistory history) {
    Attempt last = history.lastAttempt();
    if (last == null || !last.location().equals(backup.getSpec().destination().url())) {
      return Optional.of(Instant.EPOCH);
    }
    return Stream.of(
            scheduledAfter(backup, last.startTime()),
            history.retryTime(backup.getMetadata().getGeneration()))
        .flatMap(Optional::stream)
        .min(Comparator.naturalOrder());
  }

  /**
   * Returns the time from which the last good backup is outdated: the first scheduled time after
   * its start, or the creation of a Backup that has no good backup.
   */
  static Optional<Instant> outdatedFrom(Backup backup) {
    BackupSummary good = AttemptHistory.of(backup).lastSuccess();
    return good == null
        ? Optional.of(Instant.parse(backup.getMetadata().getCreationTimestamp()))
        : scheduledAfter(backup, good.startTime());
  }

  private static Optional<Instant> scheduledAfter(Backup backup, String time) {
    return Optional.ofNullable(backup.getSpec().schedule())
        .flatMap(schedule -> CronSchedule.of(schedule).next(Instant.parse(time)));
  }
}
