import type { ChartSpec } from '../../api/types.ts';
import { keyOf } from './axis.ts';
import { columnAt, encoded, isStacked, numberAt, type ResultData, type Series, seriesOf } from './data.ts';
import { averagedMeasureOf, currentPeriodOf, nameBeside, styleOf } from './measures.ts';

/** A series of a Bar, Line, Area or TimeSeries chart, with the way it is drawn. */
export interface PlottedSeries extends Series {
  mark: 'Bar' | 'Line';
  /** Whether these are the raw values of a TimeSeries, which are drawn as faint bars behind its lines. */
  faint: boolean;
  secondary: boolean;
  previous: boolean;
  /** Whether the series is a moving average of another series of the chart. */
  average: boolean;
  /** Whether the chart also has a moving average of this series. */
  averaged: boolean;
  /** For a previous period or a moving average, the index of its measure's series; otherwise -1. */
  current: number;
  /** Series with the same stack name are stacked. */
  stack: string | undefined;
  /** By row index: the plotted value, which is a share in a 100% stack, and the end of its stack segment. */
  points: Map<number, { value: number; end: number }>;
}

/** Returns the columns in `y` or `values` that are a previous period or a moving average of `measures`. */
export function companions(spec: ChartSpec, data: ResultData, measures: number[]): number[] {
  const { y = [], values = [] } = spec.encoding ?? {};
  return [...y, ...values]
    .map((name) => columnAt(data, name))
    .filter((at) => measures.includes(currentPeriodOf(spec, at) ?? averagedMeasureOf(spec, at) ?? -1));
}

function splitSeries(spec: ChartSpec, data: ResultData): Series[] {
  const e = encoded(spec, data);
  const measures = e.series < 0 ? e.y : e.y.slice(0, 1);
  const calculated = companions(spec, data, measures);
  const [only = -1, ...others] = measures.filter((y) => !calculated.includes(y));
  if (e.series < 0)
    return seriesOf(data, { ...e, y: [...new Set([...measures, ...calculated])] }).map((s) =>
      others.length === 0 ? { ...s, name: nameBeside(data, s.y, only) } : s,
    );
  const current = seriesOf(data, e);
  const earlier = calculated.flatMap((y, i) => {
    const kind = currentPeriodOf(spec, y) === undefined ? 'average' : 'previous';
    return current.map((s) => ({ ...s, y, name: `${s.name}, ${kind}${i > 0 ? ` ${i + 1}` : ''}` }));
  });
  return [...current, ...earlier];
}

/** Splits a planned result into series, and computes where their marks are. */
export function layOutSeries(spec: ChartSpec, data: ResultData): PlottedSeries[] {
  const all = splitSeries(spec, data);
  const usual = spec.type === 'Bar' ? 'Bar' : 'Line';
  const measures = new Set(all.map(({ y }) => y).filter((y) => currentPeriodOf(spec, y) === undefined));
  const marked = spec.display?.measures?.some(({ mark }) => mark);
  const rawFirst = spec.type === 'TimeSeries' && measures.size > 1 && !marked;
  const series = all.map((s, i): PlottedSeries => {
    const base = currentPeriodOf(spec, s.y);
    const source = base ?? averagedMeasureOf(spec, s.y);
    const current = all.findIndex((other) => other.y === source && other.rows === s.rows);
    const average = base === undefined && current >= 0;
    const averaged = all.some((other) => averagedMeasureOf(spec, other.y) === s.y);
    // A previous period follows the style of the current one, and an average its axis.
    const [inherited, own] = [styleOf(spec, data, source ?? -1), styleOf(spec, data, s.y)];
    const style = { ...inherited, ...(average && { mark: 'Line' as const }), ...own };
    const faint = rawFirst && i === 0;
    const mark = style.mark ?? (faint ? 'Bar' : usual);
    const secondary = style.axis === 'Secondary';
    const period =
      base === undefined ? '' : (spec.encoding?.series ?? spec.encoding?.color) ? s.y : 'previous';
    const stack = isStacked(spec) && mark === usual && !average ? `${secondary} ${period}` : undefined;
    return {
      ...s,
      mark,
      faint,
      secondary,
      previous: base !== undefined,
      average,
      averaged,
      current,
      stack,
      points: new Map(),
    };
  });
  for (const s of series)
    if (series.every((other) => other === s || other.stack !== s.stack)) s.stack = undefined;
  placePoints(spec, data, series);
  return series;
}

function placePoints(spec: ChartSpec, data: ResultData, series: PlottedSeries[]) {
  const { x } = encoded(spec, data);
  const percent = spec.display?.percent === true;
  const visit = (action: (s: PlottedSeries, row: number, amount: number, stack: string) => void) => {
    series.forEach((s, i) => {
      for (const row of s.rows) {
        const cells = data.rows[row] ?? [];
        const amount = numberAt(cells, s.y);
        if (amount === null) continue;
        // Negative values are stacked downward, separately.
        action(s, row, amount, s.stack ? `${s.stack} ${amount < 0} ${keyOf(data, cells, x)}` : `${i} ${row}`);
      }
    });
  };
  const heights = new Map<string, number>();
  if (percent) visit((_s, _row, amount, stack) => heights.set(stack, (heights.get(stack) ?? 0) + amount));
  const ends = new Map<string, number>();
  visit((s, row, amount, stack) => {
    const value = percent ? amount / (heights.get(stack) || 1) : amount;
    const end = (ends.get(stack) ?? 0) + value;
    ends.set(stack, end);
    s.points.set(row, { value, end });
  });
}
