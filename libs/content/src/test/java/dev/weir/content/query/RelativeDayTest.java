package dev.weir.content.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelativeDayTest {
  private static final QueryCalendar TODAY = QueryCalendar.iso(LocalDate.of(2025, 3, 31));

  // Mirrors the web UI's days.ts, which parses the same syntax.
  @ParameterizedTest
  @CsvSource({
    "today, 2025-03-31",
    "today-6d, 2025-03-25",
    "today-1m, 2025-02-28",
    "week, 2025-03-31",
    "week-1w, 2025-03-24",
    "month-1m, 2025-02-01",
    "month-1d, 2025-02-28",
    "year+1y, 2026-01-01"
  })
  void shouldResolveRelativeDates(String text, LocalDate day) {
    assertThat(RelativeDay.parse(text, TODAY)).contains(day);
  }

  @ParameterizedTest
  @CsvSource({"week, 2025-03-30", "quarter, 2025-02-01", "year, 2024-05-01", "year-1y, 2023-05-01"})
  void shouldFollowTheWeekStartAndTheFiscalYear(String text, LocalDate day) {
    QueryCalendar fiscal = new QueryCalendar(TODAY.now(), DayOfWeek.SUNDAY, Month.MAY);

    assertThat(RelativeDay.parse(text, fiscal)).contains(day);
  }

  @Test
  void shouldIgnoreTextThatIsNotARelativeDate() {
    assertThat(RelativeDay.parse("2025-03-31", TODAY)).isEmpty();
    assertThat(RelativeDay.parse("today-6", TODAY)).isEmpty();
  }
}
