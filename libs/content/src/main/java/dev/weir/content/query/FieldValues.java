package dev.weir.content.query;

import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.FilterOperator;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.QuerySort;
import dev.weir.crds.query.StructuredQuery;
import java.util.List;
import java.util.stream.Stream;

/** Builds the query that lists the most frequent values of a field. */
public final class FieldValues {
  private FieldValues() {}

  /**
   * Returns a query with two columns: the value and its number of rows.
   *
   * @param context the source, and the filters that apply unless they, or an alternative in their
   *     OR group, are on the field itself
   * @param search case-insensitive substring that the values must contain; empty for all values
   */
  public static StructuredQuery query(
      StructuredQuery context, String field, String search, int limit) {
    Stream<QueryFilter> matching =
        search.isEmpty()
            ? Stream.empty()
            : Stream.of(QueryFilters.list(field, FilterOperator.CONTAINS, List.of(search), false));
    return context
        .select(
            List.of(new QueryDimension(field, "option_value", null, null, null)),
            List.of(
                new QueryMeasure(
                    Aggregate.COUNT, null, null, "option_rows", null, List.of(), null)),
            Stream.concat(
                    QueryFilters.clauses(context.fieldFilters()).stream()
                        .filter(
                            clause ->
                                clause.stream()
                                    .noneMatch(filter -> field.equalsIgnoreCase(filter.field())))
                        .flatMap(List::stream),
                    matching)
                .toList())
        .withOrder(List.of(new QuerySort("option_rows", null, true)), limit);
  }
}
