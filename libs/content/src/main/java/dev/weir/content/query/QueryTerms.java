package dev.weir.content.query;

import dev.weir.crds.query.Grain;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.StructuredQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The dimensions, measures and conditions of a query as SQL over its source.
 *
 * <p>An earlier period is computed by moving the time field forward, in the dimensions and in the
 * filters alike. Its groups then have the keys of the periods that they are compared with, so gaps
 * need no special case, and a date filter does not cut off the first period's predecessor.
 */
final class QueryTerms {
  private final StructuredQuery query;
  private final SourceSql fields;
  private final List<String> measures;

  /** Resolves every term, so that {@code fields} knows all joins afterwards. */
  QueryTerms(StructuredQuery query, SourceSql fields) {
    this.query = query;
    this.fields = fields;
    this.measures = query.measures().stream().map(fields::measure).toList();
    query.dimensions().forEach(dimension -> fields.field(dimension.field()));
    query.fieldFilters().forEach(filter -> fields.field(filter.field()));
  }

  /** Returns the dimensions, for the rows of {@code periodsBack} periods earlier. */
  List<String> dimensions(int periodsBack) {
    return query.dimensions().stream()
        .map(
            one ->
                BucketSql.of(
                    value(one.field(), one.grain(), periodsBack), one.grain(), one.binWidth()))
        .toList();
  }

  String measure(int index) {
    return measures.get(index);
  }

  /**
   * Returns a measure that is used to filter, rank or sort groups.
   *
   * @param name null for the first measure
   */
  String plainMeasure(@Nullable String name) {
    return measure(name == null ? 0 : QueryRules.measure(query, name));
  }

  String where(int periodsBack) {
    return clause(
        "WHERE",
        "\n  AND ",
        query.fieldFilters().stream()
            .map(
                filter ->
                    fields.condition(filter, value(filter.field(), filter.grain(), periodsBack)))
            .toList());
  }

  String having() {
    List<String> conditions = new ArrayList<>();
    for (QueryFilter filter : query.filters()) {
      if (filter.measure() != null) {
        if (query.measures().get(QueryRules.measure(query, filter.measure())).calculation()
            != null) {
          throw QueryErrors.invalid(
              "The measure '" + filter.measure() + "' has a calculation and cannot be filtered.",
              "Add the measure without the calculation, and filter on that.");
        }
        conditions.add(fields.condition(filter, plainMeasure(filter.measure())));
      }
    }
    return clause("HAVING", "\n  AND ", conditions);
  }

  private String value(String field, @Nullable Grain grain, int periodsBack) {
    String value = fields.field(field).sql();
    if (periodsBack == 0 || (grain != null && !grain.isPeriod())) {
      return value;
    }
    QueryDimension time = query.dimensions().get(QueryRules.findTimeAxis(query).orElseThrow());
    return time.field().equalsIgnoreCase(field)
        ? BucketSql.shift(value, Objects.requireNonNull(time.grain()), periodsBack)
        : value;
  }

  static String select(List<String> columns) {
    return "SELECT\n  " + String.join(",\n  ", columns) + "\n";
  }

  /** Returns a clause on a new line, or an empty string if it has no terms. */
  static String clause(String keyword, String separator, List<String> terms) {
    return terms.isEmpty() ? "" : "\n" + keyword + " " + String.join(separator, terms);
  }

  static String sortKey(String value, @Nullable Boolean descending) {
    return value + (Boolean.TRUE.equals(descending) ? " DESC" : "") + " NULLS LAST";
  }
}
