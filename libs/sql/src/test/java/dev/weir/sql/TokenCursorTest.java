package dev.weir.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenCursorTest {
  @Test
  void shouldConsumeAllKeywordsOrNone() {
    TokenCursor tokens = new TokenCursor("if /* c */ not \"exists\"");

    assertThat(tokens.accept("IF", "NOT", "EXISTS")).isFalse();
    assertThat(tokens.accept("IF", "NOT")).isTrue();
    assertThat(tokens.name("a name")).isEqualTo("exists");
    assertThat(tokens.next().kind()).isEqualTo(Token.Kind.END);
    assertThat(tokens.previous().value()).isEqualTo("exists");
  }

  @Test
  void shouldReadNamesAndValues() {
    TokenCursor tokens = new TokenCursor("A.\"b.c\" (x, Y) 128MB 1 GB -5 S.\"T\".*");

    assertThat(tokens.levels("a name")).containsExactly("A", "b.c");
    assertThat(tokens.nameList("a name")).containsExactly("x", "Y");
    assertThat(tokens.optionValue()).isEqualTo("128MB");
    assertThat(tokens.optionValue()).isEqualTo("1");
    assertThat(tokens.foldedValue()).isEqualTo("gb");
    assertThat(tokens.foldedValue()).isEqualTo("-5");
    assertThat(tokens.foldedLevels()).containsExactly("s", "T");
    assertThat(tokens.peek().text()).isEqualTo(".");
  }

  @ParameterizedTest
  @CsvSource({
    "f(g(1, unmatched opening bracket, 3",
    "(1; 2), unmatched opening bracket, 0",
    "1) + (2, unmatched closing bracket, 1",
    "([1)], unmatched closing bracket, 3",
    "a $$b, unterminated string literal, 2",
    "a;; b, found a second statement after the semicolon, 4"
  })
  void shouldLocateAnError(String sql, String message, int offset) {
    TokenCursor tokens = new TokenCursor(sql);

    assertThatThrownBy(
            () -> {
              tokens.skipUntil(token -> false, token -> {});
              tokens.expectEnd();
            })
        .hasMessage(message)
        .isInstanceOfSatisfying(
            SqlSyntaxException.class, error -> assertThat(error.offset()).isEqualTo(offset));
  }

  @Test
  void shouldLimitOnlyTheParsedTokens() {
    TokenCursor tokens = new TokenCursor("(?, $1, (?)) a.b").limit(4);

    assertThat(tokens.parenthesized()).isEqualTo("?, $1, (?)");
    assertThat(tokens.placeholders()).isEqualTo(2);
    assertThatThrownBy(() -> tokens.levels("a name")).hasMessageContaining("at most 4 tokens");
  }
}
