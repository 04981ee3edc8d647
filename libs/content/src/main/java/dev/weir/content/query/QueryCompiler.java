package dev.weir.content.query;

import dev.weir.contracts.error.WeirException;
import dev.weir.crds.model.CalculatedColumn;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.QuerySort;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.sql.SqlText;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compiles structured queries to DuckDB SQL. Compilation reads no catalog, so the gateway alone
 * resolves names and applies the caller's privileges. Pure functions.
 */
public final class QueryCompiler {
  /** The cause with which a statement fails if it would generate too many periods and series. */
  public static final String GRID_TOO_LARGE =
      "The calculation needs more than 100,000 combinations of periods and series";

  public static final String GRID_HINT =
      "Use a coarser time grain, a shorter date range or fewer series.";

  private QueryCompiler() {}

  /**
   * Compiles a query that conforms to its schema.
   *
   * @param calendar resolves relative dates
   * @throws WeirException BAD_REQUEST if the query or the part of the model that it uses is invalid
   */
  public static CompiledQuery compile(
      StructuredQuery query, QuerySource source, QueryCalendar calendar) {
    return compile(query, source, calendar, ResultOptions.PLAIN);
  }

  /** Like {@link #compile}, for a result in another form. */
  public static CompiledQuery compile(
      StructuredQuery query, QuerySource source, QueryCalendar calendar, ResultOptions options) {
    return compile(query, source, new SourceSql(source, calendar), options);
  }

  /**
   * Returns whether the statement reads rows that the query's filters exclude: earlier periods, or
   * the dates that show where the data ends. A filter that is applied to the table itself would
   * remove those rows, so it must become a filter of the query.
   */
  public static boolean readsBeyondFilters(StructuredQuery query) {
    return !query.listsRows()
        && (QueryRules.findTimeAxis(query).isPresent() || QueryRules.looksBack(query));
  }

  /**
   * Returns the filters that a comparison adds to a query: an open date range ends today. A derived
   * query without the comparison, such as a drill-down, needs them to read the same rows.
   */
  public static List<QueryFilter> impliedFilters(StructuredQuery query, QueryCalendar calendar) {
    return TimeAxis.find(query, calendar).map(axis -> axis.impliedFilters(query)).orElse(List.of());
  }

  /** Returns whether a measure is compared with an earlier period or date range. */
  public static boolean comparesPeriods(StructuredQuery query) {
    return !QueryRules.listComparedPeriods(query).isEmpty();
  }

  /** Returns whether the rows of a query are periods, some of which may be incomplete. */
  public static boolean groupsByPeriod(StructuredQuery query) {
    return !query.listsRows() && QueryRules.findTimeAxis(query).isPresent();
  }

  private static CompiledQuery compile(
      StructuredQuery query, QuerySource source, SourceSql fields, ResultOptions options) {
    QueryRules.check(query);
    QueryTerms terms = new QueryTerms(query, fields);
    boolean drawsPeriods =
        terms.axis() != null && (options.markIncomplete() || options.fillPeriods());
    String sql =
        drawsPeriods || needsSeveralPasses(query)
            ? new ResultSql(query, terms, fields, options).write()
            : singlePass(query, source, terms, fields);
    return new CompiledQuery(
        sql + (query.limit() == null ? "" : "\nLIMIT " + query.limit()),
        QueryPresentation.formats(query, source, fields.traits()),
        QueryPresentation.titles(query, source),
        QueryNotices.list(query, terms, fields, options),
        QueryPresentation.additive(query, source),
        fields.usedJoins(),
        QueryNotices.listComparedRanges(query, terms.axis()));
  }

  /**
   * Returns the source without the joins, calculated columns and measures that a query does not
   * use, directly or indirectly.
   *
   * @throws WeirException as {@link #compile}
   */
  public static QuerySource usedSource(
      StructuredQuery query, QuerySource source, QueryCalendar calendar) {
    SourceSql fields = new SourceSql(source, calendar);
    CompiledQuery unused = compile(query, source, fields, ResultOptions.PLAIN);
    return fields.usedSource();
  }

  /**
   * Returns whether a field takes its values from joined tables.
   *
   * @throws WeirException BAD_REQUEST if the field is an invalid calculated column
   */
  public static boolean fansOut(QuerySource source, String field) {
    return new SourceSql(source, QueryCalendar.iso(LocalDate.EPOCH)).field(field).fansOut();
  }

  private static boolean needsSeveralPasses(StructuredQuery query) {
    return query.totals() != null
        || query.dimensions().stream().anyMatch(dimension -> dimension.top() != null)
        || query.measures().stream().anyMatch(measure -> measure.calculation() != null)
        || query.sort().stream().anyMatch(key -> key.total() != null);
  }

  private static String singlePass(
      StructuredQuery query, QuerySource source, QueryTerms terms, SourceSql fields) {
    List<String> groups = terms.dimensions(0);
    List<String> columns = new ArrayList<>();
    for (int i = 0; i < groups.size(); i++) {
      columns.add(groups.get(i) + " AS " + SqlText.name(query.dimensions().get(i).columnName()));
    }
    for (QueryMeasure measure : query.measures()) {
      columns.add(fields.measure(measure) + " AS " + SqlText.name(measure.columnName()));
    }
    boolean everyColumn = columns.isEmpty();
    List<String> selected = everyColumn ? everyColumn(query, source, fields) : columns;
    List<String> order = new ArrayList<>();
    for (QuerySort key : query.sort()) {
      order.add(
          QueryTerms.sortKey(
              everyColumn ? fields.field(key.by()).sql() : sortValue(query, terms, key.by()),
              key.descending()));
    }
    if (!query.listsRows()) {
      query.dimensions().stream()
          .filter(
              dimension ->
                  query.sort().stream().noneMatch(key -> key.by().equals(dimension.columnName())))
          .forEach(
              dimension ->
                  order.add(
                      QueryTerms.sortKey(sortValue(query, terms, dimension.columnName()), false)));
    }
    return fields.with(Map.of())
        + QueryTerms.select(selected)
        + fields.from()
        + terms.where(0)
        + QueryTerms.clause("GROUP BY", ", ", query.listsRows() ? List.of() : groups)
        + terms.having()
        + QueryTerms.clause("ORDER BY", ", ", order);
  }

  /** Returns the base columns, the calculated columns, and the joined columns that are filtered. */
  private static List<String> everyColumn(
      StructuredQuery query, QuerySource source, SourceSql fields) {
    Stream<String> named =
        Stream.concat(
            query.fieldFilters().stream()
                .map(QueryFilter::field)
                .filter(field -> source.indexOfJoinedField(field) >= 0),
            source.columns().stream().map(CalculatedColumn::name));
    return Stream.concat(
            Stream.of(fields.baseAlias() + ".*"),
            named.distinct().map(field -> fields.field(field).sql() + " AS " + SqlText.name(field)))
        .toList();
  }

  private static String sortValue(StructuredQuery query, QueryTerms terms, String name) {
    int measure = QuerySource.indexOf(query.measures(), QueryMeasure::columnName, name);
    if (measure >= 0) {
      return terms.measure(measure);
    }
    int dimension = QueryRules.dimension(query, name);
    return terms.sortValue(dimension, terms.dimensions(0).get(dimension));
  }
}
