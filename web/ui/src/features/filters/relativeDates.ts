/** Relative dates: `today`, `today-6d`, `month` (its first day), `month-1m`, `year`. */
const RELATIVE = /^(today|week|month|year)(?:([+-])(\d{1,4})([dwmy]))?$/;

const iso = (day: Date) => {
  const two = (n: number) => String(n).padStart(2, '0');
  return `${day.getFullYear()}-${two(day.getMonth() + 1)}-${two(day.getDate())}`;
};

/** Resolves a relative date to `YYYY-MM-DD`. Other strings are returned unchanged. */
export function dayOf(text: string, now = new Date()): string {
  const [, anchor, sign, count, unit] = RELATIVE.exec(text) ?? [];
  if (!anchor) return text;
  const day = new Date(now.getFullYear(), now.getMonth(), now.getDate());
  if (anchor === 'week') day.setDate(day.getDate() - ((day.getDay() + 6) % 7));
  if (anchor === 'month' || anchor === 'year') day.setDate(1);
  if (anchor === 'year') day.setMonth(0);
  const steps = Number(count ?? 0) * (sign === '-' ? -1 : 1);
  if (unit === 'd' || unit === 'w') day.setDate(day.getDate() + steps * (unit === 'w' ? 7 : 1));
  if (unit === 'm' || unit === 'y') addMonths(day, steps * (unit === 'y' ? 12 : 1));
  return iso(day);
}

/** Adds months, clamping to the end of the month: one month before 31 March is 28 February. */
function addMonths(day: Date, months: number) {
  const wanted = day.getDate();
  day.setDate(1);
  day.setMonth(day.getMonth() + months);
  const last = new Date(day.getFullYear(), day.getMonth() + 1, 0).getDate();
  day.setDate(Math.min(wanted, last));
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
  { title: 'This month', min: 'month', max: 'today' },
  { title: 'Last month', min: 'month-1m', max: 'month-1d' },
  { title: 'This year', min: 'year', max: 'today' },
];

export const periodOf = (choice: { min?: string | null; max?: string | null } | undefined) =>
  PERIODS.find((period) => period.min === choice?.min && period.max === choice?.max);
