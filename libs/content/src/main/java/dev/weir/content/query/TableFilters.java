package dev.weir.content.query;

import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.crds.model.ModelJoin;
import dev.weir.crds.query.FilterOperator;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.sql.FractionalBins;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts between the table filters of a dashboard and the filters of a structured query. */
public final class TableFilters {
  private static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

  private TableFilters() {}

  /**
   * A structured query with the filters of a dashboard.
   *
   * @param filters the filters that the gateway applies to the tables
   */
  public record Filtered(StructuredQuery query, List<TableFilter> filters) {}

  /**
   * Applies table filters to a query. A filter on a joined table becomes a condition of the query,
   * which adds the join if the query does not use it.
   *
   * @param namespace resolves the unqualified table names of the filters
   * @param inline whether to also convert the filters that the gateway could apply
   */
  public static Filtered apply(
      StructuredQuery query,
      QuerySource source,
      List<TableFilter> filters,
      String namespace,
      boolean inline) {
    boolean convertsAll = inline || QueryCompiler.readsBeyondFilters(query);
    List<QueryFilter> conditions = new ArrayList<>();
    List<TableFilter> remaining = new ArrayList<>();
    for (TableFilter filter : filters) {
      ModelRoles roles = new ModelRoles(source, TableName.of(filter.table(), namespace));
      FilterReach reach = Objects.requireNonNullElse(filter.reach(), FilterReach.of(""));
      ModelRoles.Choice choice = roles.choose(reach);
      if (roles.names().isEmpty()) {
        remaining.add(filter);
      } else if (roles.isOnlyBase() && !convertsAll && !choice.prefixes().isEmpty()) {
        remaining.add(filter.withReach(null));
      } else {
        choice.fields(filter.column()).forEach(each -> conditions.add(toQueryFilter(each, filter)));
      }
      if (!choice.views().isEmpty()) {
        List<String> names = choice.views().stream().map(ModelJoin::name).toList();
        // Unless some roles were left out, the filter also reaches a base view over the table.
        remaining.add(
            names.equals(roles.names())
                ? filter
                : filter.withReach(
                    new FilterReach(reach.selection(), names, reach.effect(), null, List.of())));
        choice.views().forEach(join -> conditions.addAll(requireJoin(join, filter)));
      }
    }
    return new Filtered(query.withFilters(conditions), remaining);
  }

  /** Returns conditions that add a joined view to the query, so that the gateway can filter it. */
  private static List<QueryFilter> requireJoin(ModelJoin join, TableFilter filter) {
    String key = join.name() + "." + join.keys().getFirst().column();
    QueryFilter matched = QueryFilters.of(key, FilterOperator.IS_NOT_NULL);
    if (filter.reach() == null
        || (!filter.matchesNull() && filter.reach().effect() != FilterReach.Effect.MATCHES)) {
      return List.of(matched);
    }
    return Stream.of(matched, QueryFilters.of(key, FilterOperator.IS_NULL))
        .map(condition -> QueryFilters.inGroup(condition, "any-" + join.name()))
        .toList();
  }

  /** Returns the condition on a field that matches the same values as a table filter. */
  public static QueryFilter toQueryFilter(String field, TableFilter filter) {
    List<String> values =
        filter.values().stream()
            .filter(Objects::nonNull)
            .map(
                value ->
                    value instanceof BigDecimal number ? number.toPlainString() : value.toString())
            .toList();
    boolean withNull = values.size() < filter.values().size();
    boolean day = values.size() == 1 && DAY.matcher(values.getFirst()).matches();
    FilterOperator range = day ? FilterOperator.DATE_RANGE : FilterOperator.RANGE;
    return switch (filter.operator()) {
      case EQ, IN -> QueryFilters.list(field, FilterOperator.IN, values, withNull);
      case NONE_OF -> QueryFilters.list(field, FilterOperator.NOT_IN, values, withNull);
      case NE, NOT_IN -> QueryFilters.list(field, FilterOperator.NOT_IN, values, true);
      case GE -> QueryFilters.range(field, range, values.getFirst(), null);
      case LE -> QueryFilters.range(field, FilterOperator.RANGE, null, values.getFirst());
      case LT ->
          day
              ? QueryFilters.range(
                  field, range, null, LocalDate.parse(values.getFirst()).minusDays(1).toString())
              : QueryFilters.list(field, FilterOperator.LESS_THAN, values, false);
      case GT -> QueryFilters.list(field, FilterOperator.GREATER_THAN, values, false);
      case BETWEEN -> QueryFilters.range(field, range, values.get(0), values.get(1));
      case IS_NULL -> QueryFilters.of(field, FilterOperator.IS_NULL);
      case IS_NOT_NULL -> QueryFilters.of(field, FilterOperator.IS_NOT_NULL);
    };
  }

  /**
   * Converts a condition of {@link Marks} to filters on a table's column. Returns an empty list if
   * table filters cannot express it, as for a weekday.
   */
  public static List<TableFilter> fromMark(QueryFilter filter, QuerySource.TableColumn target) {
    BiFunction<TableFilter.Operator, List<@Nullable Object>, TableFilter> on =
        (operator, values) ->
            new TableFilter(target.table().text(), target.column(), operator, values);
    if (filter.binWidth() != null
        && filter.operator() == FilterOperator.IN
        && filter.values().size() == 1) {
      BigDecimal width = BigDecimal.valueOf(filter.binWidth());
      BigDecimal low =
          new BigDecimal(filter.values().getFirst()).subtract(FractionalBins.tolerance(width));
      return List.of(
          on.apply(TableFilter.Operator.GE, List.of(low)),
          on.apply(TableFilter.Operator.LT, List.of(low.add(width))));
    }
    if (filter.grain() != null || filter.binWidth() != null) {
      return List.of();
    }
    List<@Nullable Object> values = new ArrayList<>(filter.values());
    if (Boolean.TRUE.equals(filter.withNull())) {
      values.add(null);
    }
    return switch (filter.operator()) {
      case IN -> List.of(on.apply(TableFilter.Operator.IN, values));
      case NOT_IN -> List.of(on.apply(TableFilter.Operator.NONE_OF, values));
      case IS_NULL -> List.of(on.apply(TableFilter.Operator.IS_NULL, values));
      case LESS_THAN -> List.of(on.apply(TableFilter.Operator.LT, values));
      case RANGE -> List.of(on.apply(TableFilter.Operator.GE, List.of(filter.min())));
      case DATE_RANGE ->
          List.of(
              on.apply(TableFilter.Operator.GE, List.of(filter.min())),
              on.apply(
                  TableFilter.Operator.LT,
                  List.of(ConditionSql.sqlDate(LocalDate.parse(filter.max()).plusDays(1)))));
      default -> List.of();
    };
  }
}
