package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates casts to PostgreSQL's types. Stateless. */
final class Casts {
  /** The types whose values are OIDs that are read and printed as the names of objects. */
  static final Set<String> OBJECT_TYPES = Set.of("regclass", "regtype", "regnamespace", "regrole");

  private static final Set<String> FUNCTION_TYPES = Set.of("regproc", "regprocedure");

  private static final Set<String> STRING_TYPES =
      QueryTranslator.words(
          """
          aclitem bpchar char character character_data name pg_node_tree sql_identifier text
          varchar yes_or_no""");

  private static final Map<String, String> RENAMED =
      Map.of(
          "oid", "UINTEGER",
          "xid", "UINTEGER",
          "cardinal_number", "INTEGER",
          "float", "DOUBLE",
          "jsonb", "JSON",
          "int2vector", "SMALLINT[]",
          "oidvector", "UINTEGER[]");

  /** The words that continue a type name, as in {@code timestamp with time zone}. */
  private static final Set<String> CONTINUATIONS =
      Set.of("precision", "varying", "with", "without", "time", "zone");

  private Casts() {}

  /** Reads a type name and returns the cast of a value to that type. */
  static Term read(Term value, TokenCursor tokens) {
    String name = tokens.foldedLevels().getLast();
    StringBuilder rest = new StringBuilder();
    boolean array = false;
    while (true) {
      Token token = tokens.peek();
      if (token.isWordIn(CONTINUATIONS)) {
        rest.append(' ').append(tokens.foldedName());
      } else if (token.isSymbol('(') && tokens.peek(1).kind() == Token.Kind.NUMBER) {
        rest.append(modifiers(tokens));
      } else if (tokens.accept('[')) {
        tokens.expect(']');
        array = true;
      } else {
        break;
      }
    }
    String label = value.label().equals(Term.UNNAMED) ? name : value.label();
    if (OBJECT_TYPES.contains(name) || FUNCTION_TYPES.contains(name)) {
      return array ? toObjects(name, value, label) : toObject(name, value.sql(), label);
    }
    boolean string = STRING_TYPES.contains(name);
    String type = string ? "VARCHAR" : RENAMED.getOrDefault(name, SqlText.readable(name) + rest);
    String source = string ? value.printed() : value.sql();
    if (array && value.value() != null) {
      source = arrayOf(value.value());
    }
    return Term.expression("CAST(" + source + " AS " + type + (array ? "[])" : ")"), label);
  }

  private static Term toObject(String type, String reference, String label) {
    if (OBJECT_TYPES.contains(type)) {
      return object(type, SystemFunctions.call(type, reference), label);
    }
    // The name of a function that pg_proc does not list cannot be restored from its OID.
    String printed = SystemFunctions.call(type + "out", reference);
    return new Term(
        Term.Kind.EXPRESSION, SystemFunctions.call("regproc", reference), label, printed, null);
  }

  private static Term toObjects(String type, Term array, String label) {
    String source = array.value() == null ? array.sql() : arrayOf(array.value());
    String each = "list_transform(" + source + ", lambda _pg_element: ";
    Term element = toObject(type, "_pg_element", label);
    return new Term(
        Term.Kind.EXPRESSION,
        each + element.sql() + ")",
        label,
        each + element.printed() + ")",
        null);
  }

  /** Returns a value of one of the {@link #OBJECT_TYPES}, given the expression for its OID. */
  static Term object(String type, String oid, String label) {
    return new Term(
        Term.Kind.EXPRESSION, oid, label, SystemFunctions.call(type + "out", oid), null);
  }

  /** Converts an array in PostgreSQL's text format, such as {@code {a,"b c"}}, to a list. */
  static String arrayOf(String literal) {
    return PostgresText.parseArray(literal).stream()
        .map(element -> element == null ? "NULL" : SqlText.string(element))
        .collect(Collectors.joining(", ", "CAST([", "] AS VARCHAR[])"));
  }

  private static String modifiers(TokenCursor tokens) {
    StringBuilder text = new StringBuilder(tokens.next().text());
    while (tokens.peek().kind() == Token.Kind.NUMBER || tokens.peek().isSymbol(',')) {
      text.append(tokens.next().text());
    }
    tokens.expect(')');
    return text.append(')').toString();
  }
}
