package dev.weir.content.dashboard;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.content.query.QueryCalendar;
import dev.weir.contracts.meta.v1.WarehouseCalendar;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.calendar.CalendarSettings;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.calendar.WeekStart;
import dev.weir.crds.validation.CalendarRules;
import dev.weir.database.content.CalendarRepository;
import dev.weir.database.content.CalendarRepository.StoredCalendar;
import java.time.Duration;
import java.time.Instant;
import java.time.Month;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Provides the warehouse's calendar: the Warehouse's {@code spec.calendar}, or else the calendar
 * that an administrator set through the API, or else the default. Thread-safe.
 */
public final class Calendars {
  private static final long TENANTS_MAX = 1_000;

  private final Supplier<WarehouseSettings> settings;
  private final LoadingCache<String, EffectiveCalendar> stored;

  /**
   * Creates the provider.
   *
   * @param recheckMillis how long a change by another process can go unnoticed
   */
  public Calendars(
      Supplier<WarehouseSettings> settings, CalendarRepository repository, long recheckMillis) {
    this(settings, repository::find, Duration.ofMillis(recheckMillis));
  }

  private Calendars(
      Supplier<WarehouseSettings> settings,
      Function<String, Optional<StoredCalendar>> find,
      Duration recheck) {
    this.settings = settings;
    this.stored =
        Caffeine.newBuilder()
            .maximumSize(TENANTS_MAX)
            .expireAfterWrite(recheck)
            .build(
                tenant ->
                    find.apply(tenant)
                        .map(row -> of(row.timeZone(), row.weekStart(), row.fiscalYearStartMonth()))
                        .orElse(EffectiveCalendar.DEFAULT));
  }

  /** Returns a provider of the default calendar, for queries that are inspected but never run. */
  static Calendars unset() {
    return new Calendars(
        WarehouseSettings::getDefaultInstance, _ -> Optional.empty(), Duration.ZERO);
  }

  /** Returns the calendar of a query that runs at {@code now}. */
  public static QueryCalendar at(EffectiveCalendar calendar, Instant now) {
    return new QueryCalendar(
        now.atZone(calendar.zone()),
        calendar.weekStart().day(),
        Month.of(calendar.fiscalYearStartMonth()));
  }

  /** Returns the warehouse's calendar. */
  public EffectiveCalendar load(String tenant) {
    WarehouseSettings current = settings.get();
    if (!current.hasCalendar()) {
      return stored.get(tenant);
    }
    WarehouseCalendar declared = current.getCalendar();
    return of(declared.getTimeZone(), declared.getWeekStart(), declared.getFiscalYearStartMonth());
  }

  /**
   * Returns the calendar of a query that runs now.
   *
   * @param override the fields that a request replaces
   * @throws WeirException BAD_REQUEST if they are invalid
   */
  public QueryCalendar now(String tenant, @Nullable CalendarSettings override) {
    CalendarRules.require(override);
    return at(load(tenant).with(override), Instant.now());
  }

  /** Returns whether the Warehouse resource sets the calendar. */
  public boolean isManaged() {
    return settings.get().hasCalendar();
  }

  /** Discards the cached calendar after this process has changed it. */
  public void invalidate(String tenant) {
    stored.invalidate(tenant);
  }

  private static EffectiveCalendar of(String timeZone, String weekStart, int month) {
    return new EffectiveCalendar(timeZone, WeekStart.valueOf(weekStart), month);
  }
}
