package dev.weir.web.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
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

  @ParameterizedTest
  @CsvSource({
    "FLOAT, 0, -3",
    "FLOAT, -5000, 8",
    "DOUBLE, 1234567000, -3",
    "'DECIMAL(38, 18)', -5000, -3",
    "DOUBLE, 0, -20"
  })
  void shouldAssignEachBoundToItsOwnBin(String type, long first, int exponent) throws SQLException {
    HistogramScale scale = new HistogramScale(BigDecimal.TWO.scaleByPowerOfTen(exponent + 1));
    String sql =
        "SELECT count_if(%s = floor(i / 20)) FROM (SELECT i, (i || 'e%s')::%s AS v FROM range(%s, %s) t(i))"
            .formatted(
                scale.index(HistogramScale.Axis.REAL, "v"), exponent, type, first, first + 10_000);

    try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:");
        ResultSet correct = duckDb.createStatement().executeQuery(sql)) {
      correct.next();
      assertThat(correct.getLong(1)).isEqualTo(10_000);
    }
  }
}
