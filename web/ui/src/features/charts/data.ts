import type { ComparedRange, MarkColumn } from '../../api/schema.ts';
import type { ChartSpec, NumberFormatSpec, ResultColumn } from '../../api/types.ts';
import {
  dataTime,
  exact,
  formatCell,
  formatNumber,
  type Grain,
  toNumber,
  typeKind,
} from '../../ui/format.ts';
import { humanize, type Titles } from '../../ui/labels.ts';
import { type Calendar, localTime, type Period, periodLabel } from '../../ui/periods.ts';

/** The columns and rows of a query result. */
export interface ResultData {
  columns: ResultColumn[];
  rows: unknown[][];
  /** Whether the query returned more rows than `rows` holds. */
  truncated?: boolean;
  /** The row count of the whole result if it is truncated; absent if the rows were not counted. */
  totalRows?: number | null;
  /** The cell, usually "Other", that stands for the values that the query or `planChart` has combined. */
  other?: string;
  /** The cell, usually "Total", that stands for all values of its column. */
  total?: string;
  /** The label of each column. */
  titles?: (string | undefined)[];
  /** The period by which the query groups each column. */
  periods?: (Period | undefined)[];
  calendar?: Calendar | undefined;
  /** The incomplete periods of a column: the last day that each covers, by its cell. */
  incomplete?: { column: string; lastDays: Map<unknown, number> };
  /** The last day with data of a compared date range, if the range is incomplete. */
  rangeThrough?: number;
  /** The first day of the data, if it is inside an earlier period that a row is compared with. */
  begins?: { day: number; affectsLatest: boolean };
  /** The local start times of the periods on the x axis that have no row. */
  emptyPeriods?: number[];
}

/** A chart with what the server has derived from its model and query, and the calendar of its page. */
export type RenderSpec = ChartSpec & {
  /** The default format of each result column. */
  formats?: Record<string, NumberFormatSpec | undefined> | undefined;
  titles?: Titles | undefined;
  /** Caveats of the query, which are shown with the chart's own notices. */
  notices?: string[] | undefined;
  /** The date ranges that the query compares, each with its entry in `notices`. */
  comparedRanges?: ComparedRange[] | undefined;
  calendar?: Calendar | undefined;
  /** The result columns whose values add up over rows. */
  additive?: string[] | undefined;
  /** The result columns of hand-written SQL that the server has traced to a column, its periods or its bins. */
  tracedColumns?: MarkColumn[] | undefined;
};

/** Returns the index of a column, falling back to a case-insensitive match; -1 if not found. */
export function columnAt(data: ResultData, name: string | null | undefined): number {
  if (!name) return -1;
  const exact = data.columns.findIndex((c) => c.name === name);
  return exact >= 0 ? exact : data.columns.findIndex((c) => c.name.toLowerCase() === name.toLowerCase());
}

export const typeAt = (data: ResultData, at: number) => data.columns[at]?.type ?? '';
export const columnCells = (data: ResultData, at: number) => data.rows.map((row) => row[at]);

/** The column index of each encoding channel; -1 for an unused channel. */
export interface Encoded {
  x: number;
  y: number[];
  series: number;
  value: number;
  size: number;
  label: number;
  compare: number;
}

/** Resolves the encoding to column indexes. Unspecified channels are inferred from the column types. */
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

/** Returns the local time of a cell of column `at`, represented as if in UTC. */
export const timeAt = (data: ResultData, cell: unknown, at: number) =>
  localTime(cell, typeAt(data, at), data.calendar);

const DAY = 86_400_000;
const GRAINS: Record<Period, Grain> = {
  Year: 'year',
  Quarter: 'month',
  Month: 'month',
  Week: 'day',
  Day: 'day',
  Hour: 'minute',
};
const grains = new WeakMap<ResultData, Map<number, Grain>>();

/**
 * Returns the coarsest precision that represents a time column, such as month if all values start a month.
 */
export function grainOf(data: ResultData, at: number): Grain {
  const period = data.periods?.[at];
  if (period) return GRAINS[period];
  const known = grains.get(data)?.get(at);
  if (known) return known;
  const times = [...new Set(columnCells(data, at))]
    .map((cell) => timeAt(data, cell, at))
    .filter((time) => time !== null);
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

/** Quotes a string that is blank or could be mistaken for null. */
const visible = (text: string) => (/^\s*$|^null$/.test(text) ? `'${text}'` : text);

/** Labels a local time of column `at` by its period, or else with the precision of the column. */
export function timeLabel(data: ResultData, time: number, at: number): string {
  const period = data.periods?.[at];
  return period ? periodLabel(time, period, data.calendar) : dataTime(time, grainOf(data, at));
}

/** Formats a cell as an axis or tooltip label. */
export function labelOf(data: ResultData, row: unknown[], at: number): string {
  const cell = row[at];
  if (cell === null || cell === undefined) return 'null';
  const time = isTime(data, at) ? timeAt(data, cell, at) : null;
  if (time !== null) return timeLabel(data, time, at);
  if (!isNumber(data, at)) return visible(formatCell(cell, typeAt(data, at)) ?? 'null');
  // An integer used as a label is not a quantity, so it gets no thousands separators.
  const whole = /^-?\d+$/.test(String(cell));
  if (!whole && hasCloseNumbers(data, at))
    return formatCell(toNumber(cell) ?? cell, typeAt(data, at)) ?? 'null';
  return formatCell(cell, typeAt(data, at), { kind: whole ? 'Identifier' : 'Number' }) ?? 'null';
}

const closeColumns = new WeakMap<ResultData['rows'], boolean[]>();

/** Whether different numbers of a column would have the same rounded label. */
function hasCloseNumbers({ rows }: ResultData, at: number): boolean {
  const close = closeColumns.get(rows) ?? [];
  closeColumns.set(rows, close);
  const distinct = (text: (value: number) => string) =>
    new Set(rows.map((row) => numberAt(row, at)).map((value) => value === null || text(value))).size;
  close[at] ??= distinct(exact) < distinct((value) => value.toPrecision(15));
  return close[at];
}

/** Formats a cell as a quantity. */
export const amountOf = (data: ResultData, row: unknown[], at: number) =>
  isNumber(data, at)
    ? (formatCell(row[at], typeAt(data, at), { kind: 'Number' }) ?? 'null')
    : labelOf(data, row, at);

/** Returns the title of a column, or else a label derived from its name. */
export const measureName = (data: ResultData, at: number) =>
  data.titles?.[at] ?? humanize(data.columns[at]?.name ?? '');

export const formatted = (spec: ChartSpec, value: number | null, short = false) =>
  value === null ? 'null' : formatNumber(value, spec.format, short);

/**
 * Formats a measure for a table cell. A value that is not a finite number, such as NaN, is shown as it is.
 */
export function measureText(spec: ChartSpec, row: unknown[], at: number): string {
  const value = numberAt(row, at);
  return value === null && typeof row[at] === 'string' ? row[at] : formatted(spec, value);
}

export const isStacked = (spec: ChartSpec) => spec.stacked === true || spec.type === 'Area';

/** Formats a number with its unit, for standalone labels. */
export function withUnit(spec: ChartSpec, value: number | null): string {
  const unit =
    spec.format?.kind === 'Duration' || spec.format?.kind === 'Money' ? '' : (spec.format?.unit ?? '');
  return formatted(spec, value) + (unit && value !== null ? ` ${unit}` : '');
}

/** Like `withUnit`, for a number that the author has entered: adds the decimal places that it needs. */
export function constantText(spec: ChartSpec, value: number): string {
  const { kind = 'Number', decimals, compact } = spec.format ?? {};
  if (compact || (kind !== 'Number' && kind !== 'Percent' && kind !== 'Money')) return withUnit(spec, value);
  const shown = kind === 'Percent' ? value * 100 : value;
  const needed = shown.toFixed(8).replace(/0+$/, '').split('.')[1]?.length ?? 0;
  const usual = decimals ?? { Number: 4, Percent: 1, Money: 2 }[kind];
  return withUnit(needed > usual ? { ...spec, format: { ...spec.format, decimals: needed } } : spec, value);
}

/** One line or group of bars: its name, its measure column and the row index of each point. */
export interface Series {
  name: string;
  y: number;
  rows: number[];
}

/** The number of series with a distinct color. The last color is used for Other. */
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

/** Returns the grain and the bin width that a chart's query specifies for a result column. */
export function bucketOf(spec: RenderSpec, column: string | undefined): Omit<MarkColumn, 'name'> {
  const matches = (name: string) => name.toLowerCase() === column?.toLowerCase();
  return (
    spec.structuredQuery?.dimensions?.find(({ name, field }) => matches(name ?? field)) ??
    spec.tracedColumns?.find(({ name }) => matches(name)) ??
    {}
  );
}
