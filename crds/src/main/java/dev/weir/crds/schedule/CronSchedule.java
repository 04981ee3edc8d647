package dev.weir.crds.schedule;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@link Schedule}, which computes run times. Immutable.
 *
 * <p>Across daylight saving changes, a schedule with specific hours fires once per matching time: a
 * skipped time fires right after the gap, and a repeated time fires on its first occurrence. A
 * schedule with a wildcard hour follows elapsed time. {@code @every} intervals are aligned to the
 * Unix epoch.
 */
public final class CronSchedule {
  private static final String EVERY = "@every ";
  private static final Duration SHORTEST = Duration.ofMinutes(1);
  private static final Duration LONGEST = Duration.ofDays(366);

  private static final Map<String, String> NAMED =
      Map.of(
          "@hourly", "0 * * * *",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@weekly", "0 0 * * 0",
          "@monthly", "0 0 1 * *",
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *");

  private static final List<Field> FIELDS =
      List.of(
          new Field("minute", "0 to 59"),
          new Field("hour", "0 to 23"),
          new Field("day of month", "1 to 31"),
          new Field("month", "1 to 12 or JAN to DEC"),
          new Field("day of week", "0 to 7 or SUN to SAT"));

  private static final int DAY_OF_WEEK = 4;
  private static final List<String> DAYS = List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");
  private static final String DAY = "([0-7]|" + String.join("|", DAYS) + ")";
  private static final Pattern DAY_RANGE =
      Pattern.compile("(?<![^,])" + DAY + "-" + DAY + "(?:/([1-7]))?(?![^,])");

  private static final CronParser PARSER =
      new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

  private final ZoneRules rules;
  private final @Nullable Duration every;
  private final @Nullable ExecutionTime times;
  private final boolean hasFixedHours;

  private record Field(String name, String values) {}

  private CronSchedule(
      ZoneRules rules,
      @Nullable Duration every,
      @Nullable ExecutionTime times,
      boolean hasFixedHours) {
    this.rules = rules;
    this.every = every;
    this.times = times;
    this.hasFixedHours = hasFixedHours;
  }

  /**
   * Parses a schedule's cron expression and time zone.
   *
   * @throws WeirException INVALID_RESOURCE, with a message that names the invalid part
   */
  public static CronSchedule of(Schedule schedule) {
    return parse(schedule.cron(), zone(schedule.timeZone()));
  }

  /**
   * Parses a time zone.
   *
   * @throws WeirException INVALID_RESOURCE if the time zone is unknown
   */
  public static ZoneId zone(String name) {
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "\"" + name + "\" is not a valid time zone",
          "use an IANA time zone name, such as Europe/Vienna",
          e);
    }
  }

  /**
   * Parses a cron expression.
   *
   * @throws WeirException INVALID_RESOURCE, with a message that names the invalid part
   */
  public static CronSchedule parse(String cron, ZoneId zone) {
    String text = cron.strip();
    if (text.startsWith(EVERY)) {
      return new CronSchedule(zone.getRules(), period(text), null, false);
    }
    String[] fields = NAMED.getOrDefault(text.toLowerCase(Locale.ROOT), text).split("\\s+", -1);
    if (fields.length != FIELDS.size()) {
      throw invalid(
          "cron expression \""
              + text
              + "\" has "
              + fields.length
              + (fields.length == 1 ? " field" : " fields"),
          "use five cron fields: minute, hour, day of month, month, day of week; or @hourly,"
              + " @daily, @weekly, @monthly, @yearly, @every 5m");
    }
    for (int i = 0; i < fields.length; i++) {
      requireField(i, fields[i]);
    }
    fields[DAY_OF_WEEK] = expandDayRanges(fields[DAY_OF_WEEK]);
    CronSchedule table =
        new CronSchedule(
            zone.getRules(),
            null,
            ExecutionTime.forCron(PARSER.parse(String.join(" ", fields))),
            !fields[1].startsWith("*"));
    if (table.next(Instant.EPOCH).isEmpty()) {
      throw invalid(
          "day of month \"" + fields[2] + "\" never occurs in month \"" + fields[3] + "\"", null);
    }
    return table;
  }

  /**
   * Parses one field with wildcards in all other positions, so that a failure can be attributed to
   * this field.
   */
  private static void requireField(int index, String text) {
    Field field = FIELDS.get(index);
    String expanded = index == DAY_OF_WEEK ? expandDayRanges(text) : text;
    try {
      PARSER.parse("* ".repeat(index) + expanded + " *".repeat(FIELDS.size() - 1 - index));
    } catch (IllegalArgumentException e) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          field.name() + " \"" + text + "\" is not valid",
          "use " + field.values() + ", a list (1,3), a range (1-5), * or a step (*/2)",
          e);
    }
  }

  /**
   * Replaces each range of weekdays with a list. The parser reads SUN as 7, so it would reject
   * SUN-THU. A range may also wrap around the end of the week, as FRI-MON does.
   */
  private static String expandDayRanges(String field) {
    return DAY_RANGE
        .matcher(field.toUpperCase(Locale.ROOT))
        .replaceAll(
            range -> {
              int first = day(range.group(1));
              int last = day(range.group(2));
              int end = last < first ? last + DAYS.size() : last;
              int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
              return IntStream.iterate(first, day -> day <= end, day -> day + step)
                  .map(day -> day % DAYS.size())
                  .distinct()
                  .mapToObj(Integer::toString)
                  .collect(Collectors.joining(","));
            });
  }

  private static int day(String text) {
    return DAYS.contains(text) ? DAYS.indexOf(text) : Integer.parseInt(text);
  }

  private static Duration period(String text) {
    try {
      Duration period =
          Duration.parse("PT" + text.substring(EVERY.length()).strip().toUpperCase(Locale.ROOT));
      if (period.compareTo(SHORTEST) >= 0 && period.compareTo(LONGEST) <= 0) {
        return period;
      }
    } catch (DateTimeException invalidDuration) {
      // An unparsable interval causes the same error below as an interval that is out of range.
    }
    throw invalid(
        "\"" + text + "\" is not an interval between one minute and one year",
        "use an interval such as @every 5m, @every 1h30m or @every 48h");
  }

  private static WeirException invalid(String message, @Nullable String hint) {
    return new WeirException(ErrorCode.INVALID_RESOURCE, message, hint);
  }

  /** Returns the first run time after {@code after}, or empty if there is none. */
  public Optional<Instant> next(Instant after) {
    if (every != null) {
      long period = every.toMillis();
      return Optional.of(
          Instant.ofEpochMilli((Math.floorDiv(after.toEpochMilli(), period) + 1) * period));
    }
    // Between two zone offset transitions, local times map one-to-one to instants.
    Instant from = after;
    ZoneOffset offset = rules.getOffset(from);
    LocalDateTime local = LocalDateTime.ofInstant(from, offset);
    ZoneOffsetTransition last = rules.previousTransition(from.plusNanos(1));
    if (hasFixedHours && last != null && local.isBefore(last.getDateTimeBefore())) {
      // The search starts in an hour that is repeated because the clocks were set back. Skip the
      // repetition, so that the schedule does not fire twice.
      local = firstAfter(last);
    }
    while (true) {
      Optional<LocalDateTime> match = nextLocal(local);
      if (match.isEmpty()) {
        return Optional.empty();
      }
      Instant instant = match.get().toInstant(offset);
      ZoneOffsetTransition transition = rules.nextTransition(from);
      if (transition == null || instant.isBefore(transition.getInstant())) {
        return Optional.of(instant);
      }
      if (hasFixedHours
          && transition.isGap()
          && match.get().isBefore(transition.getDateTimeAfter())) {
        return Optional.of(transition.getInstant());
      }
      from = transition.getInstant();
      offset = transition.getOffsetAfter();
      local = firstAfter(transition);
    }
  }

  /**
   * Returns the local time after which the search for the next run continues, following a daylight
   * saving transition.
   */
  private LocalDateTime firstAfter(ZoneOffsetTransition transition) {
    boolean repeated = hasFixedHours && transition.isOverlap();
    return (repeated ? transition.getDateTimeBefore() : transition.getDateTimeAfter())
        .minusSeconds(1);
  }

  private Optional<LocalDateTime> nextLocal(LocalDateTime after) {
    return Objects.requireNonNull(times)
        .nextExecution(after.atZone(ZoneOffset.UTC))
        .map(next -> next.toLocalDateTime());
  }
}
