package dev.weir.sql;

import dev.weir.sql.Token.Kind;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Consecutive tokens with their bracket structure, such as an expression or a clause. The SQL need
 * not be valid. Immutable.
 *
 * <p>Brackets are matched once. Slicing and skipping a pair of brackets then take constant time, so
 * visiting the top level of every pair takes linear time in total.
 */
public final class TokenSpan extends AbstractList<Token> {
  private static final Token OUTSIDE = new Token(Kind.END, "", 0, 0);
  private static final List<String> QUERY_KEYWORDS =
      List.of(
          "SELECT",
          "FROM",
          "WITH",
          "VALUES",
          "TABLE",
          "PIVOT",
          "PIVOT_WIDER",
          "UNPIVOT",
          "PIVOT_LONGER",
          "DESCRIBE",
          "DESC",
          "SHOW",
          "SUMMARIZE");

  private final List<Token> tokens;

  /** For each matched opening bracket, the distance to its closing bracket; otherwise 0. */
  private final int[] distances;

  private final int first;
  private final int size;

  private TokenSpan(List<Token> tokens, int[] distances, int first, int size) {
    this.tokens = tokens;
    this.distances = distances;
    this.first = first;
    this.size = size;
  }

  /** Returns all tokens except comments. */
  public static TokenSpan of(String sql) {
    return of(sql, 0, Integer.MAX_VALUE);
  }

  /** Returns at most {@code limit} tokens from {@code offset}, and does not scan the rest. */
  public static TokenSpan of(String sql, int offset, int limit) {
    TokenCursor cursor = new TokenCursor(sql, offset, false);
    List<Token> tokens = new ArrayList<>();
    List<Integer> open = new ArrayList<>();
    int[] distances = new int[16];
    for (int i = 0; i < limit && cursor.hasNext(); i++) {
      tokens.add(cursor.next());
      distances = i < distances.length ? distances : Arrays.copyOf(distances, 2 * i);
      if (cursor.depth() > open.size()) {
        open.add(i);
      } else if (cursor.depth() < open.size()) {
        int opening = open.removeLast();
        distances[opening] = i - opening;
      }
    }
    return new TokenSpan(tokens, distances, 0, tokens.size());
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public Token get(int index) {
    return tokens.get(first + Objects.checkIndex(index, size));
  }

  /** Like {@link #get}, but returns an END token without a position if there is no such index. */
  public Token at(int index) {
    return index >= 0 && index < size ? get(index) : OUTSIDE;
  }

  /** Returns whether the tokens from {@code index} on are written like this, ignoring case. */
  public boolean is(int index, String... texts) {
    for (int i = 0; i < texts.length; i++) {
      if (!at(index + i).is(texts[i])) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether one of the keywords occurs, also inside brackets. */
  public boolean containsWord(Collection<String> words) {
    return stream().anyMatch(token -> token.isWordIn(words));
  }

  /** Returns whether a query begins at the index: at the start, or after a parenthesis. */
  public boolean startsQuery(int index) {
    return (index == 0 || at(index - 1).isSymbol('(')) && at(index).isWordIn(QUERY_KEYWORDS);
  }

  /** Returns the tokens from {@code from} to {@code to} (exclusive). */
  public TokenSpan slice(int from, int to) {
    return new TokenSpan(
        tokens, distances, first + Objects.checkFromToIndex(from, to, size), to - from);
  }

  public TokenSpan from(int index) {
    return slice(index, size);
  }

  /** Drops leading and trailing semicolons. */
  public TokenSpan withoutSemicolons() {
    int end = size;
    while (is(end - 1, ";")) {
      end--;
    }
    return slice(Math.min(end, find(i -> !is(i, ";"))), end);
  }

  /** Returns the index of the bracket that closes the one at {@code open}; -1 if there is none. */
  public int closing(int open) {
    int distance = at(open).isOpeningBracket() ? distances[first + open] : 0;
    return distance > 0 && open + distance < size ? open + distance : -1;
  }

  /** Returns the index after a token or a pair of brackets. An unclosed pair extends to the end. */
  public int after(int index) {
    int last = at(index).isOpeningBracket() ? closing(index) : index;
    return last < 0 ? size : last + 1;
  }

  /** Returns the content of the bracket at {@code open}; up to the end if it is not closed. */
  public TokenSpan inside(int open) {
    return slice(open + 1, closing(open) < 0 ? size : closing(open));
  }

  /** Returns whether every bracket has its counterpart. */
  public boolean isBalanced() {
    return stream().filter(token -> token.isOpeningBracket() || token.isClosingBracket()).count()
        == 2 * IntStream.range(0, size).filter(i -> closing(i) >= 0).count();
  }

  /** Returns the indexes of the tokens outside brackets, and of the outermost opening brackets. */
  public IntStream topLevel() {
    return IntStream.iterate(0, i -> i < size, this::after);
  }

  /** Returns the first top-level index that passes the test; the size if there is none. */
  public int find(IntPredicate test) {
    int index = 0;
    while (index < size && !test.test(index)) {
      index = after(index);
    }
    return index;
  }

  /** Splits at the top-level tokens whose index passes the test, and drops those tokens. */
  public List<TokenSpan> split(IntPredicate separator) {
    List<TokenSpan> parts = new ArrayList<>();
    int start = 0;
    for (int index = 0; index < size; index = after(index)) {
      if (separator.test(index)) {
        parts.add(slice(start, index));
        start = index + 1;
      }
    }
    parts.add(from(start));
    return parts;
  }

  /** Returns the elements of a comma-separated list; none if there are no tokens. */
  public List<TokenSpan> splitAtCommas() {
    return isEmpty() ? List.of() : split(index -> get(index).isSymbol(','));
  }

  /**
   * Matches a pattern of keywords, symbols and {@code _}, separated by spaces. Each {@code _}
   * stands for one or more tokens, up to the pattern's next token outside brackets.
   *
   * @return the tokens for each {@code _}
   */
  public Optional<List<TokenSpan>> match(String pattern) {
    List<String> parts = List.of(pattern.split(" "));
    List<TokenSpan> captures = new ArrayList<>();
    TokenSpan rest = this;
    for (int i = 0; i < parts.size(); i++) {
      int length = rest.is(0, parts.get(i)) ? 1 : 0;
      if (parts.get(i).equals("_")) {
        length = i + 1 == parts.size() ? rest.size : rest.lengthBefore(parts.get(i + 1));
        captures.add(rest.slice(0, length));
      }
      if (length == 0) {
        return Optional.empty();
      }
      rest = rest.from(length);
    }
    return rest.isEmpty() ? Optional.of(captures) : Optional.empty();
  }

  private int lengthBefore(String text) {
    return find(i -> is(i, text) || get(i).isClosingBracket());
  }

  /** Compares tokens as SQL does: names ignore case and quotes. */
  public boolean sameAs(TokenSpan other) {
    return size == other.size
        && IntStream.range(0, size)
            .allMatch(
                i ->
                    other.get(i).isName()
                        ? get(i).isNamed(other.get(i).value())
                        : get(i).text().equals(other.get(i).text()));
  }

  /** Returns the text as written, from the first token to the last. */
  public String text() {
    return isEmpty() ? "" : getFirst().source().substring(getFirst().start(), getLast().end());
  }

  /** Returns the tokens without whitespace or comments between them. */
  public String compact() {
    return String.join("", stream().map(Token::text).toList());
  }
}
