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
}
