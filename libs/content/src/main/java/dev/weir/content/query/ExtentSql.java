package dev.weir.content.query;

import dev.weir.crds.query.StructuredQuery;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes the table that describes where the data of a time axis begins and ends. It ignores the
 * query's filters: a month is not incomplete because one product's last sale was on the 3rd. Use
 * one instance per statement.
 *
 * <p>The data ends inside a period if, at the rhythm of the latest dates, another row would have
 * fallen into it. So weekends, monthly data and sparse data leave a period complete. The period
 * that contains today is also incomplete, unless the data has one date per period.
 *
 * <p>Data with rows after today has two ends: that of all rows, and that of the present. Future
 * rows in the current period belong to the present if they are at least half as dense as the rows
 * before them, as in a budget. A few advance orders or a mistyped date do not.
 */
final class ExtentSql {
  /** The earliest and the latest value of the field. */
  static final String FIRST = "(SELECT _first FROM _extent)";

  static final String LAST = "(SELECT _last FROM _extent)";

  /** The earliest value under the filters on other fields. Only if the query looks back. */
  static final String START = "(SELECT _start FROM _extent)";

  /** The last instant that the data covers of its last period; NULL if that period is complete. */
  static final String THROUGH = "(SELECT _through FROM _extent)";

  /** The number of latest days, or hours, that show the rhythm of the data. */
  private static final int SAMPLE_MAX = 31;

  private static final int SAMPLE_MIN = 8;

  /** Dates that are at least this far apart each stand for a month. */
  private static final int MONTHLY_DAYS_MIN = 26;

  /**
   * Rows are first grouped by quarter hour, the unit of all UTC offsets, because converting every
   * row to local time is slow.
   */
  private static final long SLOT_MICROS = 900_000_000;

  private final StructuredQuery query;
  private final QueryTerms terms;
  private final SourceSql fields;
  private final TimeAxis axis;
  private final long periodDays;

  ExtentSql(StructuredQuery query, QueryTerms terms, SourceSql fields, TimeAxis axis) {
    this.query = query;
    this.terms = terms;
    this.fields = fields;
    this.axis = axis;
    this.periodDays = axis.length().toDays();
  }

  /**
   * Returns {@code _extent} and the tables that it reads. Its column {@code _present} is like
   * {@link #THROUGH}, for the present, and NULL unless the data has rows after today.
   */
  Map<String, String> tables() {
    boolean looksBack = QueryRules.looksBack(query);
    Map<String, String> tables = new LinkedHashMap<>();
    String from = looksBack ? fields.from() : fields.fromFor(axis.field());
    String matching = looksBack ? timeUnderOtherFilters() : time();
    List<String> bounds = bounds(looksBack);
    tables.put(
        "_bounds",
        """
        SELECT min(_time) AS _first, max(_time) AS _last, max(_time) FILTER (WHERE _time < %s) AS _past%s
        FROM (SELECT %s AS _time, %s AS _start
        %s%s)"""
            .formatted(
                tomorrow(),
                looksBack ? ", min(_start) AS _start" : "",
                time(),
                matching,
                from,
                QueryTerms.clause("WHERE", " AND ", bounds)));
    tables.put("_slots", slots(from, matching, bounds));
    tables.put("_horizon", horizon());
    tables.put(
        "_latest",
        """
        SELECT *, date_diff('%1$s', lag(_unit) OVER (PARTITION BY _all ORDER BY _unit), _unit) AS _gap
        FROM (
        SELECT _all, date_trunc('%1$s', CAST(_last AS TIMESTAMP)) AS _unit, max(_last) AS _end
        FROM _slots, _horizon WHERE _all OR _last < _until GROUP BY _all, _unit
        QUALIFY row_number() OVER (PARTITION BY _all ORDER BY _unit DESC) <= %3$s
          AND _end > max(_end) OVER (PARTITION BY _all) - INTERVAL '%2$s days'
        )"""
            .formatted(unit(), sampleDays(), SAMPLE_MAX));
    tables.put(
        "_extent",
        """
        SELECT * FROM _bounds, (
        SELECT min(_through) FILTER (WHERE %s) AS _through, min(_through) FILTER (WHERE NOT _all) AS _present
        FROM (SELECT _all, %s AS _through FROM (
        SELECT _all, max(_end) AS _last, max(_unit) AS _unit, count(*) AS _units, min(_gap) AS _gap_min, max(_gap) AS _gap_max
        FROM _latest GROUP BY _all)))"""
            .formatted(axis.isRange() ? "true" : "_all", through()));
    return tables;
  }

  /**
   * Writes a row for all data and, if the data has future rows, a row for the present, which ends
   * at {@code _until}.
   */
  private String horizon() {
    String tomorrow = tomorrow();
    String today = TimeRange.sql(axis.calendar().today().atStartOfDay());
    String end =
        axis.isRange()
            ? TimeRange.sql(axis.range().end())
            : periodDays <= 1 ? tomorrow : axis.shift(axis.bucket(today), 1);
    return """
        SELECT true AS _all, %1$s AS _until
        UNION ALL SELECT false, CASE WHEN 2 * sum(_matches) FILTER (WHERE _last >= %1$s AND _last < %2$s)
          >= coalesce(sum(_matches) FILTER (WHERE _last < %1$s AND CAST(_last AS DATE) > _past - (_future - _past) * INTERVAL '1 day'), 0)
          AND max(_future) >= %1$s THEN %2$s ELSE %1$s END
        FROM _slots, (
        SELECT CAST(max(_last) FILTER (WHERE _last < %1$s) AS DATE) AS _past, CAST(max(_last) AS DATE) AS _future
        FROM _slots WHERE _matches > 0 AND _last < %2$s)
        HAVING max(_last) >= %1$s"""
        .formatted(tomorrow, end);
  }

  /**
   * Returns the condition that a time, moved from an earlier period, is not in the part of its
   * period that the present does not cover yet.
   */
  static String outsideRestOfPresent(TimeAxis axis, String time) {
    return "CASE WHEN %1$s > (SELECT _present FROM _extent) THEN %1$s >= (SELECT %2$s FROM _extent) ELSE true END"
        .formatted(time, axis.bucket(axis.shift(axis.bucket("_present"), 1)));
  }

  private String tomorrow() {
    return TimeRange.sql(axis.calendar().today().plusDays(1).atStartOfDay());
  }

  /** Returns the time of a row that matches the filters on other fields, and otherwise NULL. */
  private String timeUnderOtherFilters() {
    List<String> others =
        terms.conditions(
            QueryFilters.clauses(query.fieldFilters()).stream()
                .filter(clause -> clause.stream().noneMatch(filter -> axis.isOn(filter.field())))
                .flatMap(List::stream)
                .toList(),
            0);
    return others.isEmpty()
        ? time()
        : "CASE WHEN %s THEN %s END".formatted(String.join(" AND ", others), time());
  }

  /** Unless the query looks back, only the dates around the range are read, which prunes files. */
  private List<String> bounds(boolean looksBack) {
    TimeRange range = axis.range();
    List<String> bounds = new ArrayList<>(List.of("isfinite(" + time() + ")"));
    bounds.addAll(notInLaterFuture());
    if (!looksBack && range.start() != null) {
      bounds.add(time() + " >= " + TimeRange.sql(range.start().minusDays(sampleDays())));
    }
    if (!looksBack && range.end() != null) {
      bounds.add(time() + " < " + TimeRange.sql(range.end().plusDays(sampleDays())));
    }
    return bounds;
  }

  /** A future row after the date range, such as a mistyped year, does not complete a period. */
  private List<String> notInLaterFuture() {
    LocalDateTime end = axis.range().end();
    LocalDateTime tomorrow = axis.calendar().today().plusDays(1).atStartOfDay();
    return end == null
        ? List.of()
        : List.of(time() + " < " + TimeRange.sql(end.isAfter(tomorrow) ? end : tomorrow));
  }

  /** Groups only the latest rows, because grouping costs several times as much as a maximum. */
  private String slots(String from, String matching, List<String> bounds) {
    String recent =
        "%s > (SELECT coalesce(_past, _first) - INTERVAL '%s days' FROM _bounds)"
            .formatted(time(), Math.max(sampleDays(), periodDays) + 1);
    return "SELECT max(%1$s) AS _last, count(%2$s) AS _matches\n%3$s%4$s\nGROUP BY epoch_us(%1$s) // %5$s"
        .formatted(
            time(),
            matching,
            from,
            QueryTerms.clause(
                "WHERE", " AND ", Stream.concat(bounds.stream(), Stream.of(recent)).toList()),
            SLOT_MICROS);
  }

  private String through() {
    String end = axis.shift(axis.bucket("_unit"), 1);
    String tomorrow = tomorrow();
    String severalPerPeriod = periodDays <= 1 ? "" : " AND _gap_min < " + periodDays * 6 / 7;
    List<String> cases = new ArrayList<>();
    if (axis.isRange()) {
      cases.addAll(onlyFutureRows(severalPerPeriod));
      cases.add("_last < %s OR _last >= %s THEN NULL".formatted(axis.bucket("_unit"), end));
    } else {
      cases.add(
          "NOT _all AND _unit >= %s%s THEN %s"
              .formatted(tomorrow, severalPerPeriod, TimeRange.before("_unit + INTERVAL '1 day'")));
    }
    cases.add(
        "CAST(_last AS DATE) = DATE '%s'%s THEN _last"
            .formatted(axis.calendar().today(), severalPerPeriod));
    if (periodDays > 31) {
      String month = "date_trunc('month', _unit) + INTERVAL '1 month'";
      cases.add(
          "_units >= %s AND _gap_min >= %s THEN CASE WHEN %s + (_gap_max - 31) * INTERVAL '1 day' < %s THEN %s END"
              .formatted(SAMPLE_MIN, MONTHLY_DAYS_MIN, month, end, TimeRange.before(month)));
    }
    String step = "INTERVAL '1 " + unit() + "'";
    cases.add(
        "_units >= %s AND _unit + _gap_max * %s < %s THEN %s"
            .formatted(SAMPLE_MIN, step, end, TimeRange.before("_unit + " + step)));
    cases.add(
        "_unit < %1$s AND %1$s < %2$s%3$s THEN %4$s"
            .formatted(tomorrow, end, severalPerPeriod, TimeRange.before(tomorrow)));
    if (!axis.isRange()) {
      cases.addAll(onlyFutureRows(severalPerPeriod));
    }
    return "CASE\n  WHEN " + String.join("\n  WHEN ", cases) + "\nEND";
  }

  /**
   * Returns the case that ends the present today if the current period has no rows up to today.
   * Empty if no period can contain both today and a later day.
   */
  private List<String> onlyFutureRows(String severalPerPeriod) {
    LocalDateTime today = axis.calendar().today().atStartOfDay();
    LocalDateTime tomorrow = today.plusDays(1);
    TimeRange range = axis.range();
    if (periodDays <= 1
        || (axis.isRange()
            && !(range.start().isBefore(tomorrow) && range.end().isAfter(tomorrow)))) {
      return List.of();
    }
    return List.of(
        "NOT _all AND _last < %s%s THEN %s"
            .formatted(
                axis.bucket(TimeRange.sql(today)), severalPerPeriod, TimeRange.before(tomorrow())));
  }

  /**
   * Returns the value of {@link CompiledQuery#INCOMPLETE}. The statement must join {@code _extent}:
   * each subquery would add a join, and their number dominates the planning time.
   *
   * @param period the start of the row's period; ignored for a date range
   */
  String incomplete(String period) {
    String covered = "CAST(_extent._through AS TIMESTAMP)";
    if (axis.isRange()) {
      return isoDay(covered);
    }
    // A day whose midnight is skipped starts at 01:00.
    String start = "CAST(" + period + (periodDays == 0 ? " AS TIMESTAMP)" : " AS DATE)");
    String end = axis.shift(start, 1);
    String present = period + " = " + axis.bucket("_extent._present");
    List<String> reasons =
        new ArrayList<>(List.of(period + " = " + axis.bucket("_extent._through"), present));
    List<String> limits = new ArrayList<>(List.of(covered, TimeRange.before(end)));
    limits.add("CASE WHEN %s THEN CAST(_extent._present AS TIMESTAMP) END".formatted(present));
    TimeRange range = axis.range();
    if (range.start() != null) {
      reasons.add(start + " < " + TimeRange.sql(range.start()));
    }
    if (range.end() != null) {
      reasons.add(end + " > " + TimeRange.sql(range.end()));
      limits.add(TimeRange.before(TimeRange.sql(range.end())));
    }
    return "CASE WHEN %s THEN %s END"
        .formatted(
            String.join(" OR ", reasons), isoDay("least(" + String.join(", ", limits) + ")"));
  }

  /** Like {@link #incomplete}, for {@link CompiledQuery#BEGINS}. The query must compare periods. */
  String begins(String period) {
    String start =
        axis.isRange() ? TimeRange.sql(axis.range().start()) : "CAST(" + period + " AS DATE)";
    List<String> reasons =
        QueryRules.listComparedPeriods(query).stream()
            .map(
                back ->
                    "(%2$s < %1$s AND %1$s < %3$s)"
                        .formatted(
                            "CAST(_extent._first AS DATE)",
                            axis.shift(start, -back),
                            axis.shift(start, 1 - back)))
            .toList();
    return "CASE WHEN %s THEN %s END"
        .formatted(String.join(" OR ", reasons), isoDay("_extent._first"));
  }

  private static String isoDay(String time) {
    return "CAST(CAST(" + time + " AS DATE) AS VARCHAR)";
  }

  private String time() {
    return fields.field(axis.field()).sql();
  }

  private String unit() {
    return periodDays <= 1 ? "hour" : "day";
  }

  /** Longer than a period, and long enough for the sample of daily or monthly data. */
  private int sampleDays() {
    return periodDays <= 7 ? 28 : periodDays <= 31 ? 62 : 400;
  }
}
