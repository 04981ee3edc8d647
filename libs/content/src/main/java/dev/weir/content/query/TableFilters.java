package dev.weir.content.query;

import dev.weir.contracts.query.TableFilter;
import dev.weir.crds.model.ModelJoin;
import dev.weir.crds.query.FilterOperator;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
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
   * Applies table filters to a query. The gateway applies a filter to the table itself, which on
   * the one side of a LEFT JOIN would blank the joined columns and retain the base rows. Such
   * filters therefore become conditions of the query.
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
    // A comparison reads earlier periods, which a filter on the table would remove.
    boolean compares =
        query.measures().stream()
            .map(QueryMeasure::calculation)
            .anyMatch(one -> one != null && one.comparesPeriods());
    List<QueryFilter> conditions = new ArrayList<>();
    List<TableFilter> remaining = new ArrayList<>();
    for (TableFilter filter : filters) {
      TableName table = TableName.of(filter.table(), namespace);
      List<String> fields = source.listFields(new QuerySource.TableColumn(table, filter.column()));
      List<ModelJoin> joins = source.listJoinsOver(table);
      if (!fields.isEmpty() && (inline || compares || !joins.isEmpty())) {
        fields.forEach(field -> conditions.add(toQueryFilter(field, filter)));
      } else {
        remaining.add(filter);
        // The table is behind a joined view, so the base rows must still have a match.
        joins.forEach(
            join ->
                conditions.add(
                    QueryFilters.of(
                        join.name() + "." + join.keys().getFirst().column(),
                        FilterOperator.IS_NOT_NULL)));
      }
    }
    return new Filtered(query.withFilters(conditions), remaining);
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
      BigDecimal low = new BigDecimal(filter.values().getFirst());
      return List.of(
          on.apply(TableFilter.Operator.GE, List.of(low)),
          on.apply(
              TableFilter.Operator.LT, List.of(low.add(BigDecimal.valueOf(filter.binWidth())))));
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
                  List.of(LocalDate.parse(filter.max()).plusDays(1).toString())));
      default -> List.of();
    };
  }
}
