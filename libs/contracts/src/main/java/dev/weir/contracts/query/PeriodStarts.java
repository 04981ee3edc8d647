package dev.weir.contracts.query;

import java.time.DayOfWeek;
import java.time.Month;

/** The first day of a calendar's weeks, and the first month of its years and quarters. */
public record PeriodStarts(DayOfWeek week, Month year) {}
