package dev.weir.engine.analyzer.command;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.script.StatementSource;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlType;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the tokens of one statement, which also creates positioned syntax errors. Not
 * thread-safe.
 */
final class TokenReader {
  private static final int BUFFERED_TOKENS_MAX = 256;

  private final StatementSource statement;
  private final SqlLexer lexer;
  private final List<Token> buffer = new ArrayList<>();
  private int at;
  private int plainParameters;

  TokenReader(String sql) {
    this.statement = new StatementSource(sql);
    this.lexer = new SqlLexer(sql);
  }

  StatementSource statement() {
    return statement;
  }

  Token peek() {
    return peek(0);
  }

  Token peek(int ahead) {
    while (buffer.size() <= at + ahead) {
      buffer.add(statement.validate(lexer.next()));
    }
    return buffer.get(at + ahead);
  }

  Token next() {
    Token token = peek();
    if (token.kind() != Kind.END) {
      at++;
    }
    if (at > BUFFERED_TOKENS_MAX) {
      // Discard consumed tokens to bound memory: a long VALUES list has millions. Only the previous
      // token is ever read again.
      buffer.subList(0, at - 1).clear();
      at = 1;
    }
    return token;
  }

  /** Consumes the keywords if they all come next, in order. */
  boolean accept(String... words) {
    for (int i = 0; i < words.length; i++) {
      if (!peek(i).isWord(words[i])) {
        return false;
      }
    }
    at += words.length;
    return true;
  }

  boolean accept(char symbol) {
    if (!peek().isSymbol(symbol)) {
      return false;
    }
    at++;
    return true;
  }

  /** Consumes one of the keywords and returns it in upper case. */
  String expectOneOf(String... words) {
    for (String word : words) {
      if (accept(word)) {
        return word;
      }
    }
    throw unexpected(String.join(" or ", words));
  }

  void expect(String word) {
    if (!accept(word)) {
      throw unexpected(word);
    }
  }

  void expect(char symbol) {
    if (!accept(symbol)) {
      throw unexpected("'" + symbol + "'");
    }
  }

  String name(String description) {
    if (!peek().isName()) {
      throw unexpected(description);
    }
    Token token = next();
    if (token.value().isEmpty()) {
      throw statement.syntaxError(token.start(), token.length(), description + " is empty", null);
    }
    return token.value();
  }

  /**
   * Parses {@code name}, {@code namespace.name} or a deeper name. An unqualified name has an empty
   * namespace.
   */
  TableIdentifier tableName(String description) {
    List<String> levels = levels(description);
    return TableIdentifier.of(
        Namespace.of(levels.subList(0, levels.size() - 1).toArray(String[]::new)),
        levels.getLast());
  }

  Namespace namespace() {
    return Namespace.of(levels("the name of a namespace").toArray(String[]::new));
  }

  /** Parses a dotted name into its levels, outermost first. */
  List<String> levels(String description) {
    List<String> levels = new ArrayList<>();
    levels.add(name(description));
    while (accept('.')) {
      levels.add(name(description));
    }
    return levels;
  }

  /** Parses {@code (a, b, c)}. */
  List<String> nameList(String description) {
    expect('(');
    List<String> names = new ArrayList<>();
    do {
      names.add(name(description));
    } while (accept(','));
    expect(')');
    return names;
  }

  String string(String description) {
    if (peek().kind() != Kind.STRING) {
      throw unexpected(description + " in single quotes");
    }
    return next().value();
  }

  /** Consumes a column type. */
  SqlType type() {
    try {
      SqlType.Declaration declaration = SqlType.parseAt(statement.sql(), peek().start());
      while (peek().start() < declaration.end()) {
        next();
      }
      return declaration.type();
    } catch (SqlSyntaxException e) {
      throw statement.syntaxError(e);
    }
  }

  /** Consumes an option's value. A number includes a directly attached unit: {@code 128MB}. */
  String optionValue() {
    Token last = next();
    StringBuilder value = new StringBuilder(last.value());
    if (last.kind() == Kind.NUMBER) {
      while (peek().start() == last.end()
          && (peek().kind() == Kind.WORD || peek().kind() == Kind.NUMBER)) {
        last = next();
        value.append(last.text());
      }
    }
    return value.toString();
  }

  boolean atEnd() {
    return peek().kind() == Kind.END || peek().isSymbol(';');
  }

  /** Expects the end of the input. Allows trailing semicolons but not a second statement. */
  void expectEnd() {
    while (accept(';')) {
      // Repeated semicolons are harmless.
    }
    Token token = peek();
    if (token.kind() == Kind.END) {
      return;
    }
    if (at > 0 && buffer.get(at - 1).isSymbol(';')) {
      throw statement.syntaxError(
          token.start(),
          token.length(),
          "found a second statement after the semicolon",
          "Send one statement at a time.");
    }
    throw unexpected("the end of the statement");
  }

  /** Consumes the rest of the statement and returns it as unparsed SQL text. */
  SqlSlice sliceToEnd(String description) {
    SqlSlice slice = sliceUntil(description, token -> false);
    expectEnd();
    return slice;
  }

  /**
   * Consumes and returns unparsed SQL text up to the first token outside brackets that matches
   * {@code stop}, or up to the end of the statement.
   *
   * @param description describes the expected text, for the error that is raised if there is none
   */
  SqlSlice sliceUntil(String description, Predicate<Token> stop) {
    Deque<Token> open = new ArrayDeque<>();
    Token first = peek();
    Token last = null;
    List<SqlSlice.Parameter> parameters = new ArrayList<>();
    while (!atEnd()) {
      Token token = peek();
      if (open.isEmpty() && stop.test(token) && !isDistinctFrom(token, last)) {
        break;
      }
      if (token.isSymbol('(') || token.isSymbol('[') || token.isSymbol('{')) {
        open.push(token);
      } else if (token.isSymbol(')') || token.isSymbol(']') || token.isSymbol('}')) {
        if (open.isEmpty()) {
          throw error(token, "unmatched closing bracket", null);
        }
        open.pop();
      } else if (token.kind() == Kind.PARAMETER) {
        parameters.add(parameter(token, first.start()));
      }
      last = next();
    }
    if (!open.isEmpty()) {
      throw error(open.pop(), "unmatched opening bracket", null);
    }
    if (last == null) {
      throw unexpected(description);
    }
    String text = statement.sql().substring(first.start(), last.end());
    return new SqlSlice(statement, first.start(), text, List.copyOf(parameters));
  }

  // FROM in "a IS DISTINCT FROM b" does not start a clause.
  private static boolean isDistinctFrom(Token token, @Nullable Token before) {
    return token.isWord("FROM") && before != null && before.isWord("DISTINCT");
  }

  private SqlSlice.Parameter parameter(Token token, int sliceStart) {
    String digits = token.value().substring(1);
    int index = plainParameters;
    if (digits.isEmpty()) {
      plainParameters++;
    } else if (digits.chars().allMatch(Character::isDigit) && digits.length() < 6) {
      index = Integer.parseInt(digits) - 1;
    } else {
      throw statement.syntaxError(
          token.start(),
          token.length(),
          "a parameter placeholder must be ? or $1, not " + token.value(),
          "Number the parameters: $1, $2.");
    }
    return new SqlSlice.Parameter(token.start() - sliceStart, token.length(), index);
  }

  WeirException unexpected(String expected) {
    return statement.syntaxError(peek().unexpected(expected));
  }

  WeirException error(Token token, String message, @Nullable String hint) {
    return statement.syntaxError(token.start(), token.length(), message, hint);
  }

  static String upper(String word) {
    return word.toUpperCase(Locale.ROOT);
  }
}
