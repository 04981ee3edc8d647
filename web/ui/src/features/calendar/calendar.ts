import type { EffectiveCalendar } from '../../api/calendar.ts';

/** The calendar that applies without any setting. */
export const DEFAULT_CALENDAR: EffectiveCalendar = {
  timeZone: 'UTC',
  weekStart: 'Monday',
  fiscalYearStartMonth: 1,
};

/** In the order of `Date.getUTCDay`. */
export const WEEKDAYS = [
  'Sunday',
  'Monday',
  'Tuesday',
  'Wednesday',
  'Thursday',
  'Friday',
  'Saturday',
] as const;

export const MONTHS =
  'January February March April May June July August September October November December'.split(' ');

/** Describes a calendar by its time zone and the fields that are not the default. */
export const describeCalendar = ({ timeZone, weekStart, fiscalYearStartMonth }: EffectiveCalendar) =>
  [
    timeZone.replaceAll('_', ' '),
    weekStart !== 'Monday' && `weeks from ${weekStart}`,
    fiscalYearStartMonth !== 1 && `fiscal year from ${MONTHS[fiscalYearStartMonth - 1]}`,
  ]
    .filter(Boolean)
    .join(' · ');
