import { locale } from '../../ui/format.ts';
/** A schedule in the terms of the form. `time` is `HH:MM`, and weekdays count from Sunday (0). */
export type Recurrence =
  | { kind: 'hourly'; minute: number }
  | { kind: 'daily'; time: string }
  | { kind: 'weekly'; time: string; days: number[] }
  | { kind: 'monthly'; time: string; day: number };

export const WEEKDAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
/** The weekdays in display order. */
export const WEEK = [1, 2, 3, 4, 5, 6, 0];
/** The last day that every month has. A later day would skip some months. */
export const MONTH_DAY_MAX = 28;

const ALIASES: Record<string, string> = {
  '@hourly': '0 * * * *',
  '@daily': '0 0 * * *',
  '@weekly': '0 0 * * 0',
  '@monthly': '0 0 1 * *',
};

const integer = (text: string | undefined, min: number, max: number) =>
  text !== undefined && /^\d{1,2}$/.test(text) && Number(text) >= min && Number(text) <= max
    ? Number(text)
    : null;

export const twoDigits = (value: number) => String(value).padStart(2, '0');

function parseDays(field: string): number[] | null {
  const days = new Set<number>();
  for (const part of field.split(',')) {
    const [from, to = from, ...rest] = part.split('-');
    const [first, last] = [integer(from, 0, 7), integer(to, 0, 7)];
    if (first === null || last === null || first > last || rest.length > 0) return null;
    for (let day = first; day <= last; day++) days.add(day % 7);
  }
  return WEEK.filter((day) => days.has(day));
}

/** Returns the recurrence of a cron expression, or null if only cron can express it. */
export function parseCron(cron: string): Recurrence | null {
  const fields = (ALIASES[cron.trim()] ?? cron.trim()).split(/\s+/);
  const [minuteField, hourField, dayField, month, weekdays = ''] = fields;
  const minute = integer(minuteField, 0, 59);
  if (fields.length !== 5 || minute === null || month !== '*') return null;
  if (hourField === '*') return dayField === '*' && weekdays === '*' ? { kind: 'hourly', minute } : null;
  const hour = integer(hourField, 0, 23);
  if (hour === null) return null;
  const time = `${twoDigits(hour)}:${twoDigits(minute)}`;
  if (dayField !== '*') {
    const day = integer(dayField, 1, MONTH_DAY_MAX);
    return day !== null && weekdays === '*' ? { kind: 'monthly', time, day } : null;
  }
  if (weekdays === '*') return { kind: 'daily', time };
  const days = parseDays(weekdays);
  return days && { kind: 'weekly', time, days };
}

export function toCron(recurrence: Recurrence): string {
  if (recurrence.kind === 'hourly') return `${recurrence.minute} * * * *`;
  const [hour, minute] = recurrence.time.split(':').map(Number);
  const day = recurrence.kind === 'monthly' ? recurrence.day : '*';
  const days = recurrence.kind === 'weekly' ? recurrence.days.toSorted().join(',') : '*';
  return `${minute} ${hour} ${day} * ${days}`;
}

/** Returns a recurrence of another kind, with the same time of day if there is one. */
export function withKind(old: Recurrence | null, kind: Recurrence['kind']): Recurrence {
  const time = old && old.kind !== 'hourly' ? old.time : '08:00';
  if (kind === 'hourly') return { kind, minute: 0 };
  if (kind === 'weekly') return { kind, time, days: [1] };
  return kind === 'monthly' ? { kind, time, day: 1 } : { kind, time };
}

function describeCron(cron: string): string {
  const recurrence = parseCron(cron);
  if (!recurrence) return `Cron schedule ${cron}`;
  if (recurrence.kind === 'hourly') return `Every hour at :${twoDigits(recurrence.minute)}`;
  if (recurrence.kind === 'daily') return `Every day at ${recurrence.time}`;
  if (recurrence.kind === 'monthly') return `On day ${recurrence.day} of every month at ${recurrence.time}`;
  const days =
    recurrence.days.join() === '1,2,3,4,5'
      ? 'weekday'
      : new Intl.ListFormat(english()).format(recurrence.days.map((day) => WEEKDAYS[day] ?? ''));
  return `Every ${days} at ${recurrence.time}`;
}

/** The fields that start runs of a report or notebook. */
export interface Triggers {
  schedule?: { cron: string; timeZone?: string };
  after?: string[];
}

/** Describes the triggers in words: `Every Monday at 08:00 (Europe/Oslo), and when orders changes`. */
export function describeTriggers({ schedule, after = [] }: Triggers): string {
  const tables = `${new Intl.ListFormat(english(), { type: 'disjunction' }).format(after)} changes`;
  if (!schedule) return after.length > 0 ? `When ${tables}` : 'Not scheduled';
  const times = `${describeCron(schedule.cron)} (${schedule.timeZone ?? 'UTC'})`;
  return after.length > 0 ? `${times}, and when ${tables}` : times;
}

/** Returns the locale of a list within an English sentence. */
const english = () => (locale().startsWith('en') ? locale() : 'en');
