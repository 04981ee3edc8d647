package dev.weir.engine.protocol.postgres.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.sql.SqlSyntaxException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the translation's limits. {@link SystemCatalogIT} compares its results with PostgreSQL. */
class QueryTranslatorTest {
  private static final List<String> PIECES =
      List.of(
          """
          select from where as ( ) [ ] , . :: : * cast case end pg_catalog pg_class regclass text \
          any all like escape || ~~ operator collate distinct on over indkey 1 '{a}' '{' $1 " '"""
              .split(" "));

  @ParameterizedTest
  @ValueSource(strings = {"+(", "::oid", "[1]", "+CASE WHEN 1"})
  void shouldRefuseDeepNesting(String level) {
    String sql = "SELECT 1" + level.repeat(10_000);

    assertThatThrownBy(() -> QueryTranslator.translate(sql))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("nested more than 100 levels");
  }

  @Test
  void shouldTranslateOrRefuseAnySequenceOfTokens() {
    Random random = new Random(43);
    int translated = 0;
    for (int i = 0; i < 20_000; i++) {
      String sql =
          random
              .ints(random.nextInt(10), 0, PIECES.size())
              .mapToObj(PIECES::get)
              .collect(Collectors.joining(" ", "select ", ""));
      try {
        assertThat(QueryTranslator.translate(sql)).as(sql).startsWith("select");
        translated++;
      } catch (WeirException | SqlSyntaxException refused) {
        assertThat(refused.getMessage()).as(sql).isNotBlank();
      }
    }
    assertThat(translated).isGreaterThan(1_000);
  }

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
