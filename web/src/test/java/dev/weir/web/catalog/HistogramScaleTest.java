package dev.weir.web.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistogramScaleTest {
  @ParameterizedTest
  @CsvSource({
    "INTEGER, 0, 5, 1",
    "INTEGER, -1116, 1688, 100",
    "REAL, 0, 0.5, 0.02",
    "REAL, -1e307, 1e307, 1e306",
    "DATE, 0, 172800000, 86400000",
    "TIMESTAMP, 0, 172800000, 7200000",
    "REAL, 7, 7,",
    "INTEGER, 9e18, 9.000000000000004e18,",
    "REAL, 0, 1.79e308,"
  })
  void shouldChooseARoundWidthOrNoHistogram(
      HistogramScale.Axis axis, double low, double high, Double width) {
    assertThat(HistogramScale.of(axis, low, high).map(scale -> scale.width().doubleValue()))
        .isEqualTo(Optional.ofNullable(width));
  }
}
