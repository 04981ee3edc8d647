package dev.weir.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.sql.Token.Kind;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the lexer with DuckDB on random text made of the characters that delimit tokens. */
class SqlLexerDifferentialTest {
  private static final int SAMPLES = 600;
  private static final List<String> FRAGMENTS =
      List.of(
          "'", "''", "\"", "\"\"", "`", "``", "\\", "\\\\", "\\'", "$", "$$", "$a$", "/*", "*/",
          "/", "*", "--", "\n", "\r", ";", " ", "a", "n", "é", "\\x41", "\\xe9", "\\101", "1");

  private static Connection duckDb;

  @BeforeAll
  static void connect() throws SQLException {
    duckDb = DriverManager.getConnection("jdbc:duckdb:");
  }

  @AfterAll
  static void disconnect() throws SQLException {
    duckDb.close();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '|',
      value = {"','", "E','", "$$,$$", "$a$,$a$", "\",\"", "`,`"})
  void shouldReadQuotedTokensAsDuckDbDoes(String open, String close) {
    Random random = new Random(1);
    int compared = 0;
    for (int i = 0; i < SAMPLES; i++) {
      String text = open + "z" + randomText(random) + close;
      Token token = new SqlLexer(text).next();
      boolean isName = open.equals("\"") || open.equals("`");
      // Send DuckDB only the text of the token. If the lexer ended the token in the right place,
      // DuckDB accepts it as complete.
      Optional<String> expected =
          isName
              ? query("SELECT 1 AS " + token.text(), true)
              : query("SELECT " + token.text(), false);

      assertThat(value(token)).as(text).isEqualTo(expected);
      compared += expected.isPresent() ? 1 : 0;
    }
    assertThat(compared).isGreaterThan(SAMPLES / 2);
  }

  @ParameterizedTest
  @CsvSource({"/*,*/", "--,''"})
  void shouldEndCommentsWhereDuckDbDoes(String open, String close) {
    Random random = new Random(2);
    for (int i = 0; i < SAMPLES; i++) {
      String text = open + randomText(random) + close + "\n";
      Token comment = SqlLexer.tokenizeWithComments(text).getFirst();
      // For a line comment, include the following character, because that line break is what ends
      // the comment.
      String terminator = open.equals("--") ? text.substring(comment.end(), comment.end() + 1) : "";

      assertThat(query("SELECT 1 " + comment.text() + terminator + " + 2", false))
          .as(text)
          .isEqualTo(comment.kind() == Kind.COMMENT ? Optional.of("3") : Optional.empty());
    }
  }

  @Test
  void shouldSkipTheWhitespaceThatDuckDbSkips() {
    IntStream.concat(
            IntStream.concat(IntStream.range(1, 0x21), IntStream.range(0x1ffe, 0x2070)),
            IntStream.of(0x85, 0xa0, 0xad, 0x1680, 0x180e, 0x3000, 0xfeff))
        .forEach(
            codePoint -> {
              String sql = "SELECT" + Character.toString(codePoint) + "42 AS n";
              assertThat(TokenSpan.of(sql).get(1).text().equals("42"))
                  .as("U+%04X", codePoint)
                  .isEqualTo(query(sql, false).isPresent());
            });
  }

  @ParameterizedTest
  @CsvSource({"1a", "1else_", "1_a", "1__0", "1_0x", "0x1F", "1.x", "1._5", "1e2x", ".5e-1_x"})
  void shouldEndNumbersWhereDuckDbDoes(String text) {
    // DuckDB reads the text after the number as a column alias, which must equal the lexer's last
    // token.
    assertThat(query("SELECT " + text, true)).contains(TokenSpan.of(text).getLast().text());
  }

  private static String randomText(Random random) {
    StringBuilder text = new StringBuilder();
    random.ints(random.nextInt(7), 0, FRAGMENTS.size()).forEach(i -> text.append(FRAGMENTS.get(i)));
    return text.toString();
  }

  private static Optional<String> value(Token token) {
    try {
      return Optional.of(token.validate().value());
    } catch (SqlSyntaxException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the name or the value of the first result column; empty if DuckDB rejects the
   * statement.
   */
  private static Optional<String> query(String sql, boolean columnName) {
    try (Statement statement = duckDb.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return Optional.of(columnName ? rows.getMetaData().getColumnName(1) : rows.getString(1));
    } catch (SQLException e) {
      return Optional.empty();
    }
  }
}
