package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.engine.analyzer.function.FunctionLibrary;
import dev.weir.engine.analyzer.parse.MacroSignature;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the arguments that the body of a macro could capture. DuckDB expands a macro in place, so a
 * column of the caller would mean the column with that name in a FROM clause of the body. Other
 * arguments must stay in place: they can be constants, or name a column of the body on purpose.
 */
final class MacroArguments {
  private static final Pattern AGGREGATE =
      Pattern.compile(
          "(approx_|arg_?m|bool_|covar_|histogram|json_group_|kurtosis|quantile|regr_|stddev).*"
              + "|.*_agg|any_value|arbitrary|bit_(and|or|xor)|corr|count(_?if|_star)?|entropy"
              + "|first|geo(metric_)?mean|group_concat|last|list(agg)?|mad|(max|min)(_by)?|mean"
              + "|median|mode|product|reservoir_quantile|sem|skewness|(f|kahan_)?sum|sumkahan"
              + "|var(_pop|_samp|iance)|(f|w|weighted_)?avg");

  /**
   * The value of a parameter in all calls.
   *
   * @param columns the names of the callers' columns that it reads
   */
  private record Argument(Set<List<String>> columns, boolean needsOtherRows) {}

  private final Resolution resolution;
  private final ParsedStatement statement;
  private final String namespace;
  private final Map<ResolvedView, Map<String, Argument>> arguments = new IdentityHashMap<>();

  MacroArguments(Resolution resolution, ParsedStatement statement, String namespace) {
    this.resolution = resolution;
    this.statement = statement;
    this.namespace = namespace;
  }

  /**
   * Lists the parameters to evaluate outside the body.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED if that would change the value
   */
  List<String> listCaptured(ResolvedView macro) {
    MacroSignature signature = macro.definition().macro();
    List<String> captured =
        signature.names().stream().filter(name -> isCaptured(macro, name)).toList();
    String name = MacroNames.shown(macro.name().name());
    if (!captured.isEmpty() && !signature.table() && needsCallersRows(macro, new HashSet<>())) {
      throw ambiguous(macro);
    }
    if (captured.stream().anyMatch(each -> argument(macro, each).needsOtherRows())) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a window function or count(*) cannot be an argument of the macro " + name,
          "Compute the value in a subquery, and pass its column.");
    }
    return captured;
  }

  private boolean isCaptured(ResolvedView macro, String parameter) {
    List<Expr.Column> uses =
        body(macro).root().findAll(Expr.Column.class).stream()
            .filter(column -> column.path().getFirst().equalsIgnoreCase(parameter))
            .toList();
    Set<List<String>> columns = argument(macro, parameter).columns();
    List<Expr.Column> colliding =
        uses.stream()
            .filter(use -> columns.stream().anyMatch(c -> isVisible(c, use, macro)))
            .toList();
    if (colliding.stream().noneMatch(use -> isAggregated(use, macro))) {
      if (!colliding.isEmpty() && uses.stream().anyMatch(use -> isAggregated(use, macro))) {
        throw ambiguous(macro);
      }
      return !colliding.isEmpty();
    }
    if (colliding.stream().anyMatch(use -> !isAggregated(use, macro) && isLookup(use, macro))) {
      throw ambiguous(macro);
    }
    return false;
  }

  private static WeirException ambiguous(ResolvedView macro) {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "an argument of the macro "
            + MacroNames.shown(macro.name().name())
            + " could also mean a column of a table in its body",
        "Give the caller's table an alias that the macro does not use, and write alias.column. For the body's column, call the macro in a WITH query without FROM.");
  }

  /**
   * Returns whether a condition relates the parameter to a column of the body, as in {@code id =
   * x}, which suggests a value of the caller.
   */
  private static boolean isLookup(Expr.Column use, ResolvedView macro) {
    for (Node node = use; node instanceof Expr; node = node.parent()) {
      boolean condition =
          switch (node.parent()) {
            case Query.Select select ->
                node == select.where() || node == select.having() || node == select.qualify();
            case Expr.Call call -> node == call.filter();
            case Expr.Case choice -> choice.conditions().contains(node);
            case Expr.Operation operation ->
                operation.operator() == Operator.AND || operation.operator() == Operator.OR;
            default -> node.parent() instanceof FromItem.Join;
          };
      if (condition) {
        return node.findAll(Expr.Column.class).stream()
            .anyMatch(column -> findParameter(column.path().getFirst(), macro) == null);
      }
    }
    return false;
  }

  /** An aggregate of parameters alone would aggregate the single row that holds their values. */
  private static boolean isAggregated(Expr.Column use, ResolvedView macro) {
    for (Node node = use; !(node instanceof Query); node = node.parent()) {
      if (node instanceof Expr.Call call && isAggregate(call)) {
        return call.arguments().stream()
                .flatMap(each -> each.findAll(Expr.Column.class).stream())
                .allMatch(column -> findParameter(column.path().getFirst(), macro) != null)
            && call.arguments().stream().anyMatch(each -> each.findAll(Expr.class).contains(use));
      }
    }
    return false;
  }

  private Argument argument(ResolvedView macro, String parameter) {
    Map<String, Argument> known = arguments.computeIfAbsent(macro, _ -> new HashMap<>());
    if (!known.containsKey(parameter)) {
      Set<List<String>> columns = new HashSet<>();
      boolean needsOtherRows = collect(macro, parameter, null, columns);
      for (ResolvedView caller : resolution.views()) {
        needsOtherRows |= collect(macro, parameter, caller, columns);
      }
      known.put(parameter, new Argument(columns, needsOtherRows));
    }
    return known.get(parameter);
  }

  /** Adds the columns that a caller passes, and returns whether a value needs other rows. */
  private boolean collect(
      ResolvedView macro,
      String parameter,
      @Nullable ResolvedView caller,
      Set<List<String>> columns) {
    boolean needsOtherRows = false;
    for (Node node : body(caller).tables().keySet()) {
      if (!(node instanceof Expr.Call call) || find(call, caller) != macro) {
        continue;
      }
      for (int i = 0; i < call.arguments().size(); i++) {
        String name = call.argumentNames().get(i);
        if (name.isEmpty()
            ? i != macro.definition().macro().names().indexOf(parameter)
            : !name.equalsIgnoreCase(parameter)) {
          continue;
        }
        Expr value = call.arguments().get(i);
        needsOtherRows |=
            listOwnCalls(value).stream()
                .anyMatch(
                    c -> c.window() || (isAggregate(c) && c.findAll(Expr.Column.class).isEmpty()));
        for (Expr.Column column : value.findAll(Expr.Column.class)) {
          String passed = findParameter(column.path().getFirst(), caller);
          if (passed != null) {
            columns.addAll(argument(caller, passed).columns());
            needsOtherRows |= argument(caller, passed).needsOtherRows();
          } else if (isVisible(column.path(), call, caller)) {
            columns.add(column.path());
          }
        }
      }
    }
    return needsOtherRows;
  }

  /** Returns whether a name can mean a column at the position of a node. */
  private boolean isVisible(List<String> path, Node position, @Nullable ResolvedView owner) {
    for (Node node = position; node != null; node = node.parent()) {
      if (node.parent() instanceof FromItem.Join join && node != join.left()) {
        if (supplies(node == join.right() ? join.left() : join, path, owner)) {
          return true;
        }
      } else if (node.parent() instanceof Query.Select select
          && node != select.from()
          && !(node instanceof Query.Cte)
          && (supplies(select.from(), path, owner) || hasAlias(select, path, node))) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasAlias(Query.Select select, List<String> path, Node except) {
    return select.items().stream()
        .anyMatch(item -> item != except && item.alias().equalsIgnoreCase(path.getFirst()));
  }

  private boolean supplies(FromItem item, List<String> path, @Nullable ResolvedView owner) {
    if (item instanceof FromItem.Join join) {
      return supplies(join.left(), path, owner) || supplies(join.right(), path, owner);
    }
    ResolvedRelation relation = find(item, owner);
    List<String> names = new ArrayList<>(item.columnAliases());
    if (relation != null) {
      names.addAll(relation.columns());
    }
    // Only DuckDB knows the columns of a subquery or table function.
    boolean unknown =
        !(item instanceof FromItem.Empty) && (relation == null || relation.columns().isEmpty());
    return (unknown && path.size() == 1)
        || names.stream().anyMatch(path.getFirst()::equalsIgnoreCase)
        || path.subList(0, path.size() - 1).stream().anyMatch(item.label()::equalsIgnoreCase);
  }

  /** Returns whether a scalar macro aggregates or multiplies the rows of its caller. */
  private boolean needsCallersRows(ResolvedView macro, Set<String> visited) {
    return visited.add(macro.version())
        && listOwnCalls(body(macro).root().loneExpression()).stream()
            .anyMatch(
                call ->
                    find(call, macro) instanceof ResolvedView inner
                        ? needsCallersRows(inner, visited)
                        : call.window()
                            || isAggregate(call)
                            || call.name().equals("unnest")
                            || FunctionLibrary.returnsRows(call.name()));
  }

  private static boolean isAggregate(Expr.Call call) {
    return !call.window()
        && (AGGREGATE.matcher(call.name()).matches()
            || FunctionLibrary.findAggregate(call.name()).isPresent());
  }

  /** Lists the calls outside subqueries. */
  private static List<Expr.Call> listOwnCalls(Expr expression) {
    List<Expr.Call> calls = new ArrayList<>();
    expression.walk(
        node -> node instanceof Expr.Call call ? calls.add(call) : !(node instanceof Query));
    return calls;
  }

  private static @Nullable String findParameter(String name, @Nullable ResolvedView owner) {
    return owner == null || owner.definition().macro() == null
        ? null
        : owner.definition().macro().names().stream()
            .filter(name::equalsIgnoreCase)
            .findFirst()
            .orElse(null);
  }

  private ParsedStatement body(@Nullable ResolvedView owner) {
    return owner == null ? statement : owner.definition().statement();
  }

  private @Nullable ResolvedRelation find(Node node, @Nullable ResolvedView owner) {
    TableReference reference = body(owner).tables().get(node);
    if (reference == null) {
      return null;
    }
    return owner == null
        ? resolution.find(reference, namespace, resolution.defaultPin())
        : resolution.relations().get(resolution.key(reference, owner));
  }
}
