package dev.weir.content.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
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

  @Test
  void shouldIgnoreTextThatIsNotARelativeDate() {
    assertThat(RelativeDay.parse("2025-03-31", TODAY)).isEmpty();
    assertThat(RelativeDay.parse("today-6", TODAY)).isEmpty();
  }
}
