package dev.weir.engine.analyzer.lineage;

import dev.weir.contracts.query.SourceColumn;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Finds the source columns of an expression. */
final class ExpressionLineage {
  private final BiFunction<Query, Scope, List<ScopeColumn>> queries;

  /**
   * Creates the analyzer.
   *
   * @param queries computes the columns of a subquery within an expression
   */
  ExpressionLineage(BiFunction<Query, Scope, List<ScopeColumn>> queries) {
    this.queries = queries;
  }

  /**
   * Returns the lineage of an expression.
   *
   * @throws UnknownLineageException if the source columns cannot be determined
   */
  ValueLineage read(Expr expression, Scope scope) {
    if (expression instanceof Expr.Column column) {
      return scope.find(column.path());
    }
    Set<SourceColumn> columns = new LinkedHashSet<>();
    Set<Expr.Column> parameters = new HashSet<>();
    expression.walk(
        node -> {
          switch (node) {
            case Expr.Column column when !parameters.contains(column) ->
                columns.addAll(scope.find(column.path()).columns());
            case Expr.Star _, Expr.Positional _ -> throw new UnknownLineageException();
            case Expr.Lambda lambda -> parameters.addAll(parameterUses(lambda, scope));
            case Expr.Subquery subquery when !subquery.exists() ->
                queries
                    .apply(subquery.query(), scope)
                    .forEach(column -> columns.addAll(column.value().columns()));
            default -> {} // Only the children contribute.
          }
          return !(node instanceof Query);
        });
    return new ValueLineage(columns, fields(expression, scope));
  }

  /** Returns the names in a lambda function that refer to its parameters. */
  private static List<Expr.Column> parameterUses(Expr.Lambda lambda, Scope scope) {
    Set<String> parameters = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    lambda.parameters().findAll(Expr.Column.class).forEach(name -> parameters.addAll(name.path()));
    if (lambda.arrow()
        && scope.columns().stream()
            .anyMatch(column -> parameters.stream().anyMatch(column::hasName))) {
      // The lambda parameter has the name of a column, so x -> … could also be the JSON operator
      // applied to column x.
      throw new UnknownLineageException();
    }
    return lambda.findAll(Expr.Column.class).stream()
        .filter(name -> parameters.contains(name.path().getFirst()))
        .toList();
  }

  /** Returns the lineage of each field if the expression builds a struct; otherwise empty. */
  private Map<String, ValueLineage> fields(Expr expression, Scope scope) {
    if (onlyArgument("unnest", expression) instanceof Expr.Case choice) {
      return fieldsOfCase(choice, scope);
    }
    Map<String, ValueLineage> fields = new HashMap<>();
    if (expression instanceof Expr.Call call && call.name().equals("struct_pack")) {
      for (int i = 0; i < call.arguments().size(); i++) {
        String name = call.argumentNames().get(i).toLowerCase(Locale.ROOT);
        fields.put(name, read(call.arguments().get(i), scope));
      }
    }
    return fields;
  }

  /**
   * Returns the lineage of each field of {@code CASE WHEN … THEN [struct_pack(…)] … END}, which is
   * how the query of a MERGE chooses a row. Empty for any other expression.
   */
  private Map<String, ValueLineage> fieldsOfCase(Expr.Case choice, Scope scope) {
    Map<String, ValueLineage> all = new HashMap<>();
    for (Expr result : choice.results()) {
      if (result instanceof Expr.Literal) {
        continue;
      }
      Expr element = onlyArgument("list_value", result);
      Map<String, ValueLineage> fields = element == null ? Map.of() : fields(element, scope);
      if (fields.isEmpty()) {
        return Map.of();
      }
      fields.forEach((name, lineage) -> all.merge(name, lineage, ValueLineage::union));
    }
    return all;
  }

  private static @Nullable Expr onlyArgument(String function, Expr expression) {
    return expression instanceof Expr.Call call
            && call.name().equals(function)
            && call.arguments().size() == 1
        ? call.arguments().getFirst()
        : null;
  }
}
