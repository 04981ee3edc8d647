package dev.weir.sql;

import dev.weir.sql.SqlType.Member;
import dev.weir.sql.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A recursive descent parser for type names; see {@link SqlType}. Not thread-safe. */
final class TypeParser {
  /**
   * Maximum nesting depth of a type that a user wrote, which bounds the parser's recursion. Types
   * printed by DuckDB are already bounded by DuckDB.
   */
  private static final int DEPTH_MAX = 32;

  /**
   * Maximum nesting depth including list dimensions ({@code T[][]}). It bounds memory use, because
   * each dimension stores a copy of its element type's name.
   */
  private static final int HEIGHT_MAX = 64;

  private final String sql;
  private final SqlLexer lexer;
  private final boolean lenient;
  private Token current;
  private int consumedEnd;

  TypeParser(String sql, int offset, boolean lenient) {
    this.sql = sql;
    this.lexer = new SqlLexer(sql, offset);
    this.lenient = lenient;
    this.current = lexer.next().validate();
  }

  SqlType readAll() {
    SqlType type = type(0);
    if (current.kind() != Kind.END) {
      throw current.unexpected("the end of the type");
    }
    return type;
  }

  SqlType.Declaration readDeclaration() {
    SqlType type = type(0);
    return new SqlType.Declaration(type, consumedEnd);
  }

  private SqlType type(int depth) {
    if (depth > DEPTH_MAX && !lenient) {
      throw error("the type is nested more than " + DEPTH_MAX + " levels deep");
    }
    if (!current.isName()) {
      throw current.unexpected("a type");
    }
    int start = current.start();
    String word = upper(advance());
    SqlType type =
        switch (lenient && !current.isSymbol('(') ? "" : word) {
          case "STRUCT", "ROW" -> fields(start, "STRUCT", depth);
          case "UNION" -> fields(start, "UNION", depth);
          case "MAP" -> map(start, depth);
          case "ENUM" -> enumeration(start);
          default -> scalar(start, word);
        };
    while (accept('[')) {
      List<Integer> length = current.kind() == Kind.NUMBER ? List.of(integer()) : List.of();
      expect(']');
      if (!lenient && height(type) >= HEIGHT_MAX) {
        throw error("the type is nested more than " + HEIGHT_MAX + " levels deep");
      }
      String kind = length.isEmpty() ? "LIST" : "ARRAY";
      type = new SqlType(textFrom(start), kind, length, List.of(new Member("", type)));
    }
    return type;
  }

  private SqlType fields(int start, String kind, int depth) {
    expect('(');
    List<Member> members = new ArrayList<>();
    do {
      String name = lenient && isUnnamedField() ? "" : fieldName();
      members.add(new Member(name, type(depth + 1)));
    } while (accept(','));
    expect(')');
    return new SqlType(textFrom(start), kind, List.of(), members);
  }

  private boolean isUnnamedField() {
    return !new SqlLexer(sql, current.end()).next().isName();
  }

  private String fieldName() {
    if (!current.isName()) {
      throw current.unexpected("the name of a field");
    }
    if (current.value().isEmpty() && !lenient) {
      throw error("the name of a field is empty");
    }
    return advance().value();
  }

  private SqlType map(int start, int depth) {
    expect('(');
    Member key = new Member("key", type(depth + 1));
    expect(',');
    Member value = new Member("value", type(depth + 1));
    expect(')');
    return new SqlType(textFrom(start), "MAP", List.of(), List.of(key, value));
  }

  private SqlType enumeration(int start) {
    if (lenient) {
      skipArguments();
    } else {
      expect('(');
      do {
        if (current.kind() != Kind.STRING) {
          throw current.unexpected("a value of the ENUM in single quotes");
        }
        advance();
      } while (accept(','));
      expect(')');
    }
    return new SqlType(textFrom(start), "ENUM", List.of(), List.of());
  }

  private SqlType scalar(int start, String word) {
    String kind = word;
    if (current.isWord("PRECISION") || current.isWord("VARYING")) {
      kind += " " + upper(advance());
    }
    boolean hasArguments = current.isSymbol('(');
    List<Integer> numbers = new ArrayList<>();
    if (hasArguments && lenient && !word.equals("DECIMAL")) {
      skipArguments();
    } else if (accept('(')) {
      do {
        numbers.add(integer());
      } while (accept(','));
      expect(')');
    }
    if (isTimeZoneClause()) {
      kind += " " + upper(advance()) + " " + upper(advance()) + " " + upper(advance());
    }
    return new SqlType(hasArguments ? textFrom(start) : kind, kind, numbers, List.of());
  }

  private boolean isTimeZoneClause() {
    if (!current.isWord("WITH") && !current.isWord("WITHOUT")) {
      return false;
    }
    SqlLexer lookahead = new SqlLexer(sql, current.end());
    return lookahead.next().isWord("TIME") && lookahead.next().isWord("ZONE");
  }

  private void skipArguments() {
    int depth = 0;
    do {
      if (current.kind() == Kind.END) {
        throw current.unexpected("')'");
      }
      Token token = advance();
      depth += token.isSymbol('(') ? 1 : token.isSymbol(')') ? -1 : 0;
    } while (depth > 0);
  }

  private int integer() {
    if (current.kind() != Kind.NUMBER || !current.text().matches("[0-9]{1,9}")) {
      throw current.unexpected("an integer");
    }
    return Integer.parseInt(advance().text());
  }

  private boolean accept(char symbol) {
    if (!current.isSymbol(symbol)) {
      return false;
    }
    advance();
    return true;
  }

  private void expect(char symbol) {
    if (!accept(symbol)) {
      throw current.unexpected("'" + symbol + "'");
    }
  }

  private Token advance() {
    Token consumed = current;
    consumedEnd = consumed.end();
    current = lexer.next().validate();
    return consumed;
  }

  private String textFrom(int start) {
    return sql.substring(start, consumedEnd);
  }

  private SqlSyntaxException error(String message) {
    return new SqlSyntaxException(message, null, current.start(), current.length());
  }

  private static int height(SqlType type) {
    return type.members().stream().mapToInt(member -> height(member.type()) + 1).max().orElse(0);
  }

  private static String upper(Token token) {
    return token.value().toUpperCase(Locale.ROOT);
  }
}
