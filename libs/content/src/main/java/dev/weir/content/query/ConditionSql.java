package dev.weir.content.query;

import dev.weir.crds.query.QueryFilter;
import dev.weir.sql.FilterLiterals;
import dev.weir.sql.SqlText;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the SQL of a {@link QueryFilter}. A value only ever becomes a quoted string, or a number
 * or date that was parsed first. Pure functions.
 */
final class ConditionSql {
  /**
   * A bound that remains a plain literal, which is readable and lets the planner skip files. It is
   * comparable with all values of up to 29 digits before the point and 18 after it.
   */
  private static final Pattern SHORT_NUMBER = Pattern.compile("[-+]?\\d{0,20}(\\.\\d{0,9})?");

  private ConditionSql() {}

  /**
   * Returns the condition on an operand.
   *
   * @param calendar resolves relative dates. They become literals, so the result cache sees a new
   *     statement each day
   * @throws WeirException BAD_REQUEST if the arguments do not fit the operator
   */
  static String of(QueryFilter filter, String value, QueryCalendar calendar) {
    requireArguments(filter);
    String operand = BucketSql.of(value, filter.grain(), filter.binWidth(), calendar);
    return switch (filter.operator()) {
      case IN -> membership(filter, operand);
      case NOT_IN -> "(" + membership(filter, operand) + ") IS NOT TRUE";
      case RANGE ->
          bounds(
              filter, min -> comparison(operand, ">=", min), max -> comparison(operand, "<=", max));
      case DATE_RANGE ->
          bounds(
              filter,
              min -> timeBound(filter, operand, min, false, calendar),
              max -> timeBound(filter, operand, max, true, calendar));
      case GREATER_THAN -> comparison(operand, ">", filter.values().getFirst());
      case LESS_THAN -> comparison(operand, "<", filter.values().getFirst());
      case CONTAINS -> text("contains", operand, filter);
      case NOT_CONTAINS -> text("contains", operand, filter) + " IS NOT TRUE";
      case STARTS_WITH -> text("starts_with", operand, filter);
      case ENDS_WITH -> text("ends_with", operand, filter);
      case IS_NULL -> operand + " IS NULL";
      case IS_NOT_NULL -> operand + " IS NOT NULL";
    };
  }

  private static void requireArguments(QueryFilter filter) {
    boolean bounded = filter.min() != null || filter.max() != null;
    boolean nulls = Boolean.TRUE.equals(filter.withNull());
    int values = filter.values().size();
    switch (filter.operator()) {
      case IN, NOT_IN ->
          require(filter, !bounded && (values > 0 || nulls), "at least one value or 'withNull'");
      case RANGE, DATE_RANGE -> require(filter, bounded && values == 0 && !nulls, "'min' or 'max'");
      case IS_NULL, IS_NOT_NULL -> require(filter, !bounded && values == 0 && !nulls, "no values");
      default -> require(filter, !bounded && values == 1 && !nulls, "one value");
    }
  }

  private static void require(QueryFilter filter, boolean valid, String arguments) {
    if (!valid) {
      throw QueryErrors.invalid(
          subject(filter) + " takes " + arguments + ", and no other argument.",
          "Correct the filter or remove it.");
    }
  }

  private static String subject(QueryFilter filter) {
    return "The filter on '" + (filter.field() == null ? filter.measure() : filter.field()) + "'";
  }

  private static String membership(QueryFilter filter, String operand) {
    List<String> values = filter.values().stream().map(ConditionSql::requireNoNul).toList();
    List<String> alternatives = new ArrayList<>(FilterLiterals.memberships(values, operand));
    if (Boolean.TRUE.equals(filter.withNull())) {
      alternatives.add(operand + " IS NULL");
    }
    return alternatives.size() == 1
        ? alternatives.getFirst()
        : "(" + String.join(" OR ", alternatives) + ")";
  }

  private static String bounds(
      QueryFilter filter, UnaryOperator<String> low, UnaryOperator<String> high) {
    return Stream.concat(
            Stream.ofNullable(filter.min()).map(low), Stream.ofNullable(filter.max()).map(high))
        .collect(Collectors.joining(" AND "));
  }

  /** Numbers are not quoted, because a quoted bound would be rounded to the column's type. */
  private static String comparison(String operand, String operator, String value) {
    String left = operand + " " + operator + " ";
    BigDecimal number = FilterLiterals.parseNumber(value).orElse(null);
    if (number == null) {
      return left + FilterLiterals.bound(requireNoNul(value), operand);
    }
    return SHORT_NUMBER.matcher(value.strip()).matches()
        ? left + FilterLiterals.number(number)
        : FilterLiterals.numberComparison(operand, operator, number);
  }

  private static String timeBound(
      QueryFilter filter, String operand, String bound, boolean upper, QueryCalendar calendar) {
    String text = bound.strip().replace(' ', 'T');
    try {
      if (text.indexOf('T') < 0) {
        LocalDate day = RelativeDay.parse(text, calendar).orElseGet(() -> LocalDate.parse(text));
        // An upper bound includes the whole day, also for a timestamp column.
        LocalDate edge = upper ? day.plusDays(1) : day;
        // Where the clock is set back to midnight, DuckDB would start the day at the second one.
        boolean repeated =
            calendar.now().getZone().getRules().getValidOffsets(edge.atStartOfDay()).size() > 1;
        return (repeated ? "CAST(" + operand + " AS DATE)" : operand)
            + (upper ? " < DATE '" : " >= DATE '")
            + sqlDate(edge)
            + "'";
      }
      var time =
          DateTimeFormatter.ISO_DATE_TIME.parseBest(
              text, OffsetDateTime::from, LocalDateTime::from);
      return operand
          + (upper ? " <= " : " >= ")
          + (time instanceof OffsetDateTime ? "TIMESTAMPTZ " : "TIMESTAMP ")
          + string(DateTimeFormatter.ISO_DATE_TIME.format(time));
    } catch (DateTimeException e) {
      throw QueryErrors.invalid(
          subject(filter) + " accepts dates, not '" + bound + "'.",
          "Use a date such as 2001-12-31, or a relative date such as today-6d or month-1m.");
    }
  }

  /** Omits the plus sign that Java writes from the year 10000, which DuckDB rejects. */
  static String sqlDate(LocalDate day) {
    return day.toString().replace("+", "");
  }

  private static String text(String function, String operand, QueryFilter filter) {
    return "%s(lower(CAST(%s AS VARCHAR)), lower(%s))"
        .formatted(function, operand, string(filter.values().getFirst()));
  }

  private static String string(String value) {
    return SqlText.string(requireNoNul(value));
  }

  private static String requireNoNul(String value) {
    if (value.indexOf('\0') >= 0) {
      throw QueryErrors.invalid(
          "A filter value contains a NUL character.", "Remove the character.");
    }
    return value;
  }
}
