package dev.weir.bench.measurement;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UncachedQueryTest {
  @Test
  void shouldNeverReturnTheSameTextTwice() {
    UncachedQuery statement = new UncachedQuery("SELECT 1");

    assertThat(statement.next()).endsWith(" SELECT 1").isNotEqualTo(statement.next());
  }

  @Test
  void shouldMergeWithAnExistingWithClause() {
    assertThat(new UncachedQuery("WITH a AS (SELECT 1) SELECT * FROM a").next())
        .matches(
            "WITH fresh_\\d+ AS \\(SELECT \\d+ AS number\\), a AS \\(SELECT 1\\) SELECT \\* FROM a");
  }
}
