package dev.weir.content.query;

import dev.weir.crds.query.Grain;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.StructuredQuery;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The dimensions, measures and conditions of a query as SQL over its source.
 *
 * <p>An earlier period is computed by moving the time field forward, in the dimensions and in the
 * filters alike. Its groups then have the keys of the periods that they are compared with, so gaps
 * need no special case, and a date filter does not cut off the first period's predecessor. Rows
 * that move past the end of the data are dropped, so an incomplete period is compared with an equal
 * part.
 */
final class QueryTerms {
  private final StructuredQuery query;
  private final SourceSql fields;
  private final List<String> measures;
  private final @Nullable TimeAxis axis;

  /** Resolves every term, so that {@code fields} knows all joins afterwards. */
  QueryTerms(StructuredQuery query, SourceSql fields) {
    this.query = query;
    this.fields = fields;
    this.measures = query.measures().stream().map(fields::measure).toList();
    query.dimensions().forEach(dimension -> fields.field(dimension.field()));
    query.fieldFilters().forEach(filter -> fields.field(filter.field()));
    this.axis = TimeAxis.find(query, fields.calendar()).orElse(null);
  }

  @Nullable TimeAxis axis() {
    return axis;
  }

  /** Returns the dimensions, for the rows of {@code periodsBack} periods earlier. */
  List<String> dimensions(int periodsBack) {
    return query.dimensions().stream()
        .map(
            one ->
                BucketSql.of(
                    value(one.field(), one.grain(), periodsBack),
                    one.grain(),
                    one.binWidth(),
                    fields.calendar()))
        .toList();
  }

  /** Returns the expression by which a dimension's values are in their natural order. */
  String sortValue(int dimension, String value) {
    return BucketSql.sortKey(value, query.dimensions().get(dimension).grain(), fields.calendar());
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
    List<String> conditions = new ArrayList<>(conditions(query.fieldFilters(), periodsBack));
    if (periodsBack > 0) {
      String limit =
          axis.isRange()
              ? "coalesce(%s, %s)"
                  .formatted(ExtentSql.THROUGH, TimeRange.before(TimeRange.sql(axis.range().end())))
              : GridSql.LIMIT;
      String moved = value(axis.field(), null, periodsBack);
      conditions.add(moved + " <= " + limit);
      if (!axis.isRange()) {
        conditions.add(ExtentSql.outsideRestOfPresent(axis, moved));
      }
    } else if (axis != null) {
      conditions.addAll(conditions(axis.impliedFilters(query), 0));
    }
    return clause("WHERE", "\n  AND ", conditions);
  }

  /** Returns the conditions of filters on fields, which must all hold. */
  List<String> conditions(List<QueryFilter> filters, int periodsBack) {
    return QueryFilters.conditions(filters, filter -> condition(filter, periodsBack));
  }

  private String condition(QueryFilter filter, int periodsBack) {
    String condition = fields.condition(filter, value(filter.field(), filter.grain(), periodsBack));
    if (periodsBack == 0 || !CalendarFields.selectsYears(filter, axis)) {
      return condition;
    }
    // A column that holds the year of the axis in every row moves with it. A fiscal year differs
    // by at most 1, and can only be moved by whole years.
    String year = "TRY_CAST(CAST(" + fields.field(filter.field()).sql() + " AS VARCHAR) AS BIGINT)";
    String offset = "%s - year(%s)".formatted(year, value(axis.field(), null, 0));
    String moved = "(%s + year(%s))".formatted(offset, value(axis.field(), null, periodsBack));
    return "CASE WHEN (SELECT max(abs(%s)) %s) <= %s THEN %s ELSE %s END"
        .formatted(
            offset,
            fields.from(),
            axis.spansWholeYears(periodsBack) ? 1 : 0,
            fields.condition(filter, moved),
            condition);
  }

  String having() {
    List<QueryFilter> filters =
        query.filters().stream().filter(filter -> filter.measure() != null).toList();
    return clause("HAVING", "\n  AND ", QueryFilters.conditions(filters, this::groupCondition));
  }

  private String groupCondition(QueryFilter filter) {
    if (query.measures().get(QueryRules.measure(query, filter.measure())).calculation() != null) {
      throw QueryErrors.invalid(
          "The measure '" + filter.measure() + "' has a calculation and cannot be filtered.",
          "Add the measure without the calculation, and filter on that.");
    }
    return fields.condition(filter, plainMeasure(filter.measure()));
  }

  private String value(String field, @Nullable Grain grain, int periodsBack) {
    String value = fields.field(field).sql();
    return periodsBack > 0 && axis.isOn(field) && axis.moves(grain)
        ? axis.shift(value, periodsBack)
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
