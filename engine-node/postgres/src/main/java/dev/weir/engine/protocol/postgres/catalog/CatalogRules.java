package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.TreeEditor;
import dev.weir.engine.dialect.query.PostgresRewriter;
import java.util.List;
import java.util.Set;

/**
 * Adds the system functions and the types of the system catalog to PostgreSQL's dialect. Stateless.
 */
final class CatalogRules implements PostgresRewriter.Extension {
  private static final Set<String> RETURNING_SUBSCRIPTS =
      Set.of("array_lower", "array_upper", "generate_subscripts");

  @Override
  public Fragment rewrite(Node node, Fragment translated, TreeEditor editor) {
    return switch (node) {
      case Expr.TypeName type -> type(type, translated);
      case FromItem.TableFunction function -> tableFunction(function, translated, editor);
      case Expr expression when !(node.parent() instanceof FromItem.TableFunction) -> {
        Fragment value = ObjectTypes.convert(expression, value(expression, translated, editor));
        yield isVectorSubscript(expression) ? add(value, 1) : value;
      }
      default -> translated;
    };
  }

  private static Fragment type(Expr.TypeName type, Fragment translated) {
    return switch (type.isList() ? "" : type.baseName()) {
      case "oid", "xid" -> Fragment.type("UINTEGER");
      case "cardinal_number" -> Fragment.type("INTEGER");
      case "int2vector" -> Fragment.listType(Fragment.type("SMALLINT"));
      case "oidvector" -> Fragment.listType(Fragment.type("UINTEGER"));
      case String name
          when ObjectTypes.STRING_TYPES.contains(name) || ObjectTypes.NAMES.contains(name) ->
          Fragment.type("VARCHAR");
      default -> translated;
    };
  }

  private static Fragment value(Expr expression, Fragment translated, TreeEditor editor) {
    return switch (expression) {
      case Expr.Column column when isFunction(column) ->
          Fragment.call(SystemFunctions.nameOf(column.path().getFirst()));
      case Expr.Call call when isSystemFunction(call) -> systemCall(call, editor);
      case Expr.Call call
          when RETURNING_SUBSCRIPTS.contains(call.name()) && startsWithVector(call.arguments()) ->
          add(translated, -1);
      // pg_dump recognizes an array type by typname[0], the first character of its name.
      case Expr.Operation access
          when access.operator() == Operator.SUBSCRIPT
              && access.operands().getFirst() instanceof Expr.Column column
              && column.path().getLast().equals("typname") ->
          Fragment.call(
              "substr",
              editor.get(column),
              add(editor.get(access.operands().getLast()), 1),
              Fragment.integer(1));
      // A vector is printed as 1 2, and not as {1,2}.
      case Expr.Cast cast
          when !cast.type().isList()
              && ObjectTypes.STRING_TYPES.contains(cast.type().baseName())
              && startsWithVector(List.of(cast.operand())) ->
          Fragment.call("array_to_string", editor.get(cast.operand()), Fragment.string(" "));
      // pg_dump lists all tables in one array, for which a cast of each element is too large.
      case Expr.Cast cast
          when cast.type().isList()
              && cast.type().baseName().equals("oid")
              && cast.operand() instanceof Expr.Literal array
              && array.text().matches("\\{[\\d,]*}") ->
          Fragment.string(array.text().replace('{', '[').replace('}', ']'))
              .cast(editor.get(cast.type()));
      default -> translated;
    };
  }

  /** PostgreSQL allows any function in FROM, where a scalar is a table of one row. */
  private static Fragment tableFunction(
      FromItem.TableFunction function, Fragment translated, TreeEditor editor) {
    Expr.Call call = function.call();
    boolean system = isSystemFunction(call);
    Fragment value = system ? systemCall(call, editor) : editor.get(call);
    boolean table = SystemFunctions.returnsTable(call.name());
    if (table && !system) {
      return translated;
    }
    editor.set(call, table ? value : Fragment.call("unnest", Fragment.call("list_value", value)));
    return editor
        .rebuild(function)
        .withAlias(function.alias().isEmpty() ? call.name() : function.alias());
  }

  private static boolean isSystemFunction(Expr.Call call) {
    return SystemFunctions.exists(call.name())
        && SystemRelations.withoutSchema(call.path()).size() == 1;
  }

  private static Fragment systemCall(Expr.Call call, TreeEditor editor) {
    return editor.rebuild(call).withName(SystemFunctions.nameOf(call.name()));
  }

  /** DuckDB parses {@code current_user} as a column. Only its length shows that it is unquoted. */
  private static boolean isFunction(Expr.Column column) {
    String name = column.path().getLast();
    return SystemFunctions.WITHOUT_PARENTHESES.contains(name)
        && column.origin().end() - column.origin().start() == name.length();
  }

  /** An omitted bound of a slice is an empty list. */
  private static boolean isVectorSubscript(Expr expression) {
    return expression.parent() instanceof Expr.Operation access
        && (access.operator() == Operator.SUBSCRIPT || access.operator() == Operator.SLICE)
        && startsWithVector(access.operands())
        && access.operands().getFirst() != expression
        && !(expression instanceof Expr.Call omitted && omitted.name().equals("list_value"));
  }

  private static boolean startsWithVector(List<Expr> operands) {
    return !operands.isEmpty()
        && operands.getFirst() instanceof Expr.Column column
        && SystemRelations.VECTORS.contains(column.path().getLast());
  }

  private static Fragment add(Fragment value, int amount) {
    return Fragment.infix(value, "+", Fragment.integer(amount));
  }
}
