package dev.weir.crds.calendar;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A calendar with all of its fields, after inheritance.
 *
 * @param timeZone an IANA name
 * @param fiscalYearStartMonth from 1 (January) to 12
 */
public record EffectiveCalendar(String timeZone, WeekStart weekStart, int fiscalYearStartMonth) {
  /** The calendar that applies without any setting. */
  public static final EffectiveCalendar DEFAULT = new EffectiveCalendar("UTC", WeekStart.MONDAY, 1);

  /** Returns the default calendar in another time zone. */
  public static EffectiveCalendar iso(ZoneId zone) {
    return new EffectiveCalendar(
        zone.equals(ZoneOffset.UTC) ? DEFAULT.timeZone : zone.getId(), WeekStart.MONDAY, 1);
  }

  /** Returns a copy with the fields that valid {@code settings} specify. */
  public EffectiveCalendar with(@Nullable CalendarSettings settings) {
    return settings == null
        ? this
        : new EffectiveCalendar(
            Objects.requireNonNullElse(settings.timeZone(), timeZone),
            Objects.requireNonNullElse(settings.weekStart(), weekStart),
            Objects.requireNonNullElse(settings.fiscalYearStartMonth(), fiscalYearStartMonth));
  }

  /** Returns the normalized zone, so that all names of UTC share cached results. */
  public ZoneId zone() {
    return equals(DEFAULT) ? ZoneOffset.UTC : ZoneId.of(timeZone).normalized();
  }
}
