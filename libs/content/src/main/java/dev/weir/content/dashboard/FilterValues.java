package dev.weir.content.dashboard;

import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.RelativeDay;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.filter.TableFilter.Operator;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterDefault;
import dev.weir.crds.dashboard.FilterType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts dashboard filter values to table filters. Pure functions. A value that is applied must
 * have passed through {@link #withFixedDates}.
 */
public final class FilterValues {
  /** Maximum number of values selected in one filter. */
  static final int VALUES_MAX = 1_000;

  /** Maximum length of a value in characters. */
  static final int TEXT_MAX = 10_000;

  /** The last year that is written without a sign. */
  private static final int YEAR_MAX = 9999;

  private static final DateTimeFormatter TIMES = DateTimeFormatter.ISO_DATE_TIME;

  private FilterValues() {}

  /** Returns the filter's default value. */
  public static FilterValue initial(Filter filter) {
    FilterDefault initial = filter.initial();
    return initial == null
        ? new FilterValue(null, null, null)
        : new FilterValue(
            List.copyOf(initial.values()), initial.min(), initial.max(), initial.exclude());
  }

  /** Returns the value with its relative dates resolved. */
  static FilterValue withFixedDates(Filter filter, FilterValue value, QueryCalendar calendar) {
    return filter.type() == FilterType.DATE_RANGE
        ? new FilterValue(
            value.values(),
            fixed(value.min(), calendar),
            fixed(value.max(), calendar),
            value.exclude())
        : value;
  }

  private static @Nullable Object fixed(@Nullable Object bound, QueryCalendar calendar) {
    return bound instanceof String text
        ? RelativeDay.parse(text.strip(), calendar).map(LocalDate::toString).orElse(text)
        : bound;
  }

  /** Returns the filter's label. */
  static String title(Filter filter) {
    return Objects.requireNonNullElse(filter.title(), filter.name());
  }

  /**
   * Returns the value with which a filter applies to a chart.
   *
   * @param requested the request's value; null for the default
   * @throws WeirException BAD_REQUEST if the filter is required and the value restricts no rows
   */
  public static FilterValue effective(Filter filter, @Nullable FilterValue requested) {
    FilterValue value = requested == null ? initial(filter) : requested;
    if (Boolean.TRUE.equals(filter.required()) && !value.restricts()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The filter '" + title(filter) + "' is required and has no value.",
          "Choose a value for the filter '" + filter.name() + "', or give it a default.");
    }
    return value;
  }

  /**
   * Returns the table filters on one column; empty if the value is unrestricted.
   *
   * @throws WeirException BAD_REQUEST if the value does not match the filter's type
   */
  static List<TableFilter> toTableFilters(
      Filter filter, FilterValue value, String table, String column) {
    return conditions(filter, value).stream()
        .map(condition -> new TableFilter(table, column, condition.operator(), condition.values()))
        .toList();
  }

  /**
   * Checks that a value matches the filter's type.
   *
   * @throws WeirException BAD_REQUEST
   */
  public static void check(Filter filter, FilterValue value) {
    var unused = conditions(filter, value);
  }

  private static List<Condition> conditions(Filter filter, FilterValue value) {
    return switch (filter.type()) {
      case VALUES -> values(filter, value);
      case RANGE -> range(filter, value);
      case DATE_RANGE -> dateRange(filter, value);
    };
  }

  private record Condition(Operator operator, List<@Nullable Object> values) {
    static Condition of(Operator operator, Object value) {
      return new Condition(operator, List.of(value));
    }
  }

  private static List<Condition> values(Filter filter, FilterValue value) {
    if (value.min() != null || value.max() != null) {
      throw invalidValue(filter, "accepts 'values', not 'min' and 'max'");
    }
    if (value.values() == null || value.values().isEmpty()) {
      return List.of();
    }
    if (value.values().size() > VALUES_MAX) {
      throw invalidValue(filter, "accepts at most " + VALUES_MAX + " values");
    }
    if (Boolean.TRUE.equals(filter.single()) && (value.values().size() > 1 || value.excludes())) {
      throw invalidValue(filter, "accepts a single value and cannot exclude it");
    }
    List<@Nullable Object> scalars = new ArrayList<>();
    for (Object one : value.values()) {
      scalars.add(one == null ? null : scalar(filter, one));
    }
    return List.of(new Condition(value.excludes() ? Operator.NONE_OF : Operator.IN, scalars));
  }

  private static List<Condition> range(Filter filter, FilterValue value) {
    requireNoValues(filter, value);
    Operator below = FilterValue.isExclusive(value.max()) ? Operator.LT : Operator.LE;
    return bounds(
        value.min() == null ? null : Condition.of(Operator.GE, number(filter, value.min())),
        value.max() == null
            ? null
            : Condition.of(below, number(filter, FilterValue.limitOf(value.max()))));
  }

  private static List<Condition> dateRange(Filter filter, FilterValue value) {
    requireNoValues(filter, value);
    return bounds(
        value.min() == null
            ? null
            : Condition.of(Operator.GE, time(filter, value.min()).toString()),
        value.max() == null ? null : upperBound(filter, value.max()));
  }

  /** Builds the upper bound. A date includes the whole day, even for a timestamp column. */
  private static Condition upperBound(Filter filter, Object max) {
    Object time = time(filter, max);
    if (!(time instanceof LocalDate day)) {
      return Condition.of(Operator.LE, time.toString());
    }
    // The last day of the calendar is the conventional way to specify no bound.
    return day.plusDays(1).getYear() > YEAR_MAX
        ? new Condition(Operator.IS_NOT_NULL, List.of())
        : Condition.of(Operator.LT, day.plusDays(1).toString());
  }

  private static List<Condition> bounds(@Nullable Condition low, @Nullable Condition high) {
    return Stream.of(low, high).flatMap(Stream::ofNullable).toList();
  }

  private static Object scalar(Filter filter, Object value) {
    return switch (value) {
      case String text when text.length() <= TEXT_MAX -> text;
      case String ignored ->
          throw invalidValue(filter, "accepts values of at most " + TEXT_MAX + " characters");
      case Integer number -> number.longValue();
      case Long number -> number;
      case Double number -> number;
      case BigInteger number -> new BigDecimal(number);
      case BigDecimal number -> limited(filter, number);
      case Boolean flag -> flag;
      default ->
          throw invalidValue(filter, "accepts strings, numbers and booleans, not lists or objects");
    };
  }

  private static BigDecimal number(Filter filter, Object value) {
    Object scalar = scalar(filter, value);
    if (scalar instanceof Boolean) {
      throw invalidValue(filter, "accepts only numbers");
    }
    try {
      return limited(filter, new BigDecimal(scalar.toString().trim()));
    } catch (NumberFormatException e) {
      throw invalidValue(filter, "accepts numbers, not '" + abbreviate(scalar) + "'");
    }
  }

  /** No column can hold a wider number, and its digits could produce megabytes of SQL. */
  private static BigDecimal limited(Filter filter, BigDecimal number) {
    if (Math.abs((long) number.scale()) > 400 || number.precision() > 400) {
      throw invalidValue(filter, "accepts numbers with a precision and scale of at most 400");
    }
    return number;
  }

  /** Parses a bound as a LocalDate, LocalDateTime or OffsetDateTime. */
  private static Object time(Filter filter, Object value) {
    String text = value instanceof String given ? given.trim().replace(' ', 'T') : "";
    // Only a value that is being checked can still be relative, so any day will do.
    Optional<LocalDate> relative = RelativeDay.parse(text, QueryCalendar.iso(LocalDate.EPOCH));
    if (relative.isPresent()) {
      return relative.get();
    }
    try {
      if (text.length() <= "2001-01-01".length()) {
        return LocalDate.parse(text);
      }
      return TIMES.parseBest(text, OffsetDateTime::from, LocalDateTime::from);
    } catch (DateTimeParseException e) {
      throw invalidValue(
          filter, "accepts dates such as 2001-12-31, not '" + abbreviate(value) + "'");
    }
  }

  private static void requireNoValues(Filter filter, FilterValue value) {
    if (value.values() != null && !value.values().isEmpty()) {
      throw invalidValue(filter, "accepts 'min' and 'max', not 'values'");
    }
    if (value.excludes()) {
      throw invalidValue(filter, "accepts 'min' and 'max', not 'exclude'");
    }
  }

  private static WeirException invalidValue(Filter filter, String reason) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "The filter '" + filter.name() + "' " + reason + ".",
        switch (filter.type()) {
          case VALUES -> "Send {\"" + filter.name() + "\": {\"values\": [\"…\"]}}.";
          case RANGE -> "Send {\"" + filter.name() + "\": {\"min\": 0, \"max\": 100}}.";
          case DATE_RANGE ->
              "Send {\""
                  + filter.name()
                  + "\": {\"min\": \"2001-01-01\", \"max\": \"2001-01-31\"}}.";
        });
  }

  private static String abbreviate(Object value) {
    String text = String.valueOf(value);
    return Excerpts.of(text, 50);
  }
}
