package dev.weir.content.query;

import dev.weir.crds.query.FilterOperator;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates filters on fields. */
public final class QueryFilters {
  private QueryFilters() {}

  /** Returns a filter whose operator takes no argument. */
  public static QueryFilter of(String field, FilterOperator operator) {
    return list(field, operator, List.of(), false);
  }

  /** Returns a filter whose operator takes values. */
  public static QueryFilter list(
      String field, FilterOperator operator, List<String> values, boolean withNull) {
    return new QueryFilter(
        field, null, null, null, operator, values, withNull ? true : null, null, null, null);
  }

  /** Returns a filter whose operator takes bounds. */
  public static QueryFilter range(
      String field, FilterOperator operator, @Nullable String min, @Nullable String max) {
    return new QueryFilter(field, null, null, null, operator, List.of(), null, min, max, null);
  }

  /** Returns a filter on the groups of a dimension. */
  static QueryFilter groups(
      QueryDimension dimension, FilterOperator operator, List<@Nullable String> groups) {
    List<String> values = groups.stream().filter(Objects::nonNull).toList();
    return new QueryFilter(
        dimension.field(),
        null,
        dimension.grain(),
        dimension.binWidth(),
        operator,
        values,
        values.size() < groups.size() ? true : null,
        null,
        null,
        null);
  }

  /** Returns the same condition on another field. */
  public static QueryFilter onField(QueryFilter filter, String field) {
    return new QueryFilter(
        field,
        null,
        filter.grain(),
        filter.binWidth(),
        filter.operator(),
        filter.values(),
        filter.withNull(),
        filter.min(),
        filter.max(),
        filter.group());
  }

  /** Returns the same condition in another OR group, or in none. */
  public static QueryFilter inGroup(QueryFilter filter, @Nullable String group) {
    return new QueryFilter(
        filter.field(),
        filter.measure(),
        filter.grain(),
        filter.binWidth(),
        filter.operator(),
        filter.values(),
        filter.withNull(),
        filter.min(),
        filter.max(),
        group);
  }

  /** Splits filters into clauses that must all hold. A clause holds if any of its filters does. */
  public static List<List<QueryFilter>> clauses(List<QueryFilter> filters) {
    Map<Object, List<QueryFilter>> clauses = new LinkedHashMap<>();
    for (QueryFilter filter : filters) {
      Object key = filter.group() == null ? clauses.size() : filter.group();
      clauses.computeIfAbsent(key, unused -> new ArrayList<>()).add(filter);
    }
    return List.copyOf(clauses.values());
  }

  /** Returns the SQL of each clause, safe to combine with AND. */
  static List<String> conditions(List<QueryFilter> filters, Function<QueryFilter, String> sql) {
    return clauses(filters).stream()
        .map(
            clause ->
                clause.size() == 1
                    ? sql.apply(clause.getFirst())
                    : clause.stream().map(sql).collect(Collectors.joining(" OR ", "(", ")")))
        .toList();
  }
}
