package dev.weir.contracts.testing;

import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;

/** Schedules that cannot become due during a test, because they are half a period away. */
public final class TestingSchedule {
  private static final LocalDate DAY =
      LocalDate.now(ZoneOffset.UTC).plusMonths(6).withDayOfMonth(1);

  /** A yearly schedule. */
  public static final String CRON = "0 7 1 " + DAY.getMonthValue() + " *";

  /** The next run of {@link #CRON} in UTC, as a status shows it. */
  public static final String NEXT_RUN = DAY + "T07:00:00Z";

  public static final String DAILY_CRON =
      "0 " + LocalTime.now(ZoneOffset.UTC).plusHours(12).getHour() + " * * *";

  private TestingSchedule() {}

  /** Replaces the placeholder {@code DISTANT_CRON} in a resource with {@link #CRON}. */
  public static String fill(String resource) {
    return resource.replace("DISTANT_CRON", CRON);
  }
}
