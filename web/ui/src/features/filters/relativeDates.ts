import type { EffectiveCalendar } from '../../api/calendar.ts';
import { localTime } from '../../ui/periods.ts';
import { DEFAULT_CALENDAR, WEEKDAYS } from '../calendar/calendar.ts';

/** Relative dates: `today`, `today-6d`, `month` (its first day), `month-1m`, `quarter`, `year`. */
const RELATIVE = /^(today|week|month|quarter|year)(?:([+-])(\d{1,4})([dwmy]))?$/;
const MONTHS: Record<string, number> = { month: 1, quarter: 3, year: 12 };

/** The calendar of relative dates, and the instant to which they are relative if that is not the present. */
export interface DateContext {
  calendar?: EffectiveCalendar | undefined;
  asOf?: string | null | undefined;
}

/**
 * Resolves a relative date to `YYYY-MM-DD`, like the server's `RelativeDay`. Other strings are returned
 * unchanged.
 */
export function dayOf(text: string, { calendar = DEFAULT_CALENDAR, asOf }: DateContext = {}): string {
  const [, anchor, sign, count, unit] = RELATIVE.exec(text) ?? [];
  if (!anchor) return text;
  const day = new Date(localTime(asOf ?? Date.now(), 'TIMESTAMPTZ', calendar) ?? 0);
  const addDays = (days: number) => day.setUTCDate(day.getUTCDate() + days);
  if (anchor === 'week') addDays(-((day.getUTCDay() - WEEKDAYS.indexOf(calendar.weekStart) + 7) % 7));
  const months = MONTHS[anchor];
  if (months) {
    const month = day.getUTCMonth();
    day.setUTCMonth(month - ((month - calendar.fiscalYearStartMonth + 13) % months), 1);
  }
  const steps = Number(count ?? 0) * (sign === '-' ? -1 : 1);
  if (unit === 'd' || unit === 'w') addDays(steps * (unit === 'w' ? 7 : 1));
  if (unit === 'm' || unit === 'y') addMonths(day, steps * (unit === 'y' ? 12 : 1));
  return day.toISOString().replace(/T.*/, '');
}

/** Adds months, clamping to the end of the month: one month before 31 March is 28 February. */
function addMonths(day: Date, months: number) {
  const wanted = day.getUTCDate();
  day.setUTCMonth(day.getUTCMonth() + months + 1, 0);
  day.setUTCDate(Math.min(wanted, day.getUTCDate()));
}

/** Whether a string is a date, a timestamp or a relative date. */
export function isDay(text: string): boolean {
  if (RELATIVE.test(text)) return true;
  const day = /^(\d{4}-\d{2}-\d{2})(?:[ T].+)?$/.exec(text)?.[1];
  if (!day || Number.isNaN(Date.parse(text.replace(' ', 'T')))) return false;
  const parsed = Date.parse(`${day}T00:00:00Z`);
  return !Number.isNaN(parsed) && new Date(parsed).toISOString().startsWith(day);
}

export interface Period {
  title: string;
  min: string;
  max: string;
}

/** Preset date ranges. */
export const PERIODS: Period[] = [
  { title: 'Today', min: 'today', max: 'today' },
  { title: 'Last 7 days', min: 'today-6d', max: 'today' },
  { title: 'Last 30 days', min: 'today-29d', max: 'today' },
  { title: 'Last 12 months', min: 'today-12m', max: 'today' },
  { title: 'This week', min: 'week', max: 'today' },
  { title: 'This month', min: 'month', max: 'today' },
  { title: 'Last month', min: 'month-1m', max: 'month-1d' },
  { title: 'This quarter', min: 'quarter', max: 'today' },
  { title: 'This year', min: 'year', max: 'today' },
];

export const periodOf = (choice: { min?: string | null; max?: string | null } | undefined) =>
  PERIODS.find((period) => period.min === choice?.min && period.max === choice?.max);
