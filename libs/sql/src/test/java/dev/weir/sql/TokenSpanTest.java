package dev.weir.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenSpanTest {
  @Test
  void shouldMatchAPatternOutsideBrackets() {
    assertThat(TokenSpan.of("F([1, 2], g(3, 4))").match("f ( _ , _ )").orElseThrow())
        .map(TokenSpan::text)
        .containsExactly("[1, 2]", "g(3, 4)");
    assertThat(TokenSpan.of("f(1) + (2)").match("f ( _ )")).isEmpty();
    assertThat(TokenSpan.of("f()").match("f ( _ )")).isEmpty();
  }

  @Test
  void shouldNotLookBeyondASlice() {
    TokenSpan slice = TokenSpan.of("a (b) c").slice(1, 3);

    assertThat(slice.is(-1, "a")).isFalse();
    assertThat(slice.is(1, "b", ")")).isFalse();
    assertThat(slice.closing(0)).isEqualTo(-1);
    assertThat(slice.inside(0).text()).isEqualTo("b");
    assertThat(slice.isBalanced()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "1 + (FROM t), true",
    "TABLE t, true",
    "substring(a FROM 2), false",
    "a IS DISTINCT FROM b, false",
    "(\"select\"), false"
  })
  void shouldFindTheStartOfAQuery(String sql, boolean found) {
    TokenSpan tokens = TokenSpan.of(sql);

    assertThat(IntStream.range(0, tokens.size()).anyMatch(tokens::startsQuery)).isEqualTo(found);
  }

  @Test
  void shouldTrimSemicolonsAndComments() {
    assertThat(TokenSpan.of("; a /* b */ c;; -- d").withoutSemicolons().text())
        .isEqualTo("a /* b */ c");
    assertThat(TokenSpan.of(";;").withoutSemicolons().text()).isEmpty();
  }

  /** Recursion would overflow the stack, and rescanning each level would not finish. */
  @Test
  void shouldVisitEveryLevelOfDeepNesting() {
    int depth = 300_000;
    String sql = "(1,".repeat(depth) + "x" + ")".repeat(depth);

    TokenSpan tokens = TokenSpan.of(sql);
    for (int level = 0; level < depth; level++) {
      tokens = tokens.inside(0).splitAtCommas().getLast();
    }

    assertThat(tokens.text()).isEqualTo("x");
    assertThat(new TokenCursor(sql).parenthesized()).hasSize(sql.length() - 2);
  }
}
