package dev.weir.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DateTimeException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemporalTextTest {
  @ParameterizedTest
  @CsvSource({
    "2026-1-2,                         2026-01-02T00:00Z",
    "2026-01-02 -05,                   2026-01-02T00:00-05:00",
    "2026-01-02T03:04-0130,            2026-01-02T03:04-01:30",
    "2026-01-02 03:04:05.6 UTC,        2026-01-02T03:04:05.600Z",
    "2026-01-02 03:04:05.123456789000, 2026-01-02T03:04:05.123456789Z",
    "0044-03-15 (BC) 12:00:00+00,      -0043-03-15T12:00Z",
    "0044-03-15 BC +01,                -0043-03-15T00:00+01:00",
    "0044-03-15 12:00:00+00:53:28 BC,  -0043-03-15T12:00+00:53:28",
    "-0043-03-15,                      -0043-03-15T00:00Z",
    "12345-01-02,                      +12345-01-02T00:00Z"
  })
  void shouldParseTheFormsOfEverySource(String text, String expected) {
    assertThat(TemporalText.parse(text).withOffset()).hasToString(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "26-01-02",
        "2026-02-30",
        "2026-01-02-10",
        "2026-01-02T",
        "2026-01-02 24:00:00",
        "2026-01-02 10:60",
        "2026-01-02 10:00+19",
        "2026-01-02 10:00 UTC+2",
        "2026-01-02 10:00:00.1234567891",
        "0000-01-01 BC",
        "0044-03-15 (BC) BC"
      })
  void shouldRefuseOtherStrings(String text) {
    assertThatThrownBy(() -> TemporalText.parse(text)).isInstanceOf(DateTimeException.class);
  }
}
