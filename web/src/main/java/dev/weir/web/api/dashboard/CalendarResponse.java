package dev.weir.web.api.dashboard;

import dev.weir.crds.calendar.EffectiveCalendar;

/**
 * The warehouse's calendar.
 *
 * @param managed whether the Warehouse's {@code spec.calendar} sets it, so that the API cannot
 */
public record CalendarResponse(EffectiveCalendar calendar, boolean managed) {}
