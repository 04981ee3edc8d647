package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A cursor over the tokens of one statement. Not thread-safe. */
final class Tokens {
  private static final String OPERATOR_CHARACTERS = "+-*/<>=~!@#%^&|";

  private final List<Token> tokens;
  private final Token end;
  private int position;

  Tokens(String sql) {
    this.tokens = SqlLexer.tokenize(sql);
    this.end = new Token(Token.Kind.END, sql, sql.length(), sql.length());
  }

  Token peek(int ahead) {
    return position + ahead < tokens.size() ? tokens.get(position + ahead) : end;
  }

  Token peek() {
    return peek(0);
  }

  Token next() {
    Token token = peek().validate();
    position++;
    return token;
  }

  boolean accept(char symbol) {
    boolean found = peek().isSymbol(symbol);
    position += found ? 1 : 0;
    return found;
  }

  boolean accept(String word) {
    boolean found = peek().isWord(word);
    position += found ? 1 : 0;
    return found;
  }

  void expect(char symbol) {
    if (!accept(symbol)) {
      throw peek().unexpected(String.valueOf(symbol));
    }
  }

  void expect(String word) {
    if (!accept(word)) {
      throw peek().unexpected(word.toUpperCase(Locale.ROOT));
    }
  }

  boolean acceptCast() {
    boolean found = peek().isSymbol(':') && peek(1).isSymbol(':');
    position += found ? 2 : 0;
    return found;
  }

  /** Reads an identifier, which is folded to lower case unless it is quoted. */
  String identifier() {
    if (!peek().isName()) {
      throw peek().unexpected("a name");
    }
    return fold(next());
  }

  /** Reads the identifiers of a dotted name. */
  List<String> path() {
    List<String> path = new ArrayList<>(List.of(identifier()));
    while (peek().isSymbol('.') && peek(1).isName()) {
      position++;
      path.add(identifier());
    }
    return path;
  }

  /** Reads a punctuation character, or an operator, which the lexer splits into characters. */
  String symbol() {
    Token first = next();
    Token last = first;
    while (isOperator(last) && isOperator(peek()) && peek().start() == last.end()) {
      last = next();
    }
    return first.source().substring(first.start(), last.end());
  }

  static String fold(Token name) {
    return name.kind() == Token.Kind.WORD ? name.text().toLowerCase(Locale.ROOT) : name.value();
  }

  private static boolean isOperator(Token token) {
    return token.kind() == Token.Kind.SYMBOL && OPERATOR_CHARACTERS.contains(token.text());
  }
}
