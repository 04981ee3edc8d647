package dev.weir.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks brackets and edits on random text. Each seed is a test of its own. */
class TokenPropertiesTest {
  private static final int SAMPLES = 500;
  private static final List<String> PAIRS = List.of("()", "[]", "{}");
  private static final List<String> ATOMS =
      List.of("a", "1.5", "?", "'),'", "\"(;\"", "$$]$$", "E'\\'('", "a /* ), */ b", "a -- {\n b");

  static LongStream seeds() {
    return LongStream.range(0, 4);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldSplitAListIntoTheElementsThatItWasBuiltFrom(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < SAMPLES; i++) {
      List<String> elements = elements(random, 4);
      String sql = String.join(" , ", elements);

      assertThat(TokenSpan.of(sql).splitAtCommas()).map(TokenSpan::text).isEqualTo(elements);
      assertThat(splitWithCursor(sql)).isEqualTo(elements);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldAcceptExactlyTheBracketsThatCancelOut(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < SAMPLES; i++) {
      StringBuilder brackets = new StringBuilder();
      for (int pairs = random.nextInt(6); pairs > 0; pairs--) {
        String inserted =
            pick(random, random.nextInt(4) > 0 ? PAIRS : List.of("(", ")", "][", "{)"));
        brackets.insert(random.nextInt(brackets.length() + 1), inserted);
      }
      String sql = brackets.toString();
      String rest = sql;
      while (PAIRS.stream().anyMatch(rest::contains)) {
        rest = rest.replace("()", "").replace("[]", "").replace("{}", "");
      }

      assertThat(TokenSpan.of(sql).isBalanced()).as(sql).isEqualTo(rest.isEmpty());
      if (!rest.isEmpty()) {
        assertThatThrownBy(() -> splitWithCursor(sql)).isInstanceOf(SqlSyntaxException.class);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldMapEveryEditedTokenToItsOriginal(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < SAMPLES; i++) {
      String sql = String.join(",", elements(random, 3));
      String name = "x".repeat(1 + random.nextInt(6));
      TokenSpan tokens = TokenSpan.of(sql);
      List<EditedText.Edit> edits = new ArrayList<>();
      tokens.stream().filter(Token::isName).forEach(t -> edits.add(new EditedText.Edit(t, name)));
      Collections.shuffle(edits, random);

      EditedText edited = EditedText.of(sql, edits);

      assertThat(EditedText.replaceTokens(sql, t -> t.isName() ? name : null))
          .isEqualTo(edited.text());
      assertThat(TokenSpan.of(edited.text()))
          .map(token -> edited.toOriginal(token.start()))
          .isEqualTo(tokens.stream().map(Token::start).toList());
    }
  }

  private static List<String> splitWithCursor(String sql) {
    TokenCursor cursor = new TokenCursor(sql);
    List<String> elements = new ArrayList<>();
    while (cursor.hasNext()) {
      int start = cursor.peek().start();
      cursor.skipUntil(token -> token.isSymbol(','), token -> {});
      elements.add(cursor.textFrom(start));
      cursor.accept(',');
    }
    return elements;
  }

  private static List<String> elements(Random random, int depth) {
    List<String> elements = new ArrayList<>();
    for (int count = random.nextInt(4); count > 0; count--) {
      String pair = pick(random, PAIRS);
      String nested =
          depth == 0 || random.nextBoolean()
              ? ""
              : pair.charAt(0) + String.join(",", elements(random, depth - 1)) + pair.charAt(1);
      elements.add(pick(random, ATOMS) + nested);
    }
    return elements;
  }

  private static String pick(Random random, List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
