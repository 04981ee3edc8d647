package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.syntax.Expr;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A literal or parameter by which a catalog query selects relations. Immutable.
 *
 * @param literal null for a parameter
 * @param parameter the zero-based index of the parameter
 */
record RelationKey(Kind kind, @Nullable String literal, int parameter) {
  /** The types to which a cast leaves an OID as it is, or fails. */
  private static final Set<String> OID_TYPES =
      Set.of("VARCHAR", "UINTEGER", "BIGINT", "INTEGER", "INT", "INT4", "INT8");

  private static final Set<String> LOOKUPS =
      Set.of(SystemFunctions.nameOf("regclass"), SystemFunctions.nameOf("to_regclass"));

  /** The meaning of the value. */
  enum Kind {
    NAME,
    /** A pattern of LIKE, with a backslash as its escape character. */
    PATTERN,
    OID,
    /** An OID or a name as written in SQL. */
    REFERENCE
  }

  /** Returns the key for an expression; empty unless it is a literal or a parameter. */
  static Optional<RelationKey> of(Kind kind, Expr expression) {
    return switch (expression.unwidened()) {
      case Expr.Cast cast when preserves(kind, cast.type().name()) -> of(kind, cast.operand());
      case Expr.Call call when kind == Kind.OID -> ofLookup(call);
      case Expr.Literal value when value.kind() == Expr.LiteralKind.STRING ->
          Optional.of(new RelationKey(kind, value.text(), -1));
      case Expr.Literal value when value.kind() == Expr.LiteralKind.INTEGER && mayBeOid(kind) ->
          Optional.of(new RelationKey(kind, value.text(), -1));
      case Expr.Parameter value when value.identifier().matches("[1-9][0-9]{0,4}") ->
          Optional.of(new RelationKey(kind, null, Integer.parseInt(value.identifier()) - 1));
      default -> Optional.empty();
    };
  }

  /** Returns the key for a cast of a constant to {@code regclass}; empty for any other call. */
  static Optional<RelationKey> ofLookup(Expr.Call call) {
    return LOOKUPS.contains(call.name()) && call.arguments().size() == 1
        ? of(Kind.REFERENCE, call.arguments().getFirst())
        : Optional.empty();
  }

  private static boolean preserves(Kind kind, String type) {
    return type.equals("VARCHAR") || (kind == Kind.OID && OID_TYPES.contains(type));
  }

  private static boolean mayBeOid(Kind kind) {
    return kind == Kind.OID || kind == Kind.REFERENCE;
  }

  /** Returns the value as DuckDB prints it; empty if it is NULL or of an unexpected type. */
  Optional<String> value(List<@Nullable Object> parameters) {
    if (literal != null) {
      return Optional.of(literal);
    }
    Object value = parameter < parameters.size() ? parameters.get(parameter) : null;
    boolean integer = value instanceof Long || value instanceof Integer;
    return value instanceof String || (integer && mayBeOid(kind))
        ? Optional.of(String.valueOf(value))
        : Optional.empty();
  }
}
