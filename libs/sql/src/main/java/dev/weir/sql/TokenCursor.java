package dev.weir.sql;

import dev.weir.sql.Token.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the tokens of SQL text, for recursive descent parsers. It skips comments, matches
 * brackets and reports errors as {@link SqlSyntaxException}. Not thread-safe.
 *
 * <p>Tokens are read on demand and not retained, because a VALUES list can have millions. For
 * random access, use {@link TokenSpan}. A {@code description} names the expected text in an error.
 */
public final class TokenCursor {
  private final SqlLexer lexer;
  private final boolean validates;
  private final List<Token> lookahead = new ArrayList<>();
  private Token previous;

  /** The offsets of the open brackets, outermost first. */
  private int[] brackets = new int[8];

  private int depth;
  private int placeholders;
  private int parsed;
  private int parsedMax = Integer.MAX_VALUE;
  private Consumer<StatementPart> parts = part -> {};

  /** A cursor that fails when it reaches a malformed token. */
  public TokenCursor(String sql) {
    this(sql, 0, true);
  }

  TokenCursor(String sql, int offset, boolean validates) {
    this.lexer = new SqlLexer(sql, offset);
    this.validates = validates;
    this.previous = new Token(Kind.END, sql, offset, offset);
  }

  /**
   * Limits the number of consumed tokens, and with it the lists that a parser builds. Text that is
   * {@linkplain #skipUntil skipped} does not count. Returns this cursor.
   */
  public TokenCursor limit(int tokensMax) {
    parsedMax = tokensMax;
    return this;
  }

  /**
   * Sets the receiver of the reported parts, which a fork does not inherit. Returns this cursor.
   */
  public TokenCursor reportTo(Consumer<StatementPart> receiver) {
    parts = receiver;
    return this;
  }

  /** Reports the text from an offset to the end of the last consumed token. */
  public void report(StatementPart.Kind kind, int start) {
    parts.accept(new StatementPart(kind, start, previous.end()));
  }

  /** Returns an independent cursor that starts at {@code peek(ahead)}, to parse speculatively. */
  public TokenCursor fork(int ahead) {
    return new TokenCursor(sql(), peek(ahead).start(), validates);
  }

  /** Returns the complete text. */
  public String sql() {
    return previous.source();
  }

  /** Returns the last consumed token; an END token if there is none. */
  public Token previous() {
    return previous;
  }

  /** Returns the number of open brackets. Only a bracket of the same kind closes the innermost. */
  public int depth() {
    return depth;
  }

  /** Returns the number of consumed parameters that have neither a number nor a name. */
  public int placeholders() {
    return placeholders;
  }

  public Token peek() {
    return peek(0);
  }

  /** Returns a token without consuming it; an END token beyond the end of the text. */
  public Token peek(int ahead) {
    while (lookahead.size() <= ahead) {
      lookahead.add(validates ? lexer.next().validate() : lexer.next());
    }
    return lookahead.get(ahead);
  }

  public boolean hasNext() {
    return peek().kind() != Kind.END;
  }

  /** Returns whether the statement ends here, with a semicolon or with the text. */
  public boolean atEnd() {
    return !hasNext() || peek().isSymbol(';');
  }

  /** Consumes a token. At the end of the text, every call returns an END token. */
  public Token next() {
    if (++parsed > parsedMax) {
      throw unexpected("a statement of at most " + parsedMax + " tokens");
    }
    return hasNext() ? advance() : peek();
  }

  private Token advance() {
    previous = lookahead.removeFirst();
    if (previous.isOpeningBracket()) {
      brackets = depth < brackets.length ? brackets : Arrays.copyOf(brackets, 2 * depth);
      brackets[depth++] = previous.start();
    } else if (closesBracket(previous)) {
      depth--;
    } else if (previous.kind() == Kind.PARAMETER && previous.length() == 1) {
      placeholders++;
    }
    return previous;
  }

  /** Consumes the keywords if they all come next, in order. */
  public boolean accept(String... words) {
    for (int i = 0; i < words.length; i++) {
      if (!peek(i).isWord(words[i])) {
        return false;
      }
    }
    for (int i = 0; i < words.length; i++) {
      next();
    }
    return true;
  }

  public boolean accept(char symbol) {
    boolean found = peek().isSymbol(symbol);
    if (found) {
      next();
    }
    return found;
  }

  public void expect(String word) {
    expectOneOf(word);
  }

  public void expect(char symbol) {
    if (!accept(symbol)) {
      throw unexpected("'" + symbol + "'");
    }
  }

  /** Consumes one of the keywords and returns it as the caller spelled it. */
  public String expectOneOf(String... words) {
    for (String word : words) {
      if (accept(word)) {
        return word;
      }
    }
    throw unexpected(String.join(" or ", words));
  }

  /** Expects the end of the text. Allows trailing semicolons but not a second statement. */
  public void expectEnd() {
    while (accept(';')) {
      // Repeated semicolons are harmless.
    }
    if (hasNext()) {
      throw previous.isSymbol(';')
          ? error(
              peek(),
              "found a second statement after the semicolon",
              "Send one statement at a time.")
          : unexpected("the end of the statement");
    }
  }

  /** Consumes an identifier that is not empty, and preserves its case. */
  public String name(String description) {
    if (!peek().isName()) {
      throw unexpected(description);
    }
    String name = next().value();
    if (name.isEmpty()) {
      throw error(previous, description + " is empty", null);
    }
    return name;
  }

  /** Consumes an identifier and returns it {@linkplain Token#folded as PostgreSQL reads it}. */
  public String foldedName() {
    if (!peek().isName()) {
      throw unexpected("a name");
    }
    return next().folded();
  }

  /** Consumes a dotted name, but not a final {@code .*}, and returns its folded levels. */
  public List<String> foldedLevels() {
    List<String> levels = new ArrayList<>();
    do {
      levels.add(foldedName());
    } while (peek(1).isName() && accept('.'));
    return levels;
  }

  /** Consumes a folded identifier, a string or a signed number. */
  public String foldedValue() {
    String sign = peek().isSymbolIn("+-") ? next().text() : "";
    if (!peek().isName() && peek().kind() != Kind.STRING && peek().kind() != Kind.NUMBER) {
      throw unexpected("a value");
    }
    return sign + next().folded();
  }

  /** Parses a dotted name into its levels, outermost first. */
  public List<String> levels(String description) {
    return names('.', description);
  }

  /** Parses {@code (a, b, c)}. */
  public List<String> nameList(String description) {
    expect('(');
    List<String> names = names(',', description);
    expect(')');
    return names;
  }

  /** Consumes a string literal and returns its content. */
  public String string(String description) {
    if (peek().kind() != Kind.STRING) {
      throw unexpected(description + " in single quotes");
    }
    return next().value();
  }

  /** Consumes a column type, and {@linkplain #report reports} it. */
  public TypeName type() {
    int start = peek().start();
    TypeName type = new TypeParser(this, false).read();
    report(StatementPart.Kind.TYPE, start);
    return type;
  }

  /** Consumes an option's value. A number includes a directly attached unit: {@code 128MB}. */
  public String optionValue() {
    return peek().kind() == Kind.NUMBER
        ? adjacent(token -> token.kind() == Kind.WORD || token.kind() == Kind.NUMBER)
        : next().value();
  }

  /**
   * Consumes a token or, if it passes the test, a run of such tokens without spaces between them,
   * such as the characters of an operator. Returns the text.
   */
  public String adjacent(Predicate<Token> test) {
    Token first = next();
    Token last = first;
    while (hasNext() && peek().start() == last.end() && test.test(last) && test.test(peek())) {
      last = next();
    }
    return sql().substring(first.start(), last.end());
  }

  /** Consumes a pair of parentheses and returns the text between them. */
  public String parenthesized() {
    expect('(');
    int start = previous.end();
    skipUntil(token -> token.isSymbol(')'), token -> {});
    expect(')');
    return sql().substring(start, previous.start());
  }

  /**
   * Consumes tokens with balanced brackets, up to a stop token or the end of the statement.
   *
   * @param stop called once for each token outside brackets and each outermost opening bracket, in
   *     order, before the token is consumed
   * @param consumed called for every token after it is consumed
   */
  public void skipUntil(Predicate<Token> stop, Consumer<Token> consumed) {
    int outer = depth;
    while (!atEnd() && (depth > outer || !stop.test(peek()))) {
      if (peek().isClosingBracket() && (depth == outer || !closesBracket(peek()))) {
        throw error(peek(), "unmatched closing bracket", null);
      }
      consumed.accept(advance());
    }
    if (depth > outer) {
      throw new SqlSyntaxException("unmatched opening bracket", null, brackets[depth - 1], 1);
    }
  }

  /** Returns the text from an offset to the end of the last consumed token. */
  public String textFrom(int start) {
    return sql().substring(start, previous.end());
  }

  /** Creates the error for finding the next token where {@code expected} was required. */
  public SqlSyntaxException unexpected(String expected) {
    return peek().unexpected(expected);
  }

  /** Creates an error at a token. */
  public SqlSyntaxException error(Token token, String message, @Nullable String hint) {
    return new SqlSyntaxException(message, hint, token.start(), token.length());
  }

  private List<String> names(char separator, String description) {
    List<String> names = new ArrayList<>();
    do {
      names.add(name(description));
    } while (accept(separator));
    return names;
  }

  private boolean closesBracket(Token token) {
    return depth > 0
        && token.isClosingBracket()
        && token.isSymbol(")]}".charAt("([{".indexOf(sql().charAt(brackets[depth - 1]))));
  }
}
