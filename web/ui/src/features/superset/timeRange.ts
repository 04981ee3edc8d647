import { UnsupportedError } from './archive.ts';

/** One end of a time range. Relative ends stay relative: the SQL evaluates them when the chart runs. */
interface Bound {
  sql: string;
  /** The same instant in the syntax of a date filter's default (`2026-03-01`, `month-1m`), if it has one. */
  day?: string | undefined;
}

/** A time range that includes `start` and excludes `end`; null is an open end. */
export interface TimeRange {
  start: Bound | null;
  end: Bound | null;
}

const UNIT = '(second|minute|hour|day|week|month|quarter|year)s?';
const TODAY: Bound = { sql: 'current_date', day: 'today' };
const NOW: Bound = { sql: 'CAST(now() AS TIMESTAMP)' };
const DAY_MILLIS = 86_400_000;

const match = (pattern: string, text: string) => new RegExp(`^${pattern}$`, 'i').exec(text)?.slice(1);
const baseOf = (unit: string) => (/second|minute|hour/.test(unit) ? NOW : TODAY);
const signed = (count: number) => (count < 0 ? `${count}` : `+${count}`);

function shifted(bound: Bound, count: number, unit: string): Bound {
  if (count === 0) return bound;
  if (unit === 'quarter') return shifted(bound, count * 3, 'month');
  if (unit === 'week') return shifted(bound, count * 7, 'day');
  const expressible = /^[a-z]+$/.test(bound.day ?? '') && baseOf(unit) === TODAY && Math.abs(count) < 9999;
  return {
    sql: `${bound.sql} ${count < 0 ? '-' : '+'} INTERVAL ${Math.abs(count)} ${unit.toUpperCase()}`,
    day: expressible ? `${bound.day}${signed(count)}${unit[0]}` : undefined,
  };
}

function startOf(bound: Bound, unit: string): Bound {
  if (bound === TODAY && unit === 'day') return bound;
  const expressible = bound === TODAY && /week|month|year/.test(unit);
  return { sql: `date_trunc('${unit}', ${bound.sql})`, day: expressible ? unit : undefined };
}

const lastDayOf = (bound: Bound, unit: string) => shifted(shifted(startOf(bound, unit), 1, unit), -1, 'day');

/** The `DATETIME`, `DATEADD`, `DATETRUNC` and `LASTDAY` functions, which the custom range editor writes. */
function parseFunction(text: string): Bound | undefined {
  const [, literal] = match(`datetime\\(\\s*(['"])(.*)\\1\\s*\\)`, text) ?? [];
  if (literal !== undefined) return parseBound(literal);
  const [added, count, step = ''] =
    match(`dateadd\\((.+),\\s*([+-]?\\d+)\\s*,\\s*${UNIT}\\s*\\)`, text) ?? [];
  const [name, cut, unit = ''] = match(`(datetrunc|lastday)\\((.+),\\s*${UNIT}\\s*\\)`, text) ?? [];
  const argument = added ?? cut;
  const inner = argument === undefined ? undefined : parseBound(argument.trim());
  if (!inner) return undefined;
  if (added) return shifted(inner, Number(count), step);
  return name === 'datetrunc' ? startOf(inner, unit) : lastDayOf(inner, unit);
}

function parseBound(text: string): Bound | undefined {
  if (text === 'now') return NOW;
  const days = ['yesterday', 'today', 'tomorrow'].indexOf(text);
  if (days >= 0) return shifted(TODAY, days - 1, 'day');
  const [year, month = '01', date = '01', time = ''] =
    match('(\\d{4})(?:-(\\d\\d)(?:-(\\d\\d)(?:[t ](\\d\\d:\\d\\d(?::[\\d.]+)?))?)?)?', text) ?? [];
  if (year) {
    const day = `${year}-${month}-${date}`;
    if (Number.isNaN(Date.parse(day))) return undefined;
    return /^[0:.]*$/.test(time) ? { sql: `DATE '${day}'`, day } : { sql: `TIMESTAMP '${day} ${time}'` };
  }
  const [amount, step = '', direction] = match(`(\\d+) ${UNIT} (ago|later)`, text) ?? [];
  if (amount) return shifted(baseOf(step), Number(amount) * (direction === 'ago' ? -1 : 1), step);
  const [edge, scope, count = '1', unit = ''] =
    match(`(?:(start|beginning|end) of )?(this|last|prior|next) (?:(\\d+) ?)?${UNIT}`, text) ?? [];
  if (!scope) return parseFunction(text);
  const sign = scope === 'this' ? 0 : scope === 'next' ? 1 : -1;
  const bound = shifted(baseOf(unit), sign * Number(count), unit);
  if (!edge) return bound;
  return edge === 'end' ? lastDayOf(bound, unit) : startOf(bound, unit);
}

/** Parses Superset's time range syntax. Throws `UnsupportedError` for a phrase outside the supported grammar. */
export function parseTimeRange(range: string): TimeRange {
  const text = range.toLowerCase().replace(/\s+/g, ' ');
  if (text.trim() === '' || text === 'no filter') return { start: null, end: null };
  const [period, unit = ''] = match(`(previous calendar|current) ${UNIT}`, text) ?? [];
  if (period) {
    const first = period === 'current' ? 0 : -1;
    const current = startOf(TODAY, unit);
    return { start: shifted(current, first, unit), end: shifted(current, first + 1, unit) };
  }
  let parts = text.split(/(?:^| ):(?: |$)/).map((part) => part.trim());
  if (parts.length === 1 && text.startsWith('last')) parts = [text, 'today'];
  else if (parts.length === 1 && text.startsWith('next')) parts = ['today', text];
  const [start, end] = parts.map((part) => (part === '' ? null : parseBound(part)));
  if (parts.length !== 2 || start === undefined || end === undefined)
    throw new UnsupportedError(`its time range “${range}” is not supported`);
  return { start, end };
}

/** The conditions that restrict a time expression to a range. */
export function rangeConditions(sql: string, range: string): string[] {
  const { start, end } = parseTimeRange(range);
  return [...(start ? [`${sql} >= ${start.sql}`] : []), ...(end ? [`${sql} < ${end.sql}`] : [])];
}

function dayBefore(day: string): string | undefined {
  if (/^\d/.test(day)) return new Date(Date.parse(day) - DAY_MILLIS).toISOString().slice(0, 10);
  const [base, offset = '0'] = match('([a-z]+)(?:([+-]\\d+)d)?', day) ?? [];
  return base && `${base}${signed(Number(offset) - 1)}d`;
}

/** A range as the first and last day of a date filter's default; null if that syntax cannot express it. */
export function rangeAsDays(range: string): { min?: string; max?: string } | null {
  const { start, end } = parseTimeRange(range);
  const min = start?.day;
  const max = end?.day && dayBefore(end.day);
  if ((start && !min) || (end && !max)) return null;
  return { ...(min && { min }), ...(max && { max }) };
}
