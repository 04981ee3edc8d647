package dev.weir.content.sqlchart;

import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The structured query that the marks of a chart with hand-written SQL stand for. The analysis
 * recognizes a fixed set of forms and gives a reason for everything else, so it never guesses.
 *
 * @param query its dimensions are the result columns that hold a table's column, or its periods or
 *     bins; its filters are complete unless {@code noRows} is set, and its measures unless {@code
 *     noQuery} is set. Null if no table is known
 * @param noRows the reason why the rows of a mark cannot be selected; null if they can
 * @param noQuery the reason why the query cannot be grouped differently; null if it can
 * @param roles by lower-case name, the dimensions whose table is joined several times
 */
public record SqlChartQuery(
    @Nullable StructuredQuery query,
    @Nullable String noRows,
    @Nullable String noQuery,
    Map<String, ColumnRole> roles) {
  /** Longer statements are not analyzed, because the time grows with the square of the length. */
  private static final int TOKENS_MAX = 5_000;

  private static final String COMPLEX =
      "The chart's SQL is not a single SELECT that Weir can follow.";

  /** Analyzes a statement. */
  public static SqlChartQuery of(String sql) {
    TokenSpan tokens = TokenSpan.of(sql).withoutSemicolons();
    try {
      return Optional.of(new Select.Subquery(tokens, Map.of()))
          .filter(unused -> tokens.size() <= TOKENS_MAX)
          .flatMap(Select.Subquery::parse)
          .map(SqlChartQuery::of)
          .orElseGet(() -> new SqlChartQuery(null, COMPLEX, COMPLEX, Map.of()));
    } catch (SqlSyntaxException invalidEscape) {
      return new SqlChartQuery(null, COMPLEX, COMPLEX, Map.of());
    }
  }

  /** Returns the result columns by which a mark can filter other charts. */
  public List<QueryDimension> dimensions() {
    return query == null ? List.of() : query.dimensions();
  }

  private static SqlChartQuery of(Select select) {
    Optional<String> onlyTable = Relation.only(select).map(Relation::table);
    String table = onlyTable.orElse(null);
    List<QueryDimension> dimensions = new ArrayList<>();
    List<Select.Item> grouped = new ArrayList<>();
    List<Select.Item> others = new ArrayList<>();
    Map<String, ColumnRole> roles = new HashMap<>();
    for (Select.Item item : select.items()) {
      Optional<String> name = item.name().filter(found -> select.item(found).isPresent());
      TracedColumn traced = TracedColumn.of(item.expression(), select).orElse(null);
      if (name.isPresent()
          && traced != null
          && (table == null || table.equalsIgnoreCase(traced.table()))) {
        table = traced.table();
        dimensions.add(traced.asDimension(name.get()));
        grouped.add(item);
        if (traced.role() != null) {
          roles.put(Select.lower(name.get()), traced.role());
        }
      } else {
        others.add(item);
      }
    }
    Optional<List<QueryFilter>> filters = Conditions.convert(select);
    String noRows =
        onlyTable.isEmpty()
            ? "The chart's SQL reads a join or a subquery, so the rows behind a mark are not known."
            : filters.isEmpty()
                ? "The chart's SQL has a WHERE clause that does more than compare columns with values."
                : groupingProblem(select, grouped, others);
    List<QueryMeasure> measures =
        others.stream().flatMap(item -> Measures.convert(item, select).stream()).toList();
    String noQuery =
        noRows == null && measures.size() < others.size()
            ? "The chart's SQL computes a measure that the chart builder cannot express."
            : noRows;
    if (table == null) {
      return new SqlChartQuery(null, noRows, noQuery, Map.of());
    }
    boolean ungrouped =
        noRows == null
            && others.isEmpty()
            && select.clause("GROUP").isEmpty()
            && !select.isDistinct();
    return new SqlChartQuery(
        new StructuredQuery(
            table,
            null,
            dimensions,
            noQuery == null ? measures : List.of(),
            noRows == null ? filters.orElseThrow() : List.of(),
            List.of(),
            null,
            null,
            ungrouped ? true : null),
        noRows,
        noQuery,
        roles);
  }

  /** Checks that each result row stands for exactly the source rows that have its dimensions. */
  private static @Nullable String groupingProblem(
      Select select, List<Select.Item> dimensions, List<Select.Item> others) {
    if (select.selectsAll()) {
      return "The chart already shows the rows of its table.";
    }
    if (!others.stream().allMatch(item -> Measures.aggregatesGroup(item.expression()))) {
      return "The chart's SQL has a computed column, a window function or a filtered aggregate.";
    }
    TokenSpan keys = select.clause("GROUP");
    boolean known =
        keys.match("ALL").isPresent()
            || keys.splitAtCommas().stream()
                .allMatch(key -> dimensions.stream().anyMatch(item -> isKey(key, item, select)));
    return known ? null : "The chart's SQL groups by a value that the chart does not show.";
  }

  private static boolean isKey(TokenSpan key, Select.Item item, Select select) {
    if (key.sameAs(item.expression())
        || key.compact().equals(String.valueOf(select.items().indexOf(item) + 1))) {
      return true;
    }
    // In GROUP BY, a column takes precedence over an alias of the same name.
    boolean shadowed =
        select.items().stream()
            .flatMap(any -> Bucket.of(any.expression()).stream())
            .anyMatch(bucket -> bucket.column().name().equalsIgnoreCase(item.alias()));
    return !shadowed
        && key.size() == 1
        && key.at(0).isName()
        && key.get(0).value().equalsIgnoreCase(item.alias());
  }
}
