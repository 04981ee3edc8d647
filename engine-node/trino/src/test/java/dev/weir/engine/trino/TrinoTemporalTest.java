package dev.weir.engine.trino;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.types.TimeScale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrinoTemporalTest {
  @ParameterizedTest
  @CsvSource({
    "1969-12-31 23:59:59.999999000000, 1969-12-31T23:59:59.999999",
    "-0001-01-01 00:00:00 -02:00, -0001-01-01T02:00",
    "2026-07-01 12:00:00.000 Europe/Berlin, 2026-07-01T10:00"
  })
  void shouldConvertTimestampsToUtc(String text, String utc) {
    assertThat(TimeScale.MICROS.timestamp(TrinoTemporal.timestamp(text, TimeScale.MICROS)))
        .hasToString(utc);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-01-01 00:00:00.0000001", "2026-10-25 02:30:00 Europe/Berlin"})
  void shouldRefuseAnInexactTimestamp(String text) {
    assertThatThrownBy(() -> TrinoTemporal.timestamp(text, TimeScale.MICROS))
        .isInstanceOf(ArithmeticException.class);
  }
}
