package dev.weir.sql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UncorrelatedRowsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      (SELECT max(a) FROM t) | (SELECT max(a) FROM t)
      (SELECT 1 FROM t WHERE a = @.a AND b) | (FROM t WHERE true AND (b))
      (FROM t WHERE @.a BETWEEN a AND b AND c) | (FROM t WHERE true AND (c))
      (FROM t WHERE c OR a = @.a AND b) | (FROM t WHERE true)
      (FROM t WHERE CASE WHEN @.a AND b AND c THEN @.b END) | (FROM t WHERE true)
      (SELECT a FROM t WHERE b > NOW() AND age > 1) | (FROM t WHERE true AND (age > 1))
      (FROM t JOIN u ON a > current_date WHERE b) |
      (SELECT now()) |
      (FROM t WHERE @.a IN (FROM u)) |
      (SELECT (FROM u) FROM t WHERE @.a) |
      (FROM t WHERE @.a UNION FROM u) |
      (FROM t JOIN u ON @.a WHERE b) |
      (FROM t LEFT JOIN u USING (a) WHERE u.a = @.a) |
      """)
  void shouldSelectEveryRowThatTheSubqueryCanDependOn(String subquery, String expected) {
    TokenSpan tokens = TokenSpan.of(subquery.replace("@", PolicySubqueries.ROW));

    assertThat(UncorrelatedRows.of(tokens).orElse(null)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "b > now() AND a IN (SELECT a FROM t WHERE b > now()), true",
    "EXISTS (FROM t WHERE b > now()), true",
    "a NOT IN (FROM t), false",
    "NOT EXISTS (FROM t), false",
    "a IN (FROM t) IS FALSE, false",
    "a IN (SELECT now()), false",
    "a IN (SELECT max(a) FROM t WHERE b > now()), false"
  })
  void shouldRecognizeFiltersThatAdditionalRowsCannotNarrow(String filter, boolean expected) {
    assertThat(UncorrelatedRows.isMonotonic(filter)).isEqualTo(expected);
  }
}
