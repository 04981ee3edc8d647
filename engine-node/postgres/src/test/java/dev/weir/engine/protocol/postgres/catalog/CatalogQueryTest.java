package dev.weir.engine.protocol.postgres.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.SqlDialect;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogQueryTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT 1                                   | NONE
          SELECT format('{}', 'pg_class') FROM t     | NONE
          CREATE TABLE t AS SELECT * FROM pg_class   | NONE
          SELECT version FROM t                      | FUNCTION
          /* tool */ WITH c AS (FROM pg_class) SELECT 1 | RELATION
          """)
  void shouldParseOnlyQueriesThatMentionTheCatalog(String sql, CatalogQuery.Evidence expected) {
    assertThat(CatalogQuery.scan(sql, SqlDialect.DUCKDB)).isEqualTo(expected);
  }
}
