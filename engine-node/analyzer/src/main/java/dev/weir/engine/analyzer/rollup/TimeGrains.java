package dev.weir.engine.analyzer.rollup;

import dev.weir.contracts.filter.TableFilter;
import dev.weir.engine.analyzer.syntax.Expr;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides whether an expression needs only the day or the hour of a timestamp column. */
final class TimeGrains {
  private static final Set<String> DAY_UNITS = Set.of("day", "week", "month", "quarter", "year");
  private static final Set<String> DAY_FUNCTIONS =
      Set.of(
          "year", "quarter", "month", "monthname", "week", "day", "dayname", "isodow", "isfinite");
  private static final Set<String> DAY_INTERVALS =
      Set.of("to_days", "to_weeks", "to_months", "to_years");
  private static final Pattern DAY_INTERVAL = Pattern.compile("\\d+ (day|week|month|year)s?");
  private static final Pattern TIME =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d)(?:[ T](\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,6})?)?)(Z|[-+]\\d\\d(?::\\d\\d)?)?)?");

  /** Editions of the time zone database, of which DuckDB has its own, disagree on earlier years. */
  private static final int ZONED_YEAR_MIN = 1971;

  private static final Duration TRANSITION_MARGIN = Duration.ofDays(2);

  /** A unit of {@code date_trunc}. */
  enum Grain {
    HOUR,
    DAY;

    Term truncate(Term timestamp) {
      Term unit = Term.string(name().toLowerCase(Locale.ROOT));
      return Term.call("date_trunc", List.of(unit, timestamp));
    }
  }

  private final ZoneId zone;
  private final boolean utc;
  private final List<@Nullable Object> parameters;

  TimeGrains(ZoneId zone, List<@Nullable Object> parameters) {
    this.zone = zone;
    this.utc = zone.normalized().equals(ZoneOffset.UTC);
    this.parameters = parameters;
  }

  /** Returns the value for {@link Term#grain}. */
  @Nullable Grain find(Term term) {
    List<Term> arguments = term.arguments();
    if (arguments.isEmpty()) {
      return null;
    }
    Term first = arguments.getFirst();
    Term last = arguments.getLast();
    if (term.kind() == Term.Kind.COMPARISON) {
      return switch (term.name()) {
        case ">=", "<" ->
            last.readsRows() ? ofBound(last, first, true) : ofBound(first, last, false);
        case "<=", ">" ->
            last.readsRows() ? ofBound(last, first, false) : ofBound(first, last, true);
        case "BETWEEN" ->
            finer(ofBound(first, arguments.get(1), false), ofBound(first, last, true));
        default -> null;
      };
    } else if (!isTimestamp(last) || hasOffset(last)) {
      return null;
    } else if (term.is(Term.Kind.CALL, "hour")) {
      return Grain.HOUR;
    }
    boolean part = term.kind() == Term.Kind.CALL && DAY_FUNCTIONS.contains(term.name());
    return part || truncatesToDay(term) ? Grain.DAY : null;
  }

  /** Returns the grain that suffices for a filter of the request; null if there is none. */
  @Nullable Grain find(TableFilter filter, Term column) {
    if (filter.values().size() != 1 || !(filter.values().getFirst() instanceof String value)) {
      return null;
    }
    return switch (filter.operator()) {
      case GE, LT -> ofBound(column, Term.string(value), false);
      case LE, GT -> ofBound(column, Term.string(value), true);
      default -> null;
    };
  }

  /**
   * Returns the coarsest grain with a boundary at the bound or, if {@code after}, right after it.
   */
  private @Nullable Grain ofBound(Term column, Term bound, boolean after) {
    if (!isTimestamp(column) || bound.readsRows()) {
      return null;
    }
    if (bound.is(Term.Kind.CALL, Expr.WIDEN) && bound.arguments().size() == 1) {
      return ofBound(column, bound.arguments().getFirst(), after);
    }
    LocalDateTime time = findLocalTime(column, bound);
    if (time == null) {
      boolean local = utc || (!hasOffset(column) && !mayBeInstant(bound));
      return !after && local && isMidnight(bound) ? Grain.DAY : null;
    }
    LocalDateTime edge = after ? time.plusNanos(1_000) : time;
    if (edge.toLocalTime().equals(LocalTime.MIDNIGHT)) {
      return !hasOffset(column) || isOrdinaryMidnight(edge) ? Grain.DAY : null;
    }
    boolean onHour = edge.toLocalTime().equals(LocalTime.of(edge.getHour(), 0));
    return onHour && !hasOffset(column) ? Grain.HOUR : null;
  }

  private @Nullable LocalDateTime findLocalTime(Term column, Term bound) {
    boolean cast = bound.kind() == Term.Kind.CAST;
    Term operand = cast ? bound.arguments().getFirst() : bound;
    Object value = valueOf(operand);
    Matcher parts = TIME.matcher(String.valueOf(value));
    if (!parts.matches()) {
      return null;
    }
    boolean instant = parts.group(3) != null;
    String type = cast ? bound.name() : String.valueOf(column.type());
    boolean lossless =
        switch (type) {
          case "DATE" -> parts.group(2) == null;
          case TermTypes.TIMESTAMP -> !instant || (utc && value instanceof Instant);
          case TermTypes.TIMESTAMPTZ -> utc || hasOffset(column);
          default -> false;
        };
    if (!lossless) {
      return null;
    }
    try {
      LocalDateTime time =
          LocalDate.parse(parts.group(1))
              .atTime(
                  parts.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group(2)));
      if (time.getYear() < ZONED_YEAR_MIN && !(value instanceof String)) {
        // The driver may convert an early parameter through another calendar.
        return null;
      }
      return instant
          ? LocalDateTime.ofInstant(time.toInstant(ZoneOffset.of(parts.group(3))), zone)
          : time;
    } catch (DateTimeException invalid) {
      return null;
    }
  }

  private @Nullable Object valueOf(Term term) {
    if (term.kind() == Term.Kind.PARAMETER) {
      int number = Integer.parseInt(term.name());
      return number >= 1 && number <= parameters.size() ? parameters.get(number - 1) : null;
    }
    return term.kind() == Term.Kind.STRING ? term.name() : null;
  }

  /**
   * Where midnight is skipped or repeated, a truncated timestamp can be on the other side of it.
   */
  private boolean isOrdinaryMidnight(LocalDateTime midnight) {
    Instant instant = midnight.atZone(zone).toInstant();
    ZoneOffsetTransition next = zone.getRules().nextTransition(instant.minus(TRANSITION_MARGIN));
    if (midnight.getYear() < ZONED_YEAR_MIN) {
      return false;
    } else if (next == null || next.getInstant().isAfter(instant.plus(TRANSITION_MARGIN))) {
      return true;
    }
    LocalDateTime from = next.getDateTimeBefore();
    LocalDateTime to = next.getDateTimeAfter();
    return from.toLocalDate().equals(to.toLocalDate()) && from.getHour() > 0 && to.getHour() > 0;
  }

  private static boolean isMidnight(Term term) {
    List<Term> arguments = term.arguments();
    if (term.is(Term.Kind.CALL, "+") || term.is(Term.Kind.CALL, "-")) {
      return isMidnight(arguments.getFirst()) && isWholeDays(arguments.getLast());
    }
    return truncatesToDay(term)
        || term.is(Term.Kind.CALL, "current_date")
        || term.is(Term.Kind.CALL, "today");
  }

  /** Returns false if a term that {@link #isMidnight} is certainly a local time. */
  private static boolean mayBeInstant(Term term) {
    if (term.is(Term.Kind.CALL, "date_trunc")) {
      Term value = term.arguments().getLast();
      return !isMidnight(value) || mayBeInstant(value);
    }
    return term.arguments().size() == 2 && mayBeInstant(term.arguments().getFirst());
  }

  private static boolean isWholeDays(Term term) {
    if (term.is(Term.Kind.CAST, "INTERVAL")) {
      return DAY_INTERVAL.matcher(term.arguments().getFirst().name()).matches();
    }
    return term.kind() == Term.Kind.LITERAL
        || (term.kind() == Term.Kind.CALL && DAY_INTERVALS.contains(term.name()));
  }

  private static boolean truncatesToDay(Term term) {
    if (term.is(Term.Kind.CALL, "date_trunc") && term.arguments().size() == 2) {
      Term unit = term.arguments().getFirst();
      return unit.kind() == Term.Kind.STRING && DAY_UNITS.contains(unit.name());
    }
    return term.is(Term.Kind.CAST, "DATE");
  }

  private static @Nullable Grain finer(@Nullable Grain first, @Nullable Grain second) {
    return first == null || second == null ? null : first == second ? first : Grain.HOUR;
  }

  private static boolean isTimestamp(Term term) {
    return TermTypes.TIMESTAMP.equals(term.type()) || TermTypes.TIMESTAMPTZ.equals(term.type());
  }

  private boolean hasOffset(Term column) {
    return !utc && TermTypes.TIMESTAMPTZ.equals(column.type());
  }
}
