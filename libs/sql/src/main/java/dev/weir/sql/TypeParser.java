package dev.weir.sql;

import dev.weir.sql.Token.Kind;
import dev.weir.sql.TypeName.Member;
import java.util.ArrayList;
import java.util.List;

/** A recursive descent parser for type names; see {@link TypeName}. Not thread-safe. */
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

  private final TokenCursor tokens;
  private final boolean lenient;

  TypeParser(TokenCursor tokens, boolean lenient) {
    this.tokens = tokens;
    this.lenient = lenient;
  }

  TypeName readAll() {
    TypeName type = read();
    if (tokens.hasNext()) {
      throw tokens.unexpected("the end of the type");
    }
    return type;
  }

  TypeName read() {
    return type(0);
  }

  private TypeName type(int depth) {
    if (depth > DEPTH_MAX && !lenient) {
      throw error("the type is nested more than " + DEPTH_MAX + " levels deep");
    }
    if (!tokens.peek().isName()) {
      throw tokens.unexpected("a type");
    }
    int start = tokens.peek().start();
    String word = tokens.next().upper();
    TypeName type =
        switch (lenient && !tokens.peek().isSymbol('(') ? "" : word) {
          case "STRUCT", "ROW" -> fields(start, "STRUCT", depth);
          case "UNION", "TUPLE" -> fields(start, word, depth);
          case "MAP" -> map(start, depth);
          case "ENUM" -> enumeration(start);
          default -> scalar(start, word);
        };
    if (!lenient && !tokens.peek(1).isSymbol('[') && tokens.accept("ARRAY")) {
      type = new TypeName(type.name() + "[]", "LIST", List.of(), List.of(new Member("", type)));
    }
    while (tokens.accept('[')) {
      List<Integer> length = tokens.peek().kind() == Kind.NUMBER ? List.of(integer()) : List.of();
      tokens.expect(']');
      if (!lenient && height(type) >= HEIGHT_MAX) {
        throw error("the type is nested more than " + HEIGHT_MAX + " levels deep");
      }
      String kind = length.isEmpty() ? "LIST" : "ARRAY";
      type = new TypeName(tokens.textFrom(start), kind, length, List.of(new Member("", type)));
    }
    return type;
  }

  private TypeName fields(int start, String kind, int depth) {
    tokens.expect('(');
    List<Member> members = new ArrayList<>();
    do {
      String name =
          kind.equals("TUPLE")
              ? ""
              : lenient ? printedFieldName() : tokens.name("the name of a field");
      members.add(new Member(name, type(depth + 1)));
    } while (tokens.accept(','));
    tokens.expect(')');
    return new TypeName(tokens.textFrom(start), kind, List.of(), members);
  }

  /** DuckDB also prints fields without a name, or with an empty one. */
  private String printedFieldName() {
    return tokens.peek().isName() && tokens.peek(1).isName() ? tokens.next().value() : "";
  }

  private TypeName map(int start, int depth) {
    tokens.expect('(');
    Member key = new Member("key", type(depth + 1));
    tokens.expect(',');
    Member value = new Member("value", type(depth + 1));
    tokens.expect(')');
    return new TypeName(tokens.textFrom(start), "MAP", List.of(), List.of(key, value));
  }

  private TypeName enumeration(int start) {
    if (lenient) {
      tokens.parenthesized();
    } else {
      tokens.expect('(');
      do {
        tokens.string("a value of the ENUM");
      } while (tokens.accept(','));
      tokens.expect(')');
    }
    return new TypeName(tokens.textFrom(start), "ENUM", List.of(), List.of());
  }

  private TypeName scalar(int start, String word) {
    StringBuilder qualified = new StringBuilder(word);
    while (tokens.peek().isSymbol('.') && tokens.peek(1).isName()) {
      qualified.append(tokens.next().text()).append(tokens.next().upper());
    }
    String kind = qualified.toString();
    if (tokens.peek().isWord("PRECISION") || tokens.peek().isWord("VARYING")) {
      kind += " " + tokens.next().upper();
    }
    boolean hasArguments = tokens.peek().isSymbol('(');
    List<Integer> numbers = new ArrayList<>();
    if (hasArguments && lenient && !word.equals("DECIMAL")) {
      tokens.parenthesized();
    } else if (tokens.accept('(')) {
      do {
        numbers.add(integer());
      } while (tokens.accept(','));
      tokens.expect(')');
    }
    if (tokens.accept("WITH", "TIME", "ZONE")) {
      kind += " WITH TIME ZONE";
    } else if (tokens.accept("WITHOUT", "TIME", "ZONE")) {
      kind += " WITHOUT TIME ZONE";
    }
    return new TypeName(hasArguments ? tokens.textFrom(start) : kind, kind, numbers, List.of());
  }

  private int integer() {
    if (tokens.peek().kind() != Kind.NUMBER || !tokens.peek().text().matches("[0-9]{1,9}")) {
      throw tokens.unexpected("an integer");
    }
    return Integer.parseInt(tokens.next().text());
  }

  private SqlSyntaxException error(String message) {
    return tokens.error(tokens.peek(), message, null);
  }

  private static int height(TypeName type) {
    return type.members().stream().mapToInt(member -> height(member.type()) + 1).max().orElse(0);
  }
}
