package dev.weir.apply.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.backup.BackupResult;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.attempt.Attempt;
import dev.weir.crds.attempt.AttemptState;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.yaml.ResourceParser;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupTimesTest {
  private static final Instant START = Instant.parse("2026-05-01T03:00:00Z");
  private static final Instant END = START.plusSeconds(90);
  private static final String DAILY = "schedule: {cron: '0 3 * * *'}";
  private static final BackupResult GOOD = new BackupResult("id", 1, 20, 1, 20, 1, List.of(), null);

  @Test
  void shouldTakeOneBackupWithoutASchedule() {
    Backup backup = backup("");

    assertThat(BackupTimes.isDue(backup, AttemptHistory.of(backup), START)).isTrue();
    assertThat(BackupTimes.next(backup, started(backup).finished(GOOD, false, END))).isEmpty();
  }

  @Test
  void shouldNotStartWhileRunningOrSuspended() {
    Backup backup = backup(DAILY);
    Backup suspended = backup("suspend: true");

    assertThat(BackupTimes.isDue(backup, started(backup), START.plus(Duration.ofDays(2))))
        .isFalse();
    assertThat(BackupTimes.isDue(suspended, AttemptHistory.of(suspended), START)).isFalse();
  }

  @Test
  void shouldBackUpImmediatelyToANewDestination() {
    Backup backup = backup(DAILY);
    Attempt elsewhere =
        new Attempt(1, AttemptState.SUCCEEDED, START.toString(), 1, "s3://old", null);

    assertThat(BackupTimes.isDue(backup, new AttemptHistory(elsewhere, null, null), END)).isTrue();
  }

  @Test
  void shouldDoubleTheRetryDelayUpToAnHour() {
    Backup backup = backup(DAILY);
    AttemptHistory history = started(backup);
    List<Long> minutes = new ArrayList<>();

    for (int i = 0; i < 8; i++) {
      history = history.started(attempt()).interrupted("killed", "Wait.", END);
      minutes.add(
          Duration.between(END, BackupTimes.next(backup, history).orElseThrow()).toMinutes());
    }

    assertThat(minutes).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
  }

  @Test
  void shouldRepeatAPermanentFailureOnlyOnScheduleOrAfterAChange() {
    Backup backup = backup(DAILY);
    AttemptHistory failed =
        started(backup).finished(failure(ErrorCode.CORRUPT_DATA_FILE), true, END);

    assertThat(BackupTimes.next(backup, failed)).contains(START.plus(Duration.ofDays(1)));
    backup.getMetadata().setGeneration(2L);
    assertThat(BackupTimes.isDue(backup, failed, END)).isTrue();
  }

  @Test
  void shouldRetryAFailureThatACorrectedSecretFixes() {
    Backup backup = backup("");
    AttemptHistory failed =
        started(backup).finished(failure(ErrorCode.INVALID_CONFIGURATION), true, END);

    assertThat(BackupTimes.next(backup, failed)).contains(END.plusSeconds(60));
  }

  @Test
  void shouldStayDueFromTheFirstMissedTimeUnlessSuspended() {
    Backup backup = backup(DAILY);
    AttemptHistory history =
        started(backup)
            .finished(GOOD, false, END)
            .started(attempt())
            .interrupted("killed", "Wait.", END);
    BackupStatusFactory status = new BackupStatusFactory(backup, history, END);

    backup.setStatus(status.active(""));
    assertThat(
            Arrays.stream(BackupGauge.values())
                .map(gauge -> gauge.worst(List.of(backup)).orElseThrow()))
        .containsExactly(
            END.getEpochSecond(), 20L, 90L, 1L, START.plus(Duration.ofDays(1)).getEpochSecond());

    backup.setStatus(status.suspended(Reason.SUSPENDED_BY_USER, "suspended"));
    assertThat(BackupGauge.DUE.worst(List.of(backup))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "https://s3.example.com, lake, true",
    "https://S3.example.com:443/, /lake/backups/, true",
    "https://s3.example.com, '', true",
    "https://s3.example.com, lake-tables, false",
    "https://other.example.com, lake, false"
  })
  void shouldDetectOverlappingLocations(String endpoint, String prefix, boolean overlaps) {
    assertThat(backup("").getSpec().destination().overlaps(endpoint, "backups", prefix, "default"))
        .isEqualTo(overlaps);
  }

  private static BackupResult failure(ErrorCode code) {
    return BackupResult.failed(new WeirException(code, "failed"));
  }

  private static AttemptHistory started(Backup backup) {
    return AttemptHistory.of(backup).started(attempt());
  }

  private static Attempt attempt() {
    return new Attempt(1, AttemptState.RUNNING, START.toString(), 1, "s3://backups/lake", null);
  }

  private static Backup backup(String field) {
    String yaml =
        """
        apiVersion: weir.dev/v1alpha1
        kind: Backup
        metadata: {name: nightly}
        spec:
          warehouseRef: {name: lake}
          destination: {s3: {endpoint: "https://s3.example.com", bucket: backups, prefix: lake}}
          %s
        """
            .formatted(field);
    Backup backup = (Backup) ResourceParser.parse("backup.yaml", yaml).getFirst().resource();
    backup.getMetadata().setGeneration(1L);
    return backup;
  }
}
