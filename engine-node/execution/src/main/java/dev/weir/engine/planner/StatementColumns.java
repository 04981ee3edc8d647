package dev.weir.engine.planner;

import dev.weir.contracts.filter.TableFilter;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.PolicySources;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSource;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Expr;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Finds the columns that a statement may read from each table, directly or through views, row
 * filters, masks and request filters. Errs on the side of too many.
 */
public final class StatementColumns {
  private final Resolution resolution;
  private final Function<String, @Nullable ParsedStatement> policyParser;
  private final Map<RelationKey, Set<Integer>> columns = new HashMap<>();

  private StatementColumns(
      Resolution resolution, Function<String, @Nullable ParsedStatement> policyParser) {
    this.resolution = resolution;
    this.policyParser = policyParser;
  }

  /**
   * Returns the needed columns of each table.
   *
   * @param filters the request's filters, by relation
   * @param policyParser returns the syntax tree of {@code SELECT (expression)}, or null for an
   *     invalid expression
   * @return field IDs of the top-level columns, by relation
   */
  public static Map<RelationKey, Set<Integer>> of(
      ParsedStatement statement,
      String defaultNamespace,
      Resolution resolution,
      Map<RelationKey, List<TableFilter>> filters,
      Function<String, @Nullable ParsedStatement> policyParser) {
    StatementColumns reader = new StatementColumns(resolution, policyParser);
    reader.readAll(statement, defaultNamespace);
    reader.readRestrictions(filters);
    PolicySources.forEachQuery(resolution, policyParser, reader::read);
    return reader.columns;
  }

  /**
   * Returns the names of the needed columns, excluding those that only row filters and masks read.
   *
   * @return column names by table name, {@code namespace.table}
   */
  public static Map<String, List<String>> names(
      ParsedStatement statement, String defaultNamespace, Resolution resolution) {
    StatementColumns reader = new StatementColumns(resolution, unused -> null);
    reader.readAll(statement, defaultNamespace);
    Map<String, List<String>> names = new TreeMap<>();
    reader.columns.forEach(
        (key, ids) -> {
          if (resolution.relations().get(key) instanceof ResolvedSource table) {
            List<String> named =
                table.schema().columns().stream()
                    .filter(field -> ids.contains(field.fieldId()))
                    .map(NestedField::name)
                    .toList();
            // A table may be read at several snapshots.
            names.merge(
                table.name().toString(),
                named,
                (some, more) -> Stream.concat(some.stream(), more.stream()).distinct().toList());
          }
        });
    return names;
  }

  private void readAll(ParsedStatement statement, String defaultNamespace) {
    read(statement, table -> resolution.key(table, defaultNamespace, resolution.defaultPin()));
    for (ResolvedView view : resolution.views()) {
      read(view.definition().statement(), table -> resolution.key(table, view));
    }
    if (!resolution.macros().isEmpty()) {
      readArguments(statement);
    }
  }

  /** DuckDB binds an argument inside the macro, where its names can mean the macro's columns. */
  private void readArguments(ParsedStatement statement) {
    List<Expr> arguments =
        Stream.concat(
                Stream.of(statement),
                resolution.views().stream().map(view -> view.definition().statement()))
            .flatMap(query -> query.tables().keySet().stream())
            .filter(Expr.Call.class::isInstance)
            .flatMap(call -> call.findAll(Expr.class).stream())
            .toList();
    boolean unnamed =
        arguments.stream()
            .anyMatch(each -> each instanceof Expr.Star || each instanceof Expr.Positional);
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (Expr argument : arguments) {
      if (argument instanceof Expr.Column column) {
        names.addAll(column.path());
      }
    }
    for (ResolvedView macro : resolution.macros()) {
      for (TableReference table : macro.definition().statement().references()) {
        boolean whole =
            unnamed || names.contains(table.alias()) || names.contains(table.path().getLast());
        add(resolution.key(table, macro), column -> whole || names.contains(column));
      }
    }
  }

  private void read(ParsedStatement statement, Function<TableReference, RelationKey> keys) {
    NeededColumns needed = NeededColumns.of(statement);
    statement.tables().forEach((node, table) -> add(keys.apply(table), needed.of(node)));
  }

  private void readRestrictions(Map<RelationKey, List<TableFilter>> filters) {
    resolution
        .relations()
        .forEach(
            (key, relation) -> {
              for (TableFilter filter : filters.getOrDefault(key, List.of())) {
                add(key, filter.column()::equalsIgnoreCase);
              }
              relation.policy().getRowFiltersList().forEach(filter -> addExpression(key, filter));
              relation
                  .policy()
                  .getColumnMasksMap()
                  .values()
                  .forEach(mask -> addExpression(key, mask));
            });
  }

  private void addExpression(RelationKey key, String expression) {
    ParsedStatement parsed = policyParser.apply(expression);
    add(key, parsed == null ? column -> true : NeededColumns.of(parsed)::isNamed);
  }

  private void add(RelationKey key, Predicate<String> needed) {
    if (resolution.relations().get(key) instanceof ResolvedSource table) {
      Set<Integer> ids = columns.computeIfAbsent(key, absent -> new HashSet<>());
      for (NestedField field : table.schema().columns()) {
        if (needed.test(field.name())) {
          ids.add(field.fieldId());
        }
      }
    }
  }
}
