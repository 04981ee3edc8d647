import { dataTime, dayRange, toTime, typeKind } from '../../ui/format.ts';
import { addPeriods, DAY } from '../../ui/periods.ts';
import { labelOf, type RenderSpec, type ResultData, timeAt } from './data.ts';

/** The last column of a result: null, or for an incomplete period the last day that it covers. */
const MARKER_COLUMN = '_incomplete';
const DATE = /^\d{4}-\d\d-\d\d$/;

/** Moves the column `_begins`, which follows the marker column in a comparison, into `begins`. */
export function withoutBeginsColumn(data: ResultData): ResultData {
  const last = data.columns.length - 1;
  if (data.columns[last]?.name !== '_begins' || data.columns[last - 1]?.name !== MARKER_COLUMN) return data;
  const rest = {
    ...data,
    columns: data.columns.slice(0, last),
    rows: data.rows.map((row) => row.slice(0, last)),
  };
  const at = data.columns.findIndex(({ type }) => typeKind(type) === 'time');
  const latestOf = (rows: unknown[][]) =>
    rows.reduce((latest, row) => Math.max(latest, toTime(row[at] ?? null) ?? -Infinity), -Infinity);
  const marked = data.rows.filter((row) => row[last] !== null);
  const day = marked[0] ? toTime(marked[0][last]) : null;
  return day === null
    ? rest
    : { ...rest, begins: { day, affectsLatest: latestOf(marked) === latestOf(data.rows) } };
}

/** Warns of a comparison with the period in which the data begins, if the chart shows that comparison. */
export const beginningNotices = ({ begins }: ResultData, onlyLatest: boolean): string[] =>
  begins && (begins.affectsLatest || !onlyLatest)
    ? [`The data begins on ${dataTime(begins.day, 'day')}, partway through a compared period.`]
    : [];

/** Moves the marker column into `incomplete`. A result without that column is returned unchanged. */
export function withoutIncompleteColumn<Data extends ResultData>(data: Data): Data {
  const last = data.columns.length - 1;
  if (data.columns[last]?.name !== MARKER_COLUMN) return data;
  if (!data.rows.every((row) => row[last] === null || DATE.test(String(row[last])))) return data;
  const rest = {
    ...data,
    columns: data.columns.slice(0, last),
    rows: data.rows.map((row) => row.slice(0, last)),
  };
  const marked = data.rows.filter((row) => row[last] !== null);
  const candidates = rest.columns.flatMap(({ name, type }, at) => {
    if (typeKind(type) !== 'time' || marked.length === 0) return [];
    const lastDays = new Map(marked.map((row) => [row[at], toTime(row[last]) ?? 0]));
    const complete = data.rows.filter((row) => row[last] === null && lastDays.has(row[at])).length;
    return { column: name, lastDays, complete };
  });
  // Of a year and its months, the months are incomplete: the year also has complete rows.
  const [incomplete] = candidates.sort((a, b) => a.complete - b.complete);
  if (incomplete) return { ...rest, incomplete };
  // A result without periods compares a date range.
  const rangeThrough = marked[0] ? toTime(marked[0][last]) : null;
  return rangeThrough === null ? rest : { ...rest, rangeThrough };
}

/** Returns the index of the column that has incomplete periods; -1 if there is none. */
export const incompleteColumn = ({ columns, incomplete }: ResultData) =>
  incomplete ? columns.findIndex(({ name }) => name === incomplete.column) : -1;

/** Whether a row belongs to an incomplete period. */
export const isIncomplete = (data: ResultData, row: unknown[]) =>
  data.incomplete?.lastDays.has(row[incompleteColumn(data)]) === true;

/**
 * Returns the first day of a row's period, and the last day that it covers. Null if the period is complete or
 * reaches its last day, as it does if it lacks hours or its first days.
 */
export function coveredDays(data: ResultData, row: unknown[]): [number, number] | null {
  const at = incompleteColumn(data);
  const [first, last] = [timeAt(data, row[at], at), data.incomplete?.lastDays.get(row[at])];
  const period = data.periods?.[at];
  if (first === null || last === undefined || last < first) return null;
  return period && last + DAY >= addPeriods(first, period, 1) ? null : [first, last];
}

/** Labels a cell for a tooltip: `May 1998 (incomplete: through 6 May 1998)`. */
export function tooltipLabel(data: ResultData, row: unknown[], at: number): string {
  const label = labelOf(data, row, at);
  if (at !== incompleteColumn(data) || !isIncomplete(data, row)) return label;
  const days = coveredDays(data, row);
  return `${label} (incomplete${days ? `: through ${dataTime(days[1], 'day')}` : ''})`;
}

/** Labels a cell for a table, in which an asterisk refers to the note on incomplete periods. */
export const starredLabel = (data: ResultData, row: unknown[], at: number) =>
  labelOf(data, row, at) + (at === incompleteColumn(data) && isIncomplete(data, row) ? '*' : '');

/** Names the period of a single row by the days that it covers: `1–6 May 1998`. */
export function coveredLabel(data: ResultData, row: unknown[], at: number): string {
  const days = at === incompleteColumn(data) && coveredDays(data, row);
  return days ? dayRange(...days) : tooltipLabel(data, row, at);
}

/** Marks the range instead of a column if the chart compares a range, whose result has no periods. */
export function withComparedRange({ comparedRanges }: RenderSpec, data: ResultData): ResultData {
  const { incomplete, ...rest } = data;
  const [rangeThrough] = incomplete?.lastDays.values() ?? [];
  return comparedRanges?.length && rangeThrough !== undefined ? { ...rest, rangeThrough } : data;
}

const dayOfMonth = (time: number) => new Date(time).getUTCDate();
const monthNumber = (time: number) => new Date(time).getUTCFullYear() * 12 + new Date(time).getUTCMonth();

/** Moves a day of the range from `first` to `last` into the earlier range, as the server's `TimeAxis` does. */
function earlierDay(day: number, first: number, last: number, earlierFirst: number): number {
  if (dayOfMonth(first) !== 1 || dayOfMonth(last + DAY) !== 1) return earlierFirst + day - first;
  const month = addPeriods(earlierFirst, 'Month', monthNumber(day) - monthNumber(first));
  const lastOfMonth = addPeriods(month, 'Month', 1) - DAY;
  return dayOfMonth(day + DAY) === 1
    ? lastOfMonth
    : Math.min(lastOfMonth, month + (dayOfMonth(day) - 1) * DAY);
}

/** Returns a chart's notices, in which a comparison of ranges names only the earlier days that were read. */
export function rangeNotices(chart: RenderSpec, { rangeThrough }: ResultData): string[] {
  const byNotice = new Map(chart.comparedRanges?.map((range) => [range.notice, range]));
  const narrowed = (chart.notices ?? []).map((notice) => {
    const range = byNotice.get(notice);
    if (!range || !DATE.test(range.first)) return notice;
    const [first, last, from, to] = [range.first, range.last, range.earlierFirst, range.earlierLast].map(
      toTime,
    );
    if (first == null || last == null || from == null || to == null) return notice;
    const until = rangeThrough === undefined ? to : earlierDay(rangeThrough, first, last, from);
    return `The earlier range is ${dayRange(from, until)}.`;
  });
  return rangeThrough === undefined
    ? narrowed
    : [...narrowed, `The data ends on ${dataTime(rangeThrough, 'day')}, so equal parts are compared.`];
}

/** Returns a sentence for each incomplete period among the rows. */
export function incompleteNotes(data: ResultData, starred: boolean): string[] {
  const at = incompleteColumn(data);
  const rows = new Map(data.rows.filter((row) => isIncomplete(data, row)).map((row) => [row[at], row]));
  return [...rows.values()].map((row) => {
    const days = coveredDays(data, row);
    const through = days ? `: through ${dataTime(days[1], 'day')}` : '';
    return `${starred ? '* ' : ''}${labelOf(data, row, at)} is incomplete${through}.`;
  });
}
