package dev.weir.engine.execution.duckdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.sql.FilterLiterals;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the numeric conditions of filters, as DuckDB evaluates them, with BigDecimal. */
class FilterLiteralsTest {
  private static final String NINES = "99999999999999999999999999999999999999";
  private static final String BOUNDS = "0 1 -2.5 0.1 1e-30 -1e-60 1e25 -1e37 1.5e38 1e300 ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "TINYINT | -128 -3 -2 0 1",
        "UBIGINT | 0 18446744073709551615",
        "HUGEINT | -3 170141183460469231731687303715884105727",
        "DECIMAL(4, 2) | -2.5 0 99.99",
        "DECIMAL(38, 0) | 0 -" + NINES,
        "DECIMAL(38, 18) | 0.1 99999999999999999999.999999999999999999",
        "DECIMAL(38, 38) | 0 -0." + NINES + " 0." + NINES,
        "FLOAT | 0 0.1 1e25",
        "DOUBLE | 0 0.30000000000000004 1.2345678901234566e-7"
      })
  void shouldCompareNumbersOfAnyWidth(String type, String values) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE t AS SELECT v, v::%s AS x FROM unnest(split('%s', ' ')) u(v)"
              .formatted(type, values));
      for (String bound : (BOUNDS + values).split(" ", -1)) {
        check(statement, new BigDecimal(bound));
      }
    }
  }

  private static void check(Statement statement, BigDecimal bound) throws SQLException {
    String sql =
        "SELECT v, [%s, %s]::VARCHAR FROM t"
            .formatted(
                Stream.of("<", "<=", ">", ">=")
                    .map(operator -> FilterLiterals.numberComparison("x", operator, bound))
                    .collect(Collectors.joining(", ")),
                FilterLiterals.numberMembership(
                    List.of(bound, new BigDecimal("7e19"), new BigDecimal("7e-18")), "x"));
    try (ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        int order = new BigDecimal(rows.getString(1)).compareTo(bound);
        assertThat(rows.getString(2))
            .as("%s against %s", rows.getString(1), bound)
            .isEqualTo(
                List.of(order < 0, order <= 0, order > 0, order >= 0, order == 0).toString());
      }
    }
  }
}
