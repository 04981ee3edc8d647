package dev.weir.content.sqlchart;

import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** A sequence of SQL tokens without comments, such as an expression or a clause. Immutable. */
record Tokens(List<Token> list) {
  static final Tokens EMPTY = new Tokens(List.of());

  static Tokens of(String sql) {
    Tokens all = new Tokens(SqlLexer.tokenize(sql));
    return all.is(all.size() - 1, ";") ? all.slice(0, all.size() - 1) : all;
  }

  int size() {
    return list.size();
  }

  boolean isEmpty() {
    return list.isEmpty();
  }

  Token get(int index) {
    return list.get(index);
  }

  Tokens slice(int from, int to) {
    return new Tokens(list.subList(from, to));
  }

  Tokens from(int index) {
    return slice(index, size());
  }

  /** Returns whether the token at {@code index} exists and is this keyword or symbol. */
  boolean is(int index, String text) {
    return index >= 0 && index < size() && get(index).text().equalsIgnoreCase(text);
  }

  boolean isName(int index) {
    return index >= 0 && index < size() && get(index).isName();
  }

  /** Returns whether one of the upper-case keywords occurs, also inside brackets. */
  boolean contains(Set<String> words) {
    return list.stream().anyMatch(token -> words.contains(token.text().toUpperCase(Locale.ROOT)));
  }

  /** Returns the indexes of the tokens outside brackets, including the outermost brackets. */
  List<Integer> topLevel() {
    List<Integer> indexes = new ArrayList<>();
    int depth = 0;
    for (int i = 0; i < size(); i++) {
      Token token = get(i);
      if (token.isSymbol(')') || token.isSymbol(']') || token.isSymbol('}')) {
        depth--;
      }
      if (depth == 0) {
        indexes.add(i);
      }
      if (token.isSymbol('(') || token.isSymbol('[') || token.isSymbol('{')) {
        depth++;
      }
    }
    return indexes;
  }

  /** Returns the index of the bracket that closes the one at {@code open}; -1 if there is none. */
  int closing(int open) {
    List<Integer> outer = is(open, "(") ? from(open).topLevel() : List.of();
    return outer.size() < 2 ? -1 : open + outer.get(1);
  }

  /** Splits at the tokens outside brackets whose index passes the test, and drops those tokens. */
  List<Tokens> split(IntPredicate separator) {
    List<Tokens> parts = new ArrayList<>();
    int start = 0;
    for (int index : topLevel()) {
      if (separator.test(index)) {
        parts.add(slice(start, index));
        start = index + 1;
      }
    }
    parts.add(from(start));
    return parts;
  }

  List<Tokens> splitAtCommas() {
    return isEmpty() ? List.of() : split(index -> is(index, ","));
  }

  /**
   * Matches a pattern of keywords, symbols and {@code _}, separated by spaces. Each {@code _}
   * stands for one or more tokens, up to the pattern's next token outside brackets.
   *
   * @return the tokens for each {@code _}
   */
  Optional<List<Tokens>> match(String pattern) {
    List<String> parts = List.of(pattern.split(" "));
    List<Tokens> captures = new ArrayList<>();
    int at = 0;
    for (int i = 0; i < parts.size(); i++) {
      int length = 1;
      if (parts.get(i).equals("_")) {
        length = i + 1 == parts.size() ? size() - at : from(at).lengthBefore(parts.get(i + 1));
        if (length <= 0) {
          return Optional.empty();
        }
        captures.add(slice(at, at + length));
      } else if (!is(at, parts.get(i))) {
        return Optional.empty();
      }
      at += length;
    }
    return at == size() ? Optional.of(captures) : Optional.empty();
  }

  private int lengthBefore(String text) {
    int depth = 0;
    for (int i = 0; i < size() && depth >= 0; i++) {
      if (depth == 0 && is(i, text)) {
        return i;
      }
      depth += is(i, "(") ? 1 : is(i, ")") ? -1 : 0;
    }
    return -1;
  }

  /** Compares tokens as SQL does: names ignore case and quotes. */
  boolean sameAs(Tokens other) {
    return size() == other.size()
        && IntStream.range(0, size())
            .allMatch(
                i ->
                    isName(i) && other.isName(i)
                        ? get(i).value().equalsIgnoreCase(other.get(i).value())
                        : get(i).text().equals(other.get(i).text()));
  }

  /** Returns the tokens without whitespace between them. */
  String compact() {
    return String.join("", list.stream().map(Token::text).toList());
  }
}
