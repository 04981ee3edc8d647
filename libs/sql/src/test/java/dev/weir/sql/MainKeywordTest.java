package dev.weir.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MainKeywordTest {
  @Test
  void shouldLookPastTheWithClause() {
    Map.of(
            "; ((select 1))", "select",
            "WITH a(x) AS (SELECT (1)), delete AS NOT MATERIALIZED (FROM a) FROM delete", "FROM",
            "with a as (select ')') /* select */ delete from t", "delete",
            "WITH RECURSIVE r(a) USING KEY (a) AS (SELECT 1) MERGE INTO t", "MERGE",
            "WITH a AS (SELECT 1) (WITH b AS (SELECT 2) VALUES (3))", "VALUES",
            "WITH a AS (SELECT 1) SELECT 1 IS DISTINCT FROM (FROM a) into t FROM a", "into",
            "SELECT 1 AS into, t.into, (UNPIVOT t ON a INTO NAME n VALUE v) FROM t", "SELECT",
            "WITH a AS (SELECT 1", "")
        .forEach((sql, keyword) -> assertThat(MainKeyword.of(sql).text()).isEqualTo(keyword));
  }
}
