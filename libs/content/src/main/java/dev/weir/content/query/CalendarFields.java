package dev.weir.content.query;

import dev.weir.crds.query.FilterOperator;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recognizes fields that restate the time of a row, such as a year column beside a date. They do
 * not move with the time axis, so they can exclude the earlier period of a comparison. The compiler
 * sees neither types nor data, so these are guesses: a statement verifies a guess before it changes
 * a value. Pure functions.
 */
final class CalendarFields {
  private static final Pattern YEAR = Pattern.compile("(19|20|21)\\d\\d");
  private static final Pattern WORD_BREAK = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");
  private static final Set<String> WORDS =
      Set.of(
          "y", "yr", "fy", "year", "qtr", "quarter", "month", "week", "date", "period", "season");
  private static final Set<FilterOperator> COMPARISONS =
      Set.of(
          FilterOperator.IN,
          FilterOperator.NOT_IN,
          FilterOperator.RANGE,
          FilterOperator.GREATER_THAN,
          FilterOperator.LESS_THAN);

  private CalendarFields() {}

  /**
   * Returns whether a filter compares another field than the axis with numbers that may be years.
   */
  static boolean selectsYears(QueryFilter filter, TimeAxis axis) {
    List<String> operands =
        Stream.concat(filter.values().stream(), Stream.of(filter.min(), filter.max()))
            .filter(Objects::nonNull)
            .toList();
    return !axis.isOn(filter.field())
        && filter.grain() == null
        && filter.binWidth() == null
        && COMPARISONS.contains(filter.operator())
        && !operands.isEmpty()
        && operands.stream().allMatch(YEAR.asMatchPredicate());
  }

  /** Returns whether a filter may restrict time in a way that a comparison cannot move. */
  static boolean restrictsTime(QueryFilter filter, TimeAxis axis, SourceSql fields) {
    if (axis.isOn(filter.field())
        || selectsYears(filter, axis)
        || filter.operator() == FilterOperator.IS_NULL
        || filter.operator() == FilterOperator.IS_NOT_NULL) {
      return false;
    }
    return filter.grain() != null
        ? filter.grain().isPeriod()
        : !TimeRange.of(filter, axis.calendar()).isUnbounded()
            || restatesTime(filter.field(), axis, fields);
  }

  /** Lists the positions of the dimensions that may restate the time. */
  static List<Integer> listDimensions(StructuredQuery query, TimeAxis axis, SourceSql fields) {
    return IntStream.range(0, query.dimensions().size())
        .filter(
            i -> {
              QueryDimension dimension = query.dimensions().get(i);
              return dimension.grain() == null
                  && !axis.isOn(dimension.field())
                  && restatesTime(dimension.field(), axis, fields);
            })
        .boxed()
        .toList();
  }

  private static boolean restatesTime(String field, TimeAxis axis, SourceSql fields) {
    TokenSpan sql = TokenSpan.of(fields.field(field).sql());
    boolean derived =
        sql.stream().anyMatch(token -> token.isNamed(axis.field()))
            && IntStream.range(0, sql.size())
                .filter(i -> sql.get(i).isName() && !sql.is(i + 1, "("))
                .allMatch(i -> sql.get(i).isNamed(axis.field()));
    return derived
        || WORD_BREAK
            .splitAsStream(field.substring(field.indexOf('.') + 1))
            .anyMatch(word -> WORDS.contains(word.toLowerCase(Locale.ROOT)));
  }
}
