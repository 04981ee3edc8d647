package dev.weir.engine.planner;

import dev.weir.contracts.filter.TableFilter;
import dev.weir.engine.analyzer.parse.MacroSignature;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.PolicySources;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSource;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Derives a pruning predicate for each table of a statement from WHERE and ON clauses, including
 * those in views, and from row filters and request filters. The predicates of multiple references
 * to one table are combined with OR.
 */
public final class TablePredicates {
  private final Resolution resolution;
  private final List<@Nullable Object> parameters;
  private final Function<String, @Nullable ParsedStatement> policyParser;
  private final Map<RelationKey, Expression> predicates = new HashMap<>();

  /** The parameters of the macro that is being read, which hide columns of the same name. */
  private List<String> macroParameters = List.of();

  private TablePredicates(
      Resolution resolution,
      List<@Nullable Object> parameters,
      Function<String, @Nullable ParsedStatement> policyParser) {
    this.resolution = resolution;
    this.parameters = parameters;
    this.policyParser = policyParser;
  }

  /**
   * Derives the predicates.
   *
   * @param filters the request's filters, by relation
   * @param policyParser returns the syntax tree of {@code SELECT (row filter)}, or null for an
   *     invalid filter
   * @return a predicate for each table; {@code alwaysTrue} if nothing can be pruned
   */
  public static Map<RelationKey, Expression> of(
      ParsedStatement statement,
      String defaultNamespace,
      Resolution resolution,
      List<@Nullable Object> parameters,
      Map<RelationKey, List<TableFilter>> filters,
      Function<String, @Nullable ParsedStatement> policyParser) {
    TablePredicates reader = new TablePredicates(resolution, parameters, policyParser);
    reader.read(
        statement, table -> resolution.key(table, defaultNamespace, resolution.defaultPin()));
    PolicySources.forEachQuery(resolution, policyParser, reader::read);
    for (ResolvedView view : resolution.views()) {
      MacroSignature macro = view.definition().macro();
      reader.macroParameters = macro == null ? List.of() : macro.names();
      reader.read(view.definition().statement(), table -> resolution.key(table, view));
    }
    reader.restrict(filters);
    reader.predicates.replaceAll(
        (key, predicate) ->
            resolution.relations().get(key) instanceof ResolvedTable table
                ? StoredPredicates.retain(predicate, table)
                : predicate);
    return reader.predicates;
  }

  private void read(ParsedStatement statement, Function<TableReference, RelationKey> keys) {
    Map<Node, Expression> found = new IdentityHashMap<>();
    for (Query.Select select : statement.root().findAll(Query.Select.class)) {
      readSelect(select, statement, keys, found);
    }
    Map<RelationKey, List<Expression>> uses = new HashMap<>();
    for (Map.Entry<Node, TableReference> entry : statement.tables().entrySet()) {
      RelationKey key = keys.apply(entry.getValue());
      Expression expression = found.getOrDefault(entry.getKey(), Expressions.alwaysTrue());
      uses.computeIfAbsent(key, unused -> new ArrayList<>()).add(expression);
    }
    uses.forEach(
        (key, each) ->
            predicates.merge(
                key, BalancedPredicates.combine(each, Expressions::or), Expressions::or));
  }

  private void readSelect(
      Query.Select select,
      ParsedStatement statement,
      Function<TableReference, RelationKey> keys,
      Map<Node, Expression> found) {
    FromClause from = FromClause.of(select);
    for (FromItem item : from.items()) {
      TableReference reference = statement.tables().get(item);
      if (reference == null
          || !(resolution.relations().get(keys.apply(reference)) instanceof ResolvedSource table)
          || !item.columnAliases().isEmpty()) {
        continue;
      }
      ColumnScope scope = scope(from, item, table, statement, keys);
      PredicateReader reader = new PredicateReader(scope, parameters);
      Expression all = Expressions.alwaysTrue();
      for (Expr condition : from.conditionsOf(item)) {
        all = Expressions.and(all, reader.read(condition));
      }
      found.put(item, all);
    }
  }

  /**
   * Returns a scope that resolves only the names that unambiguously refer to a column of {@code
   * table} in this FROM clause.
   */
  private ColumnScope scope(
      FromClause from,
      FromItem item,
      ResolvedSource table,
      ParsedStatement statement,
      Function<TableReference, RelationKey> keys) {
    return names -> {
      String column = names.getLast();
      boolean matches =
          names.size() == 1
              ? !from.isMerged(column)
                  && from.items().stream()
                      .noneMatch(
                          other -> other != item && hasColumn(other, column, statement, keys))
              : names.size() == 2
                  && from.items().stream()
                      .allMatch(
                          other ->
                              (other == item) == other.label().equalsIgnoreCase(names.getFirst()));
      return matches && macroParameters.stream().noneMatch(names.getFirst()::equalsIgnoreCase)
          ? visible(table, column)
          : null;
    };
  }

  private boolean hasColumn(
      FromItem item,
      String column,
      ParsedStatement statement,
      Function<TableReference, RelationKey> keys) {
    TableReference reference = statement.tables().get(item);
    // Only tables need to be checked. If another FROM item, such as a subquery, has a column of the
    // same name, DuckDB rejects the reference as ambiguous.
    return reference != null
        && resolution.relations().get(keys.apply(reference)) instanceof ResolvedSource table
        && table.schema().caseInsensitiveFindField(column) != null;
  }

  /**
   * Returns the table's column, or null if it does not exist or is masked. A masked column cannot
   * be used to skip files, because the statement does not see its stored values.
   */
  private static @Nullable NestedField visible(ResolvedSource table, String column) {
    boolean masked =
        table.policy().getColumnMasksMap().keySet().stream().anyMatch(column::equalsIgnoreCase);
    return masked
        ? null
        : table.schema().columns().stream()
            .filter(field -> field.name().equalsIgnoreCase(column))
            .findFirst()
            .map(field -> comparable(table, field))
            .orElse(null);
  }

  /**
   * Returns the column with the type to use in pushed-down comparisons. A UUID column of an
   * external table is treated as a string. UUID columns of Iceberg tables are unchanged and are not
   * used to skip files.
   */
  private static NestedField comparable(ResolvedSource table, NestedField field) {
    return table instanceof ResolvedExternalTable && field.type().typeId() == Type.TypeID.UUID
        ? NestedField.optional(field.fieldId(), field.name(), Types.StringType.get())
        : field;
  }

  private void restrict(Map<RelationKey, List<TableFilter>> filters) {
    resolution
        .relations()
        .forEach(
            (key, relation) -> {
              if (relation instanceof ResolvedSource table) {
                Expression all = rowFilter(table);
                for (TableFilter filter : filters.getOrDefault(key, List.of())) {
                  NestedField column = visible(table, filter.column());
                  if (column != null) {
                    all = Expressions.and(all, FilterPredicate.of(filter, column));
                  }
                }
                predicates.merge(key, all, Expressions::and);
              }
            });
  }

  private Expression rowFilter(ResolvedSource table) {
    if (table.policy().getRowFiltersCount() == 0) {
      return Expressions.alwaysTrue();
    }
    // A row filter reads the stored values, even of masked columns.
    ColumnScope scope =
        names ->
            names.size() != 1
                ? null
                : table.schema().columns().stream()
                    .filter(field -> field.name().equalsIgnoreCase(names.getFirst()))
                    .findFirst()
                    .orElse(null);
    List<Expression> any = new ArrayList<>();
    for (String filter : table.policy().getRowFiltersList()) {
      ParsedStatement parsed = policyParser.apply(filter);
      any.add(
          parsed == null
              ? Expressions.alwaysTrue()
              : new PredicateReader(scope, List.of()).read(parsed.root().loneExpression()));
    }
    return any.stream().reduce(Expressions.alwaysFalse(), Expressions::or);
  }
}
