package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rewrites one expression whose children are already rewritten. */
final class ExpressionRules {
  /**
   * The functions that are written without parentheses. DuckDB parses them as columns, which the
   * name of a result column would hide.
   */
  private static final Map<String, String> VALUE_FUNCTIONS =
      Map.ofEntries(
          Map.entry("current_date", "current_date"),
          Map.entry("current_time", "get_current_time"),
          Map.entry("current_timestamp", "now"),
          Map.entry("localtime", "current_localtime"),
          Map.entry("localtimestamp", "current_localtimestamp"),
          Map.entry("current_catalog", "current_catalog"),
          Map.entry("current_schema", "current_schema"),
          Map.entry("current_role", "current_role"),
          Map.entry("current_user", "current_user"),
          Map.entry("session_user", "session_user"),
          Map.entry("user", "user"));

  private final Translation translation;
  private final CaseConflicts conflicts;
  private final Types types;
  private final Casts casts;
  private final CallRules calls;
  private final ArrayRules arrays;
  private final RowComparisons rows;
  private final Comparisons comparisons;
  private final Choices choices;
  private final CharPadding padding;
  private final WholeRows wholeRows;
  private final LargeLiterals largeLiterals;

  /** DuckDB can fail internally if a typed macro binds a column of an outer query. */
  private final Set<Node> correlatable = Collections.newSetFromMap(new IdentityHashMap<>());

  ExpressionRules(Translation translation, CaseConflicts conflicts, Query root) {
    this.translation = translation;
    this.conflicts = conflicts;
    this.types = new Types(translation);
    this.casts = new Casts(translation);
    this.calls = new CallRules(translation, root);
    this.arrays = new ArrayRules(translation);
    this.rows = new RowComparisons(translation);
    this.comparisons = new Comparisons(translation);
    this.choices = new Choices(translation);
    this.padding = new CharPadding(translation);
    this.wholeRows = new WholeRows(translation, root);
    this.largeLiterals = new LargeLiterals(translation);
    root.walk(
        node -> {
          boolean seesOuterColumns =
              (node instanceof Query && node.parent() instanceof Expr.Subquery)
                  || (node.parent() instanceof FromItem.Join join && join.right() == node);
          if (seesOuterColumns) {
            correlatable.addAll(node.findAll(Expr.Column.class));
          }
          return !seesOuterColumns;
        });
  }

  /** Returns the DuckDB function for a name such as {@code current_timestamp}. */
  static @Nullable String findValueFunction(String name) {
    return VALUE_FUNCTIONS.get(name);
  }

  static boolean isValueFunction(Expr.Column column, Translation translation) {
    String name = column.path().getFirst();
    return column.path().size() == 1
        && VALUE_FUNCTIONS.containsKey(name)
        && translation.isWrittenAs(column, name);
  }

  Operand rewrite(Expr expression, Fragment unchanged) {
    boolean padded = padding.convertOperands(expression);
    boolean sorted = JsonRules.convertWindowKeys(translation, expression);
    boolean checked = wholeRows.checkOperand(expression);
    Fragment rebuilt = padded || sorted || checked ? translation.rebuild(expression) : unchanged;
    return largeLiterals.check(expression, convert(expression, rebuilt));
  }

  private Operand convert(Expr expression, Fragment rebuilt) {
    return switch (expression) {
      case Expr.Literal literal -> literal(literal, rebuilt);
      case Expr.Parameter _ -> Operand.of(rebuilt, Kind.PARAMETER);
      case Expr.Column column ->
          new Operand(
              column(column, rebuilt),
              Kind.UNKNOWN,
              null,
              correlatable.contains(column) ? Operand.REPEATS_MAX : 0);
      case Expr.TypeName type -> Operand.of(types.rewrite(type, rebuilt));
      case Expr.Cast cast -> casts.rewrite(cast, rebuilt);
      case Expr.Call call -> calls.rewrite(call, rebuilt.withNullsLargest());
      case Expr.Case choice -> choices.rewrite(choice, choice.results());
      case Expr.Operation operation -> operation(operation, rebuilt);
      case Expr.Subquery subquery -> Operand.of(arrays.any(subquery, rebuilt));
      case Expr.Star _, Expr.Positional _, Expr.Lambda _, Expr.Other _ -> Operand.of(rebuilt);
    };
  }

  private Operand literal(Expr.Literal literal, Fragment rebuilt) {
    return switch (literal.kind()) {
      case STRING -> Operand.string(literal.text());
      case NULL_LITERAL -> Operand.of(rebuilt, Kind.NULL);
      case BOOLEAN -> Operand.of(rebuilt, Kind.OTHER);
      case INTEGER, NUMERIC -> {
        FloatRange.DOUBLE.requireInside(literal.text());
        Operand number = Operand.findNumber(literal.text());
        yield number == null ? Operand.of(rebuilt) : number;
      }
      case OTHER -> {
        if (translation.isWrittenAs(literal, "x'")) {
          throw Translation.unsupported(
              "a bit string in hexadecimal", "Write bytes as '\\xdead'::bytea.");
        }
        yield Operand.of(rebuilt);
      }
    };
  }

  private Fragment column(Expr.Column column, Fragment rebuilt) {
    List<String> path = new ArrayList<>(column.path());
    if (isValueFunction(column, translation)) {
      Fragment name = CallRules.findSessionName(path.getFirst(), List.of());
      return name == null ? Fragment.call(VALUE_FUNCTIONS.get(path.getFirst())) : name;
    }
    path.add(conflicts.rename(path.removeLast()));
    return path.equals(column.path()) ? rebuilt : Fragment.column(path);
  }

  private Operand operation(Expr.Operation operation, Fragment rebuilt) {
    Operator operator = operation.operator();
    Fragment expanded = operation.operands().isEmpty() ? null : rows.rewrite(operation);
    if (expanded != null) {
      return Operand.of(expanded, Kind.OTHER);
    }
    if (operator.isComparison() || operator == Operator.BETWEEN || operator == Operator.IN) {
      return Operand.of(comparisons.rewrite(operation), Kind.OTHER);
    }
    return switch (operator) {
      case COALESCE -> choices.rewrite(operation, operation.operands());
      case ARRAY -> {
        Operand array = choices.rewrite(operation, operation.operands());
        yield array.with(array.sql(), Kind.OTHER);
      }
      case SUBSCRIPT, SLICE -> Operand.of(arrays.subscript(operation));
      case GROUPING -> Operand.of(rebuilt.cast(Fragment.type("INTEGER")), Kind.INTEGER);
      default -> Operand.of(rebuilt);
    };
  }
}
