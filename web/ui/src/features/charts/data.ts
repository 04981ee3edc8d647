import type { ChartSpec, ResultColumn } from '../../api/types.ts';
import {
  dataTime,
  formatCell,
  formatNumber,
  type Grain,
  toNumber,
  toTime,
  typeKind,
} from '../../ui/format.ts';

/** Columns and rows as an answer carries them. */
export interface ResultData {
  columns: ResultColumn[];
  rows: unknown[][];
  /** The query has more rows than these. */
  truncated?: boolean;
  /** Rows of the whole result when it is truncated; absent if they were not counted. */
  totalRows?: number | null;
  /** Set by `planChart`: the value that stands for the series or slices that it has combined. */
  other?: string;
}

const ROWS_DEFAULT = 10_000;

/** Rows to fetch for a chart, as `ChartQuery.rowsToRender` on the server. `planChart` applies the `limit`. */
export const rowsToRender = (spec: ChartSpec) => Math.max(ROWS_DEFAULT, spec.limit ?? 0);

/** Where a column is, by name; names of SQL do not mind case. -1 when there is none. */
export function columnAt(data: ResultData, name: string | null | undefined): number {
  if (!name) return -1;
  const exact = data.columns.findIndex((c) => c.name === name);
  return exact >= 0 ? exact : data.columns.findIndex((c) => c.name.toLowerCase() === name.toLowerCase());
}

export const typeAt = (data: ResultData, at: number) => data.columns[at]?.type ?? '';
export const columnCells = (data: ResultData, at: number) => data.rows.map((row) => row[at]);

/** What a chart draws, found in the result: columns by place. */
export interface Encoded {
  x: number;
  y: number[];
  series: number;
  value: number;
  size: number;
  label: number;
  compare: number;
}

/** Finds the encoding's columns; what it does not say is taken from the types, left to right. */
export function encoded(spec: ChartSpec, data: ResultData): Encoded {
  const e = spec.encoding ?? {};
  const kinds = data.columns.map((c) => typeKind(c.type));
  const named = (name: string | null | undefined) => columnAt(data, name);
  const x = named(e.x ?? (spec.type === 'Pie' ? e.label : null));
  const y = (e.y ?? []).map(named).filter((at) => at >= 0);
  const firstNumber = kinds.findIndex((kind, at) => kind === 'number' && at !== x);
  const value = named(e.value);
  if (y.length === 0 && spec.type === 'Pie' && value >= 0) y.push(value);
  return {
    x:
      x >= 0
        ? x
        : Math.max(
            0,
            kinds.findIndex((kind) => kind !== 'number'),
          ),
    y: y.length > 0 ? y : firstNumber >= 0 ? [firstNumber] : [],
    series: named(e.series ?? e.color),
    value: value >= 0 ? value : (y[0] ?? firstNumber),
    size: named(e.size),
    label: named(e.label),
    compare: named(e.compare),
  };
}

export const isTime = (data: ResultData, at: number) => typeKind(typeAt(data, at)) === 'time';
export const isNumber = (data: ResultData, at: number) => typeKind(typeAt(data, at)) === 'number';
export const numberAt = (row: unknown[], at: number) => (at < 0 ? null : toNumber(row[at]));

const DAY = 86_400_000;
const grains = new WeakMap<ResultData, Map<number, Grain>>();

/** How exactly a column of times has to be written: by month when all of them begin one. */
export function grainOf(data: ResultData, at: number): Grain {
  const known = grains.get(data)?.get(at);
  if (known) return known;
  const times = [...new Set(columnCells(data, at).map(toTime))].filter((time) => time !== null);
  const starts = times.map((time) => new Date(time).toISOString());
  const all = (pattern: RegExp) => times.length > 1 && starts.every((start) => pattern.test(start));
  let grain: Grain = 'day';
  if (times.some((time) => time % 60_000 !== 0)) grain = 'second';
  else if (times.some((time) => time % DAY !== 0)) grain = 'minute';
  else if (all(/-01-01T/)) grain = 'year';
  else if (all(/-01T/)) grain = 'month';
  grains.set(data, (grains.get(data) ?? new Map()).set(at, grain));
  return grain;
}

/** A text that could not be seen, or taken for null, is written in quotes. */
const visible = (text: string) => (/^\s*$|^null$/.test(text) ? `'${text}'` : text);

/** A cell as a category or point in time is written on an axis or in a tooltip. */
export function labelOf(data: ResultData, row: unknown[], at: number): string {
  const cell = row[at];
  if (cell === null || cell === undefined) return 'null';
  if (isTime(data, at)) {
    const time = toTime(cell);
    if (time !== null) return dataTime(time, grainOf(data, at));
  }
  if (!isNumber(data, at)) return visible(formatCell(cell, typeAt(data, at)) ?? 'null');
  // A whole number that names a category or a point is no amount: its digits are enough.
  const whole = /^-?\d+$/.test(String(cell));
  return formatCell(cell, typeAt(data, at), { kind: whole ? 'Identifier' : 'Number' }) ?? 'null';
}

/** A cell of a measure, as an amount. */
export const amountOf = (data: ResultData, row: unknown[], at: number) =>
  isNumber(data, at)
    ? (formatCell(row[at], typeAt(data, at), { kind: 'Number' }) ?? 'null')
    : labelOf(data, row, at);

/** The name of a measure, as its column is called, with spaces. */
export const measureName = (data: ResultData, at: number) =>
  (data.columns[at]?.name ?? '').replaceAll('_', ' ');

export const formatted = (spec: ChartSpec, value: number | null, short = false) =>
  value === null ? 'null' : formatNumber(value, spec.format, short);

/** A measure in a cell; a value that is not a number, such as NaN, keeps its own text. */
export function measureText(spec: ChartSpec, row: unknown[], at: number): string {
  const value = numberAt(row, at);
  return value === null && typeof row[at] === 'string' ? row[at] : formatted(spec, value);
}

export const isStacked = (spec: ChartSpec) => spec.stacked === true || spec.type === 'Area';

/** The number with its unit, for labels that stand alone. */
export function withUnit(spec: ChartSpec, value: number | null): string {
  const unit =
    spec.format?.kind === 'Duration' || spec.format?.kind === 'Money' ? '' : (spec.format?.unit ?? '');
  return formatted(spec, value) + (unit && value !== null ? ` ${unit}` : '');
}

/** One line or bar group: its name and, for each of its points, the row that it comes from. */
export interface Series {
  name: string;
  y: number;
  rows: number[];
}

/** Groups that get a colour of their own; there are eight, and the last is for the rest. */
export const GROUPS_MAX = 8;

/** Splits the rows by the series column, or makes one series of each measure. */
export function seriesOf(data: ResultData, e: Encoded): Series[] {
  const all = data.rows.map((_, i) => i);
  if (e.series < 0) return e.y.map((y) => ({ name: measureName(data, y), y, rows: all }));
  const y = e.y[0] ?? -1;
  const groups = new Map<string, Series>();
  for (const i of all) {
    const row = data.rows[i] ?? [];
    const key = JSON.stringify(row[e.series] ?? null);
    const group = groups.get(key);
    if (group) group.rows.push(i);
    else groups.set(key, { name: labelOf(data, row, e.series), y, rows: [i] });
  }
  const isOther = ({ name }: Series) => Number(name === data.other);
  return [...groups.values()].sort((a, b) => isOther(a) - isOther(b));
}

const HASH_PRIME = 16_777_619;
/** FNV-1a: spreads names over the palette, the same on every page. */
function hash(text: string): number {
  let h = 2_166_136_261;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), HASH_PRIME);
  return h >>> 0;
}

/**
 * A palette index for each name. A value keeps its colour from chart to chart as long as no other value of
 * the same chart has taken it; measures of one table are simply numbered.
 */
export function colourIndexes(names: string[], sticky: boolean, palette: number): number[] {
  const taken = new Set<number>();
  return names.map((name, i) => {
    let at = sticky ? hash(name) % palette : i % palette;
    while (taken.has(at) && taken.size < palette) at = (at + 1) % palette;
    taken.add(at);
    return at;
  });
}
