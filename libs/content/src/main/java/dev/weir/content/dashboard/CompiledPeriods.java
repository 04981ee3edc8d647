package dev.weir.content.dashboard;

import dev.weir.content.query.TableName;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the filters that can falsify the periods of compiled SQL. The compiler moves a filter to
 * the earlier periods and ignores it to find the end of the data, whereas a filter on the table
 * removes those rows. This affects a chart that was converted to SQL, and a structured chart whose
 * filtered table is behind a view. Pure functions.
 */
final class CompiledPeriods {
  /**
   * Parts of the compiler's SQL, in any case and layout. The test that compares converted charts
   * fails if they change.
   */
  private static final Pattern LOOKS_BACK =
      Pattern.compile("(?i)min\\s*\\(\\s*_start\\s*\\)\\s*AS\\s+_start");

  private static final Pattern AWAITS_RANGE =
      Pattern.compile("(?i)CASE\\s+WHEN\\s+false\\s+THEN\\s+_");
  private static final Pattern GENERATES_PERIODS = Pattern.compile("(?i)_span\\s+AS\\s*\\(");

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d.*");

  private CompiledPeriods() {}

  /** Returns whether some filter can have a finding in this SQL. */
  static boolean hasPeriods(String sql) {
    return Stream.of(LOOKS_BACK, AWAITS_RANGE, GENERATES_PERIODS)
        .anyMatch(part -> part.matcher(sql).find());
  }

  /**
   * Lists the findings. No choice about joins corrects the periods, so none dismisses them.
   *
   * @param converted whether the statement is the chart's own SQL
   */
  static List<FilterFinding> findings(QueryRequest request, boolean converted) {
    return request.filters().stream()
        .filter(filter -> filter.reach() != null)
        .filter(filter -> affects(filter, request.sql(), converted))
        .map(
            filter ->
                new FilterFinding(
                    filter.reach().selection(),
                    TableName.of(filter.table(), request.defaultNamespace()).text(),
                    FilterFinding.Topic.FIXED_PERIODS))
        .distinct()
        .toList();
  }

  private static boolean affects(TableFilter filter, String sql, boolean converted) {
    boolean byDate =
        filter.values().stream()
            .anyMatch(value -> value instanceof String text && DATE.matcher(text).matches());
    if (!byDate) {
      return converted && LOOKS_BACK.matcher(sql).find();
    }
    return LOOKS_BACK.matcher(sql).find()
        || AWAITS_RANGE.matcher(sql).find()
        || (converted && GENERATES_PERIODS.matcher(sql).find() && isGrouped(filter.column(), sql));
  }

  private static boolean isGrouped(String column, String sql) {
    TokenSpan tokens = TokenSpan.of(sql);
    return IntStream.range(0, tokens.size())
        .filter(i -> tokens.is(i, "date_trunc", "("))
        .mapToObj(i -> tokens.inside(i + 1))
        .flatMap(TokenSpan::stream)
        // The column of a joined table is named "join.column".
        .anyMatch(
            token ->
                token.isName() && TableName.of(token.value(), "").name().equalsIgnoreCase(column));
  }
}
