package dev.weir.sql;

import java.util.Collection;
import java.util.Locale;

/**
 * A token of SQL text. It refers to its source instead of copying from it, because a VALUES list
 * can have millions of tokens. Immutable.
 *
 * @param source the complete SQL text
 * @param start offset of the first UTF-16 unit
 * @param end offset after the last UTF-16 unit
 */
public record Token(Kind kind, String source, int start, int end) {

  /** The lexical category of a token. */
  public enum Kind {
    /** A keyword or an unquoted identifier. */
    WORD,
    /** An identifier in double quotes or backticks. */
    QUOTED_NAME,
    /** {@code 'text'}, {@code E'text'} or {@code $tag$text$tag$}. */
    STRING,
    NUMBER,
    /** {@code ?}, {@code ?1}, {@code $1} or {@code $name}. */
    PARAMETER,
    /** A single character of punctuation or of an operator. */
    SYMBOL,
    COMMENT,
    /**
     * An unclosed string, quoted identifier or block comment. The token extends to the end of the
     * SQL text.
     */
    UNTERMINATED,
    END
  }

  /** The token as written. */
  public String text() {
    return source.substring(start, end);
  }

  /**
   * The content of a string or quoted identifier with its escapes resolved; the text of any other
   * token.
   *
   * @throws SqlSyntaxException if the escapes of an E-string do not form valid text
   */
  public String value() {
    if (kind != Kind.STRING && kind != Kind.QUOTED_NAME) {
      return text();
    }
    if (isEscapeString()) {
      return EscapeStrings.decode(this);
    }
    char quote = source.charAt(start);
    if (quote == '$') {
      int delimiterLength = dollarDelimiter().length();
      return source.substring(start + delimiterLength, end - delimiterLength);
    }
    String single = String.valueOf(quote);
    return source.substring(start + 1, end - 1).replace(single + single, single);
  }

  /** The {@link #value} in upper case, in which parsers compare and print keywords. */
  public String upper() {
    return value().toUpperCase(Locale.ROOT);
  }

  /** The {@link #value} as PostgreSQL reads it: an unquoted word is folded to lower case. */
  public String folded() {
    return kind == Kind.WORD ? text().toLowerCase(Locale.ROOT) : value();
  }

  /** Whether this is the unquoted {@code word}, ignoring case. */
  public boolean isWord(String word) {
    return kind == Kind.WORD && is(word);
  }

  /** Whether this is one of the unquoted {@code words}, ignoring case. */
  public boolean isWordIn(Collection<String> words) {
    return kind == Kind.WORD && words.stream().anyMatch(this::is);
  }

  /** Whether the token is written as {@code text}, ignoring case. */
  public boolean is(String text) {
    return end - start == text.length()
        && source.regionMatches(true, start, text, 0, text.length());
  }

  /** Whether this is the given punctuation or operator character. */
  public boolean isSymbol(char symbol) {
    return kind == Kind.SYMBOL && source.charAt(start) == symbol;
  }

  /** Whether this is one of the given punctuation or operator characters. */
  public boolean isSymbolIn(String symbols) {
    return kind == Kind.SYMBOL && symbols.indexOf(source.charAt(start)) >= 0;
  }

  public boolean isOpeningBracket() {
    return isSymbolIn("([{");
  }

  public boolean isClosingBracket() {
    return isSymbolIn(")]}");
  }

  /** Whether this is the identifier {@code name}, ignoring case and quotes. */
  public boolean isNamed(String name) {
    return isName() && value().equalsIgnoreCase(name);
  }

  /** Returns whether this token can be an identifier. */
  public boolean isName() {
    return kind == Kind.WORD || kind == Kind.QUOTED_NAME;
  }

  /**
   * Returns the length to highlight in an error message, in UTF-16 units. It is at least 1, even
   * for the empty {@link Kind#END} token.
   */
  public int length() {
    return Math.max(1, end - start);
  }

  /**
   * Returns this token if it is well-formed.
   *
   * @throws SqlSyntaxException if it is unterminated or has invalid escapes
   */
  public Token validate() {
    if (kind == Kind.UNTERMINATED) {
      throw switch (source.charAt(start)) {
        case '/' -> unclosed("unterminated comment", 2, "*/");
        case '"', '`' ->
            unclosed("unterminated quoted identifier", 1, source.substring(start, start + 1));
        case '$' ->
            unclosed("unterminated string literal", dollarDelimiter().length(), dollarDelimiter());
        default -> unclosed("unterminated string literal", isEscapeString() ? 2 : 1, "'");
      };
    }
    if (kind == Kind.STRING && isEscapeString()) {
      String unused = EscapeStrings.decode(this);
    }
    return this;
  }

  /** Creates the syntax error for finding this token where {@code expected} was required. */
  public SqlSyntaxException unexpected(String expected) {
    String found =
        kind == Kind.END ? "found the end of the statement" : "found " + shortened(text());
    return new SqlSyntaxException("expected " + expected + ", " + found, null, start, length());
  }

  @Override
  public String toString() {
    return kind + " " + shortened(text());
  }

  /**
   * Whether this is a string with a Unicode escape. PostgreSQL decodes it, but DuckDB and {@link
   * #value} do not.
   */
  public boolean hasUnicodeEscape() {
    if (kind != Kind.STRING || !isEscapeString()) {
      return false;
    }
    for (int i = start; i < end - 1; i++) {
      if (source.charAt(i) == '\\' && "uU".indexOf(source.charAt(++i)) >= 0) {
        return true;
      }
    }
    return false;
  }

  private boolean isEscapeString() {
    return source.charAt(start) == 'e' || source.charAt(start) == 'E';
  }

  private String dollarDelimiter() {
    return source.substring(start, source.indexOf('$', start + 1) + 1);
  }

  private SqlSyntaxException unclosed(String message, int openerLength, String closer) {
    return new SqlSyntaxException(
        message, "Add the missing closing " + closer + ".", start, openerLength);
  }

  private static String shortened(String text) {
    return text.length() <= 40 ? text : text.substring(0, 40) + "…";
  }
}
