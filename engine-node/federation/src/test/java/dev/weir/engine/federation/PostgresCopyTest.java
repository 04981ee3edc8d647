package dev.weir.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how parameters are inlined as literals, because COPY does not accept parameters. */
class PostgresCopyTest {
  private static String copied(String sql, Object... values) {
    return PostgresCopy.statement(new ExternalQuery(sql, List.of(values)));
  }

  @Test
  void shouldQuoteValuesAndLeaveNamesAlone() {
    assertThat(copied("SELECT \"a?\" FROM t WHERE \"a?\" = ? AND \"b\"\"?\" > ?", "it's \\'", -5L))
        .isEqualTo(
            "COPY (SELECT \"a?\" FROM t WHERE \"a?\" = E'it''s \\\\''' AND \"b\"\"?\" > (-5))"
                + " TO STDOUT (FORMAT binary)");
  }

  @Test
  void shouldWriteTimesOfAllYears() {
    assertThat(copied("?", LocalDate.of(0, 3, 15))).startsWith("COPY (make_date(-1, 3, 15))");
    assertThat(copied("?", LocalDateTime.parse("2024-05-01T12:00:07.25")))
        .startsWith("COPY (make_timestamp(2024, 5, 1, 12, 0, 7.250000000))");
  }
}
