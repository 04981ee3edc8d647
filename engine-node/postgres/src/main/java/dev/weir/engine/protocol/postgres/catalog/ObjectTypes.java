package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.List;
import java.util.Set;

/**
 * Emulates types such as {@code regclass}. A value is the OID of an object, except where PostgreSQL
 * converts it to text: there it is the object's name. Stateless.
 */
final class ObjectTypes {
  static final Set<String> NAMES =
      Set.of("regclass", "regnamespace", "regproc", "regprocedure", "regrole", "regtype");

  static final Set<String> STRING_TYPES =
      SystemRelations.words(
          "aclitem bpchar char character_data name pg_node_tree sql_identifier text varchar yes_or_no");

  /** PostgreSQL needs a cast for most of these, but Weir's released versions need none. */
  private static final Set<String> STRING_FUNCTIONS =
      SystemRelations.words(
          """
          || ~~ ~~* !~~ !~~* array_to_string concat concat_ws format left length lower regexp_matches
          regexp_replace replace right split_part starts_with string_agg substr substring upper""");

  private ObjectTypes() {}

  /**
   * Returns the OID or name for an expression of such a type, and {@code value} for any other.
   *
   * @param value the translated expression; for a cast to such a type, the operand as a string
   */
  static Fragment convert(Expr expression, Fragment value) {
    String type = findType(expression);
    if (type.isEmpty()) {
      return value;
    }
    boolean printed = isPrinted(expression);
    if (!(expression instanceof Expr.Cast cast)) {
      return printed ? call(type + "out", value) : value;
    }
    if (cast.type().isList()) {
      String function = printed ? "object_names" : "object_oids";
      return Fragment.call(SystemFunctions.nameOf(function), value, Fragment.string(type));
    }
    if (type.startsWith("regproc")) {
      // The name of a function that pg_proc does not list cannot be restored from its OID.
      return call(printed ? type + "out" : "regproc", value);
    }
    return printed ? call(type + "out", call(type, value)) : call(type, value);
  }

  /** Returns the type of a cast, a lookup or a column, if it is one of {@link #NAMES}. */
  private static String findType(Expr expression) {
    String type =
        switch (expression) {
          case Expr.Cast cast -> cast.type().baseName();
          case Expr.Call call when call.name().startsWith("to_") ->
              call.name().substring("to_".length());
          case Expr.Column column when SystemRelations.holdsFunction(column.path().getLast()) ->
              "regproc";
          default -> "";
        };
    return NAMES.contains(type) ? type : "";
  }

  private static boolean isPrinted(Expr value) {
    return switch (value.parent()) {
      case Expr.Cast cast -> STRING_TYPES.contains(cast.type().baseName());
      case Expr.Call call when call.name().equals("unnest") -> isPrinted(call);
      case Expr.Call call -> STRING_FUNCTIONS.contains(call.name());
      case Expr.Operation choice when choice.operator() == Operator.COALESCE ->
          choice.operands().stream().noneMatch(each -> findType(each).isEmpty())
              && isPrinted(choice);
      case Expr.Operation comparison ->
          value instanceof Expr.Column && containsName(comparison.operands());
      // CatalogResults prints a column that retains its name, which may also come from a star.
      case Query.Select select ->
          select.items().contains(value)
              && !(value instanceof Expr.Column && value.alias().isEmpty())
              && !(select.parent() instanceof Expr.Subquery in && in.operand() != null);
      case null, default -> false;
    };
  }

  private static boolean containsName(List<Expr> operands) {
    return operands.stream()
        .anyMatch(
            operand ->
                operand instanceof Expr.Literal literal
                    && literal.kind() == Expr.LiteralKind.STRING
                    && !SessionView.isOid(literal.text()));
  }

  private static Fragment call(String function, Fragment argument) {
    return Fragment.call(SystemFunctions.nameOf(function), argument);
  }
}
