package dev.weir.apply.backup;

import dev.weir.contracts.error.WeirException;
import dev.weir.crds.attempt.AttemptFailure;
import dev.weir.crds.attempt.BackupSummary;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The Prometheus gauges of a Backup, which are computed from its status. */
public enum BackupGauge {
  LAST_SUCCESS(
      "weir_backup_last_success_timestamp_seconds",
      "Completion time of the last good backup.",
      backup ->
          lastGood(backup).map(good -> Instant.parse(good.completionTime()).getEpochSecond())),
  LAST_SUCCESS_BYTES(
      "weir_backup_last_success_bytes",
      "Size of the last good backup.",
      backup -> lastGood(backup).map(BackupSummary::bytes)),
  LAST_SUCCESS_DURATION(
      "weir_backup_last_success_duration_seconds",
      "Duration of the last good backup.",
      backup -> lastGood(backup).map(BackupGauge::durationSeconds)),
  CONSECUTIVE_FAILURES(
      "weir_backup_consecutive_failures",
      "Attempts that failed since the last good backup.",
      BackupGauge::failures),
  DUE(
      "weir_backup_due_timestamp_seconds",
      "Time from which the last good backup is outdated.",
      BackupGauge::due);

  /** The label names. Prometheus uses "namespace" for the namespace of the exporting pod. */
  public static final List<String> LABELS = List.of("resource_namespace", "name", "warehouse");

  private final String metric;
  private final String help;

  @SuppressWarnings("ImmutableEnumChecker") // the functions are stateless
  private final Function<Backup, Optional<Long>> value;

  BackupGauge(String metric, String help, Function<Backup, Optional<Long>> value) {
    this.metric = metric;
    this.help = help;
    this.value = value;
  }

  public String metric() {
    return metric;
  }

  public String help() {
    return help;
  }

  /**
   * Passes the label values and the value of each Backup that has this gauge to {@code samples}.
   */
  public void collect(List<Backup> backups, BiConsumer<List<String>, Long> samples) {
    for (Backup backup : backups) {
      List<String> labels =
          List.of(
              backup.namespaceOrDefault(),
              backup.getMetadata().getName(),
              backup.getSpec().warehouseRef().name());
      value.apply(backup).ifPresent(sample -> samples.accept(labels, sample));
    }
  }

  /** Returns the worst value of all Backups: the earliest time, or else the largest number. */
  public Optional<Long> worst(List<Backup> backups) {
    Stream<Long> values = backups.stream().map(value).flatMap(Optional::stream);
    return this == LAST_SUCCESS || this == DUE
        ? values.min(Long::compare)
        : values.max(Long::compare);
  }

  private static Optional<BackupSummary> lastGood(Backup backup) {
    return Optional.ofNullable(AttemptHistory.of(backup).lastSuccess());
  }

  private static long durationSeconds(BackupSummary good) {
    return Duration.between(Instant.parse(good.startTime()), Instant.parse(good.completionTime()))
        .toSeconds();
  }

  private static Optional<Long> failures(Backup backup) {
    AttemptFailure failure = AttemptHistory.of(backup).lastFailure();
    return Optional.of(failure == null ? 0L : failure.count());
  }

  private static Optional<Long> due(Backup backup) {
    if (backup.getStatus() != null
        && Conditions.isTrue(backup.getStatus().conditions(), ConditionType.SUSPENDED)) {
      return Optional.empty();
    }
    try {
      return BackupTimes.outdatedFrom(backup).map(Instant::getEpochSecond);
    } catch (WeirException invalidSchedule) {
      // No backup is taken while the schedule is invalid, so the alert must fire.
      return LAST_SUCCESS.value.apply(backup);
    }
  }
}
