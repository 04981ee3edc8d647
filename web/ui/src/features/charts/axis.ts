import type { ChartSpec } from '../../api/types.ts';
import { isIdentifier, toNumber, toTime, typeKind } from '../../ui/format.ts';
import { columnCells, labelOf, type ResultData, typeAt } from './data.ts';
import { valueText } from './values.ts';

/** A distinct value of a column on an axis. */
export interface Place {
  /** Uniquely identifies the value. */
  key: string;
  label: string;
  cell: unknown;
}

const NULL_KEY = '\u0000null';
export const keyOf = (data: ResultData, row: unknown[], at: number) =>
  valueText(row[at], typeAt(data, at)) ?? NULL_KEY;

const WEEK = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
const YEAR = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const naturally = new Intl.Collator('en', { numeric: true }).compare;
const begin = (text: string) => text.slice(0, 3).toLowerCase();

/** Returns a comparator for strings with a natural order (numbers, weekdays, months); otherwise null. */
function textOrder(texts: string[]): ((a: string, b: string) => number) | null {
  if (texts.every((text) => /^\d/.test(text))) return naturally;
  const names = [WEEK, YEAR].find((list) => texts.every((text) => list.includes(begin(text))));
  return names ? (a, b) => names.indexOf(begin(a)) - names.indexOf(begin(b)) : null;
}

/**
 * Returns the distinct values of a column in axis order. Timestamps, numbers, weekdays, months and strings
 * that start with a digit are sorted; other strings keep their row order. Null is last. If `ranked`, the rows
 * are a ranking and only timestamps are sorted.
 */
export function placesOf(sources: ResultData[], at: number, ranked = false): Place[] {
  const seen = new Map<string, Place>();
  for (const data of sources) {
    for (const row of data.rows) {
      const key = keyOf(data, row, at);
      if (!seen.has(key)) seen.set(key, { key, label: labelOf(data, row, at), cell: row[at] });
    }
  }
  const all = [...seen.values()];
  const nothing = all.filter((place) => place.key === NULL_KEY);
  const places = all.filter((place) => place.key !== NULL_KEY);
  const kind = typeKind(sources[0] ? typeAt(sources[0], at) : '');
  if (kind === 'time') places.sort((a, b) => (toTime(a.cell) ?? 0) - (toTime(b.cell) ?? 0));
  else if (!ranked && kind === 'number')
    places.sort((a, b) => (toNumber(a.cell) ?? 0) - (toNumber(b.cell) ?? 0));
  else if (!ranked) {
    const order = textOrder(places.map((place) => String(place.cell)));
    if (order) places.sort((a, b) => order(String(a.cell), String(b.cell)));
  }
  return [...places, ...nothing];
}

/** Whether a numeric column holds identifiers, which are shown without separators or units. */
export const isPlain = (data: ResultData, at: number) =>
  isIdentifier(data.columns[at]?.name ?? '', typeAt(data, at), columnCells(data, at));

export type Scale = 'time' | 'value' | 'category';

/** Returns the axis type for a column. Only values without a distance are spaced evenly, as categories. */
export function scaleOf(spec: ChartSpec, data: ResultData, at: number): Scale {
  const kind = typeKind(typeAt(data, at));
  if (kind === 'time') return 'time';
  if (kind === 'number') return 'value';
  const dates = spec.type === 'TimeSeries' && data.rows.length > 0;
  return dates && columnCells(data, at).every((cell) => cell === null || toTime(cell) !== null)
    ? 'time'
    : 'category';
}

/** The x axis of a line chart, and the position of each row on it. */
export interface LineAxis {
  scale: Scale;
  places: Place[];
  /** Returns null for a row whose value is null on a time or value axis. */
  position: (data: ResultData, row: unknown[]) => number | null;
}

/** Builds the axis for the column with index `at`. */
export function lineAxis(spec: ChartSpec, sources: ResultData[], at: number): LineAxis {
  const scale = scaleOf(spec, sources[0] ?? { columns: [], rows: [] }, at);
  const places = placesOf(sources, at);
  if (scale === 'category') {
    const index = new Map(places.map((place, i) => [place.key, i]));
    return { scale, places, position: (data, row) => index.get(keyOf(data, row, at)) ?? null };
  }
  const measured = scale === 'time' ? toTime : toNumber;
  return {
    scale,
    places: places.filter((place) => measured(place.cell) !== null),
    position: (_, row) => measured(row[at]),
  };
}
