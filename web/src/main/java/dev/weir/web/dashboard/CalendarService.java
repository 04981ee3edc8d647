package dev.weir.web.dashboard;

import dev.weir.content.dashboard.Calendars;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.calendar.CalendarSettings;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.validation.CalendarRules;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.CalendarRepository;
import dev.weir.web.api.dashboard.CalendarResponse;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads and changes the warehouse's calendar. Thread-safe. */
public final class CalendarService {
  private final Calendars calendars;
  private final CalendarRepository repository;
  private final AuditLog audit;

  public CalendarService(Calendars calendars, CalendarRepository repository, AuditLog audit) {
    this.calendars = calendars;
    this.repository = repository;
    this.audit = audit;
  }

  public CalendarResponse read(Caller caller) {
    return new CalendarResponse(calendars.load(caller.tenant()), calendars.isManaged());
  }

  /**
   * Sets the calendar. An omitted field gets its default.
   *
   * @throws WeirException PERMISSION_DENIED, BAD_REQUEST
   */
  public CalendarResponse put(Caller caller, @Nullable CalendarSettings settings) {
    if (!caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only administrators can change the warehouse's calendar.",
          "Ask an administrator, or set the calendar of a dashboard.");
    }
    if (calendars.isManaged()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The calendar is managed by the Warehouse resource.",
          "Change spec.calendar in its YAML file, in Git or with kubectl.");
    }
    CalendarRules.require(settings);
    EffectiveCalendar calendar = EffectiveCalendar.DEFAULT.with(settings);
    repository.put(
        caller.tenant(),
        new CalendarRepository.StoredCalendar(
            calendar.timeZone(), calendar.weekStart().name(), calendar.fiscalYearStartMonth()));
    calendars.invalidate(caller.tenant());
    audit.record(
        caller,
        "apply",
        "Calendar %s, weeks from %s, years from %s"
            .formatted(
                calendar.timeZone(),
                calendar.weekStart().day().getDisplayName(TextStyle.FULL, Locale.US),
                Month.of(calendar.fiscalYearStartMonth())
                    .getDisplayName(TextStyle.FULL, Locale.US)),
        AuditLog.OK);
    return new CalendarResponse(calendar, false);
  }
}
