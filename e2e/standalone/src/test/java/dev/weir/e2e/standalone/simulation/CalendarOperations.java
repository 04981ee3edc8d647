package dev.weir.e2e.standalone.simulation;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Charts by period in a dashboard's calendar. A model derives a time from each key, so the periods
 * of the rows that the row filter hides must be empty or absent. The warehouse's calendar is left
 * alone, because all histories share it.
 */
final class CalendarOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("fillPeriods", 4, (world, choices) -> read(world, choices, false)),
          new Operation("switchGrain", 4, (world, choices) -> read(world, choices, true)));

  /** Early on the first day of a quarter, when the date in Los Angeles is still the day before. */
  private static final Instant ORIGIN = Instant.parse("2020-01-01T03:00:00Z");

  private static final int STEP_DAYS = 91;
  private static final int STEPS = 12;

  private record Calendar(String timeZone, String weekStart, int fiscalYearStartMonth) {
    /** Returns the first day of the period of a key's time. */
    LocalDate start(long key, String grain) {
      LocalDate day =
          LocalDate.ofInstant(
              ORIGIN.plus(Duration.ofDays(key % STEPS * STEP_DAYS)), ZoneId.of(timeZone));
      DayOfWeek first = weekStart.equals("Sunday") ? DayOfWeek.SUNDAY : DayOfWeek.MONDAY;
      return grain.equals("Week")
          ? day.with(TemporalAdjusters.previousOrSame(first))
          : day.withDayOfMonth(1)
              .minusMonths(
                  Math.floorMod(day.getMonthValue() - fiscalYearStartMonth, months(grain)));
    }
  }

  private CalendarOperations() {}

  private static void read(World world, Choices choices, boolean switched) {
    Table table = world.table(choices);
    Client user = choices.oneOf(world.admin, world.reader, world.editor);
    Calendar calendar =
        new Calendar(
            choices.oneOf("UTC", "America/Los_Angeles", "Asia/Kathmandu"),
            choices.oneOf("Monday", "Sunday"),
            choices.between(1, 12));
    String grain = choices.oneOf("Week", "Month", "Quarter", "Year");
    String slug = world.name + "-calendar" + world.next();
    table.awaitBacklog();
    define(world, slug, table, calendar, switched ? "Day" : grain);

    Response response =
        user.post(
            "dashboards/" + slug + "/charts/" + Content.PART + "/data",
            switched ? Map.of("grain", grain) : Map.of());

    world.admin.delete("dashboards/" + slug).require();
    world.admin.delete("models/" + slug).require();
    world.conclusive =
        user.restricted() ? response.okOr(ViewOperations.UNREADABLE) : response.require().ok();
    if (world.conclusive) {
      TreeMap<LocalDate, Integer> counts = new TreeMap<>();
      table.state.rows.keySet().stream()
          .filter(key -> !user.restricted() || Row.isVisible(key))
          .forEach(key -> counts.merge(calendar.start(key, grain), 1, Integer::sum));
      Violation.checkRows(
          response.rows().stream().map(row -> localDayAndCount(row, calendar)).toList(),
          fill(counts, grain),
          "the periods of a chart differ from the model");
      world.conclusive = !counts.isEmpty();
    }
  }

  private static String localDayAndCount(String row, Calendar calendar) {
    List<String> cells = List.of(row.split("\\|"));
    Instant start = Instant.parse(cells.getFirst());
    return LocalDate.ofInstant(start, ZoneId.of(calendar.timeZone())) + "|" + cells.get(1);
  }

  private static List<String> fill(TreeMap<LocalDate, Integer> counts, String grain) {
    return counts.isEmpty()
        ? List.of()
        : Stream.iterate(
                counts.firstKey(),
                day -> !day.isAfter(counts.lastKey()),
                day -> grain.equals("Week") ? day.plusWeeks(1) : day.plusMonths(months(grain)))
            .map(day -> day + "|" + counts.getOrDefault(day, 0))
            .toList();
  }

  private static int months(String grain) {
    return Map.of("Month", 1, "Quarter", 3, "Year", 12).get(grain);
  }

  private static void define(
      World world, String slug, Table table, Calendar calendar, String grain) {
    String time =
        "to_timestamp(%s + id %% %s * %s)"
            .formatted(ORIGIN.getEpochSecond(), STEPS, Duration.ofDays(STEP_DAYS).toSeconds());
    Map<String, ?> model =
        Map.of(
            "title",
            "Calendar",
            "visibility",
            "Everyone",
            "table",
            table.sqlName(),
            "columns",
            List.of(Map.of("name", "occurred", "expression", time)));
    world.admin.put("models/" + slug, Resources.document("Model", slug, model)).require();
    Map<String, ?> query =
        Map.of(
            "model",
            slug,
            "dimensions",
            List.of(Map.of("field", "occurred", "grain", grain)),
            "measures",
            List.of(Map.of("aggregate", "Count")));
    Map<String, ?> dashboard =
        Map.of(
            "title",
            "Calendar",
            "visibility",
            "Everyone",
            "calendar",
            calendar,
            "charts",
            List.of(
                Map.of(
                    "name",
                    Content.PART,
                    "type",
                    "Line",
                    "encoding",
                    Map.of("x", "occurred", "y", List.of("count")),
                    "structuredQuery",
                    query)));
    world
        .admin
        .put("dashboards/" + slug, Resources.document("Dashboard", slug, dashboard))
        .require();
  }
}
