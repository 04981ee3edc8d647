package dev.weir.sql;

import java.util.List;

/**
 * The syntax tree of a SQL type name. Aliases are not resolved. Immutable.
 *
 * @param name the complete name, such as {@code DECIMAL(12,2)[]}
 * @param kind the name without arguments, in upper case with single spaces: {@code DECIMAL}, {@code
 *     TIME WITH TIME ZONE}, {@code STRUCT}; {@code LIST} for {@code T[]}, {@code ARRAY} for {@code
 *     T[3]}
 * @param numbers precision and scale, or a length
 * @param members the fields of STRUCT and UNION, key and value of MAP, or the element of LIST and
 *     ARRAY
 */
public record TypeName(String name, String kind, List<Integer> numbers, List<Member> members) {

  /** A component of a nested type. The name is empty for elements and unnamed fields. */
  public record Member(String name, TypeName type) {}

  /** Copies the lists. */
  public TypeName {
    numbers = List.copyOf(numbers);
    members = List.copyOf(members);
  }

  /**
   * Parses a type name that DuckDB printed. Never fails, because DuckDB extensions and releases may
   * add types. Unknown arguments are skipped, and a name that cannot be parsed is used whole as the
   * {@code kind}.
   */
  public static TypeName parseLenient(String name) {
    try {
      return new TypeParser(new TokenCursor(name), true).readAll();
    } catch (SqlSyntaxException e) {
      return new TypeName(name, name, List.of(), List.of());
    }
  }

  /**
   * Parses a type name that a column can be declared with.
   *
   * @throws SqlSyntaxException if {@code name} is not exactly one type
   */
  public static TypeName parse(String name) {
    return new TypeParser(new TokenCursor(name), false).readAll();
  }

  /** Returns the type of the field or element at {@code index} of this nested type. */
  public TypeName member(int index) {
    return members.get(index).type();
  }

  /** Whether this is {@code T[]} or {@code T[n]}. */
  public boolean isList() {
    return !members.isEmpty() && (kind.equals("LIST") || kind.equals("ARRAY"));
  }
}
