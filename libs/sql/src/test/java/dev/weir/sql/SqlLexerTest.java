package dev.weir.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.sql.Token.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class SqlLexerTest {
  /** A test case from {@code lexer-vectors.json}, which the web UI's lexer tests also use. */
  record Vector(String name, String sql, List<Expected> tokens) {}

  /** An expected token. Only strings and quoted identifiers have a {@code value}. */
  record Expected(Kind kind, String text, @Nullable String value) {
    static Expected of(Token token) {
      boolean quoted = token.kind() == Kind.STRING || token.kind() == Kind.QUOTED_NAME;
      return new Expected(token.kind(), token.text(), quoted ? token.value() : null);
    }
  }

  @TestFactory
  Stream<DynamicTest> shouldMatchTheVectors() throws IOException {
    try (InputStream json = getClass().getResourceAsStream("/lexer-vectors.json")) {
      return Stream.of(new ObjectMapper().readValue(json, Vector[].class))
          .map(
              vector ->
                  dynamicTest(
                      vector.name(),
                      () ->
                          assertThat(SqlLexer.tokenizeWithComments(vector.sql()))
                              .map(Expected::of)
                              .isEqualTo(vector.tokens())));
    }
  }

  @Test
  void shouldSkipCommentsAndStopAtTheLimit() {
    assertThat(TokenSpan.of("a b /* c */ d e", 1, 2)).map(Token::text).containsExactly("b", "d");
  }

  @Test
  void shouldLocateAnUnterminatedToken() {
    Token last = TokenSpan.of("SELECT $tag$ x").getLast();

    assertThatThrownBy(last::validate)
        .isInstanceOfSatisfying(
            SqlSyntaxException.class,
            error -> {
              assertThat(error.offset()).isEqualTo(7);
              assertThat(error.length()).isEqualTo(5);
              assertThat(error.hint()).contains("$tag$");
            });
  }
}
