import type { ChartSpec } from '../../api/types.ts';
import { isIdentifier, toNumber, toTime, typeKind } from '../../ui/format.ts';
import { columnCells, labelOf, type ResultData, timeAt, typeAt } from './data.ts';
import { isOther, isTotal } from './grouping.ts';
import { valueText } from './values.ts';

/** A distinct value of a column on an axis. */
export interface AxisValue {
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
const prefix = (text: string) => text.slice(0, 3).toLowerCase();

/** Returns a comparator for strings with a natural order (numbers, weekdays, months); otherwise null. */
function textOrder(texts: string[]): ((a: string, b: string) => number) | null {
  if (texts.every((text) => /^\d/.test(text))) return new Intl.Collator('en', { numeric: true }).compare;
  const names = [WEEK, YEAR].find((list) => texts.every((text) => list.includes(prefix(text))));
  return names ? (a, b) => names.indexOf(prefix(a)) - names.indexOf(prefix(b)) : null;
}

/**
 * Returns the distinct values of a column in axis order. Timestamps, numbers, weekdays, months and strings
 * that start with a digit are sorted; other strings keep their row order. Null, Other and Total are last. If `ranked`, the rows
 * are a ranking and only timestamps are sorted.
 */
export function axisValuesOf(sources: ResultData[], at: number, ranked = false): AxisValue[] {
  const seen = new Map<string, AxisValue>();
  for (const data of sources) {
    for (const row of data.rows) {
      const key = keyOf(data, row, at);
      if (!seen.has(key)) seen.set(key, { key, label: labelOf(data, row, at), cell: row[at] });
    }
  }
  const all = [...seen.values()];
  const [first = { columns: [], rows: [] }] = sources;
  const rank = ({ key, cell }: AxisValue) =>
    isTotal(first, cell) ? 3 : isOther(first, cell) ? 2 : Number(key === NULL_KEY);
  const last = all.filter(rank).sort((a, b) => rank(a) - rank(b));
  const axisValues = all.filter((axisValue) => !rank(axisValue));
  const kind = typeKind(typeAt(first, at));
  if (kind === 'time') axisValues.sort((a, b) => (toTime(a.cell) ?? 0) - (toTime(b.cell) ?? 0));
  else if (!ranked && kind === 'number')
    axisValues.sort((a, b) => (toNumber(a.cell) ?? 0) - (toNumber(b.cell) ?? 0));
  else if (!ranked) {
    const order = textOrder(axisValues.map((axisValue) => String(axisValue.cell)));
    if (order) axisValues.sort((a, b) => order(String(a.cell), String(b.cell)));
  }
  return [...axisValues, ...last];
}

/** Whether a numeric column holds identifiers, which are shown without separators or units. */
export const isIdentifierColumn = (data: ResultData, at: number) =>
  isIdentifier(data.columns[at]?.name ?? '', typeAt(data, at), columnCells(data, at));

export type Scale = 'time' | 'value' | 'category';

/**
 * Returns the axis type for a column: a time axis for dates, a value axis for numbers, and evenly spaced
 * categories for all other values.
 */
export function scaleOf(spec: ChartSpec, data: ResultData, at: number): Scale {
  if (data.rows.some((row) => isOther(data, row[at]))) return 'category';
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
  axisValues: AxisValue[];
  /** Returns null for a row whose value is null on a time or value axis. */
  position: (data: ResultData, row: unknown[]) => number | null;
  /** Returns the position of a cell on a time or value axis. */
  measure: (cell: unknown) => number | null;
}

/** Builds the axis for the column with index `at`. */
export function lineAxis(spec: ChartSpec, sources: ResultData[], at: number): LineAxis {
  const scale = scaleOf(spec, sources[0] ?? { columns: [], rows: [] }, at);
  const axisValues = axisValuesOf(sources, at);
  if (scale === 'category') {
    const index = new Map(axisValues.map((axisValue, i) => [axisValue.key, i]));
    return {
      scale,
      axisValues,
      measure: () => null,
      position: (data, row) => index.get(keyOf(data, row, at)) ?? null,
    };
  }
  const [first = { columns: [], rows: [] }] = sources;
  const measured = scale === 'time' ? (cell: unknown) => timeAt(first, cell, at) : toNumber;
  return {
    scale,
    axisValues: axisValues.filter((axisValue) => measured(axisValue.cell) !== null),
    measure: measured,
    position: (_, row) => measured(row[at]),
  };
}
