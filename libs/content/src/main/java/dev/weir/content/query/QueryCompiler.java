package dev.weir.content.query;

import dev.weir.crds.chart.FormatKind;
import dev.weir.crds.chart.ValueFormat;
import dev.weir.crds.model.CalculatedColumn;
import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.Calculation;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.QuerySort;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.sql.SqlText;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compiles structured queries to DuckDB SQL. Compilation reads no catalog, so the gateway alone
 * resolves names and applies the caller's privileges. Pure functions.
 */
public final class QueryCompiler {
  private static final ValueFormat PERCENT = new ValueFormat(FormatKind.PERCENT, null, null, false);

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
    return compile(query, source, new SourceSql(source, calendar), options.labels());
  }

  /**
   * Returns whether the statement reads rows that the query's filters exclude: earlier periods, or
   * the dates that show where the data ends. A filter that is applied to the table itself would
   * remove those rows, so it must become a filter of the query.
   */
  public static boolean readsBeyondFilters(StructuredQuery query) {
    return !query.listsRows()
        && (QueryRules.findTimeAxis(query).isPresent()
            || query.measures().stream()
                .anyMatch(one -> one.calculation() != null && one.calculation().looksBack()));
  }

  /** Like {@link #compile}, but writes "Other" and "Total" into the cells of those rows. */
  public static CompiledQuery compileForFile(
      StructuredQuery query, QuerySource source, QueryCalendar calendar) {
    return compile(query, source, new SourceSql(source, calendar), true);
  }

  private static CompiledQuery compile(
      StructuredQuery query, QuerySource source, SourceSql fields, boolean labels) {
    QueryRules.check(query);
    QueryTerms terms = new QueryTerms(query, fields);
    String sql =
        needsSeveralPasses(query)
            ? new ResultSql(query, terms, fields, labels).write()
            : singlePass(query, source, terms, fields);
    return new CompiledQuery(
        sql + (query.limit() == null ? "" : "\nLIMIT " + query.limit()),
        formats(query, source),
        Map.of(),
        List.of(),
        additive(query, source),
        fields.usedJoins());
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
    CompiledQuery unused = compile(query, source, fields, false);
    return fields.usedSource();
  }

  /**
   * Returns whether an aggregate over the field would be multiplied by a join.
   *
   * @throws WeirException BAD_REQUEST if the field is an invalid calculated column
   */
  public static boolean fansOut(QuerySource source, String field) {
    return new SourceSql(source, QueryCalendar.iso(LocalDate.EPOCH)).field(field).fansOut();
  }

  /** Lists caveats about a valid model's measures and calculated columns, one sentence each. */
  public static List<String> listWarnings(QuerySource source) {
    return List.of();
  }

  private static List<String> additive(StructuredQuery query, QuerySource source) {
    return query.measures().stream()
        .filter(
            measure -> {
              Aggregate aggregate =
                  measure.measure() == null
                      ? measure.aggregate()
                      : source.measures().get(source.indexOfMeasure(measure.measure())).aggregate();
              return measure.calculation() == null
                  && (aggregate == Aggregate.SUM || aggregate == Aggregate.COUNT);
            })
        .map(QueryMeasure::columnName)
        .toList();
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
    return BucketSql.sortKey(
        terms.dimensions(0).get(dimension), query.dimensions().get(dimension).grain());
  }

  private static Map<String, ValueFormat> formats(StructuredQuery query, QuerySource source) {
    Map<String, ValueFormat> formats = new LinkedHashMap<>();
    for (QueryMeasure measure : query.measures()) {
      ValueFormat format =
          measure.measure() == null
              ? null
              : source.measures().get(source.indexOfMeasure(measure.measure())).format();
      if (measure.calculation() == Calculation.SHARE
          || measure.calculation() == Calculation.PERCENT_CHANGE) {
        formats.put(measure.columnName(), PERCENT);
      } else if (format != null) {
        formats.put(measure.columnName(), format);
      }
    }
    return formats;
  }
}
