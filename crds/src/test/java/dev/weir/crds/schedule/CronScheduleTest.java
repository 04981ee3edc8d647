package dev.weir.crds.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronScheduleTest {
  private static final ZoneId VIENNA = ZoneId.of("Europe/Vienna");

  private static List<String> times(String cron, String after, int count) {
    CronSchedule table = CronSchedule.parse(cron, VIENNA);
    List<String> times = new ArrayList<>();
    Instant at = OffsetDateTime.parse(after).toInstant();
    for (int i = 0; i < count; i++) {
      at = table.next(at).orElseThrow();
      times.add(at.atZone(VIENNA).toOffsetDateTime().toString());
    }
    return times;
  }

  @Test
  void shouldParseCrontabSyntax() {
    assertThat(times("*/1 * * * *", "2026-01-01T10:00:30+01:00", 2))
        .containsExactly("2026-01-01T10:01+01:00", "2026-01-01T10:02+01:00");
    assertThat(times(" 0  7 * * MON-FRI ", "2026-01-02T07:00+01:00", 1))
        .containsExactly("2026-01-05T07:00+01:00");
    assertThat(times("@weekly", "2026-01-02T07:00+01:00", 1))
        .containsExactly("2026-01-04T00:00+01:00");
    // If both day of month and day of week are set, either may match
    assertThat(times("0 0 13 * 5", "2026-01-02T07:00+01:00", 3))
        .containsExactly(
            "2026-01-09T00:00+01:00", "2026-01-13T00:00+01:00", "2026-01-16T00:00+01:00");
  }

  /** 4 January 2026 is a Sunday. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SUN-WED     | 04 05 06 07 11",
        "sun-tue,fri | 04 05 06 09 11",
        "7-1         | 04 05 11 12 18",
        "FRI-SUN     | 04 09 10 11 16",
        "5-7         | 04 09 10 11 16",
        "SAT-MON     | 04 05 10 11 12",
        "SUN-SAT/3   | 04 07 10 11 14",
        "SUN-SUN     | 04 11 18 25 01",
        "0-7         | 04 05 06 07 08",
      })
  void shouldReadRangesOfDaysThatIncludeSunday(String days, String expected) {
    assertThat(times("0 6 * * " + days, "2026-01-04T00:00+01:00", 5))
        .map(time -> time.substring(8, 10))
        .containsExactly(expected.split(" ", -1));
  }

  @Test
  void shouldAlignIntervalsToTheEpoch() {
    assertThat(times("@every 5m", "2026-01-01T10:03+01:00", 2))
        .containsExactly("2026-01-01T10:05+01:00", "2026-01-01T10:10+01:00");
    assertThat(times("@every 1h30m", "2026-01-01T01:00+01:00", 1))
        .containsExactly("2026-01-01T02:30+01:00");
  }

  @Test
  void shouldRunRightAfterATimeSkippedByDaylightSaving() {
    assertThat(times("30 2 * * *", "2026-03-28T12:00+01:00", 2))
        .containsExactly("2026-03-29T03:00+02:00", "2026-03-30T02:30+02:00");
    assertThat(times("*/30 * * * *", "2026-03-29T01:15+01:00", 3))
        .containsExactly(
            "2026-03-29T01:30+01:00", "2026-03-29T03:00+02:00", "2026-03-29T03:30+02:00");
  }

  @Test
  void shouldRunOnceAtATimeRepeatedByDaylightSaving() {
    assertThat(times("30 2 * * *", "2026-10-25T00:00+02:00", 2))
        .containsExactly("2026-10-25T02:30+02:00", "2026-10-26T02:30+01:00");
    // The same holds when the search starts in the second occurrence of the hour that daylight
    // saving time repeats
    assertThat(times("30 2 * * *", "2026-10-25T02:10+01:00", 1))
        .containsExactly("2026-10-26T02:30+01:00");
    assertThat(times("0 * * * *", "2026-10-25T01:00+02:00", 3))
        .containsExactly(
            "2026-10-25T02:00+02:00", "2026-10-25T02:00+01:00", "2026-10-25T03:00+01:00");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "61 * * * *     | minute \"61\" is not valid",
        "0 25 * * *     | hour \"25\" is not valid",
        "0 0 L * *      | day of month \"L\" is not valid",
        "0 0 1 Smarch * | month \"Smarch\" is not valid",
        "0 0 * * 1-9    | day of week \"1-9\" is not valid",
        "*/0 * * * *    | minute \"*/0\" is not valid",
        "0 7 * *        | cron expression \"0 7 * *\" has 4 fields",
        "daily          | cron expression \"daily\" has 1 field",
        "0 0 30 2 *     | day of month \"30\" never occurs in month \"2\"",
        "@every 5       | \"@every 5\" is not an interval between one minute and one year",
        "@every 5s      | \"@every 5s\" is not an interval between one minute and one year",
      })
  void shouldNameTheInvalidField(String cron, String message) {
    assertThatThrownBy(() -> CronSchedule.parse(cron, VIENNA))
        .isInstanceOf(WeirException.class)
        .hasMessage(message);
  }

  @Test
  void shouldRejectAnUnknownTimeZone() {
    assertThatThrownBy(() -> CronSchedule.of(new Schedule("0 7 * * *", "Europe/Wien")))
        .isInstanceOf(WeirException.class)
        .hasMessage("\"Europe/Wien\" is not a valid time zone");
  }
}
