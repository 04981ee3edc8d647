import type { ChartSpec } from '../../api/types.ts';
import { exact, formatNumber, percent } from '../../ui/format.ts';
import { inSentence } from '../../ui/labels.ts';
import { addPeriods, periodLabel } from '../../ui/periods.ts';
import { keyOf, lineAxis } from './axis.ts';
import {
  encoded,
  isNumber,
  isTime,
  labelOf,
  measureName,
  numberAt,
  type RenderSpec,
  type ResultData,
  timeAt,
} from './data.ts';
import { withGroupLabels } from './grouping.ts';
import { coveredLabel, isIncomplete } from './incomplete.ts';
import { currentPeriodOf, measureAt, styleOf } from './measures.ts';
import type { ChartPlan } from './plan.ts';

const SPARK_POINTS = 60;

/** Downsamples to at most `max` points by averaging adjacent values. */
export function downsample(values: number[], max = SPARK_POINTS): number[] {
  if (values.length <= max) return values;
  const size = values.length / max;
  return Array.from({ length: max }, (_, i) => {
    const part = values.slice(Math.floor(i * size), Math.floor((i + 1) * size));
    return part.reduce((sum, v) => sum + v, 0) / part.length;
  });
}

/** Formats the difference from a baseline: in percentage points for percentages, otherwise in percent. */
export function difference(spec: ChartSpec, value: number, base: number): string {
  const sign = value >= base ? '+' : '−';
  if (spec.format?.kind === 'Percent') return `${sign}${exact(Math.abs((value - base) * 100), 1)} pp`;
  if (base === 0) return '';
  const share = Math.abs((value - base) / base);
  // Use two decimals just below 100%, so that a drop of 99.97% is not rounded to 100%.
  return `${sign}${percent(share, share < 1 && share >= 0.9995 ? 2 : 1)}`;
}

/** Formats a value as a number and a separate unit, so that the unit can be styled smaller. */
export function splitUnit(spec: ChartSpec, value: number): { number: string; unit: string } {
  const text = formatNumber(value, spec.format);
  const parts = /^(.*\d)\s?([^\d\s]*)$/.exec(text);
  const unit = [
    parts?.[2],
    spec.format?.kind === 'Duration' || spec.format?.kind === 'Money' ? '' : spec.format?.unit,
  ];
  return { number: parts?.[1] ?? text, unit: unit.filter(Boolean).join(' ') };
}

/** Returns the sparkline values, sorted by `x`; empty for a chart without `x`. */
export function trendOf(spec: ChartSpec, data: ResultData): number[] {
  if (!spec.encoding?.x) return [];
  const e = encoded(spec, data);
  const x = e.x;
  const y = e.y[0] ?? e.value;
  const axis = lineAxis(spec, [data], x);
  return data.rows
    .map((row) => ({ at: axis.position(data, row), value: numberAt(row, y) }))
    .filter((point) => point.at !== null && point.value !== null)
    .sort((a, b) => (a.at ?? 0) - (b.at ?? 0))
    .map((point) => point.value as number);
}

/** Returns the index of the column that labels the displayed row, such as a year; -1 if there is none. */
function periodColumn(spec: ChartSpec, data: ResultData): number {
  const { x } = encoded(spec, data);
  return spec.encoding?.x || !isNumber(data, x) ? x : -1;
}

/** Names the row that a big number shows, such as "May 1998"; empty when the value applies to all rows. */
export function periodOf(spec: ChartSpec, data: ResultData): string {
  const e = encoded(spec, data);
  const [first = []] = data.rows;
  const constant = data.rows.every((row) => row[e.value] === first[e.value]);
  // Name no period if the value is an overall total, which the query repeats on every row of the sparkline.
  if (constant && (e.y[0] !== e.value || (data.rows.length === 1 && !spec.encoding?.x))) return '';
  const at = periodColumn(spec, data);
  if (at < 0) return data.rows.length > 1 ? `First of ${exact(data.rows.length)} rows` : '';
  if (isTime(data, at) && first[at] != null) return coveredLabel(data, first, at);
  return `${measureName(data, at)} ${labelOf(data, first, at)}`;
}

/** The value without the page's filters, for the same period. */
function unfilteredValue(spec: ChartSpec, data: ResultData, unfiltered: ResultData): number | null {
  const at = periodOf(spec, data) ? periodColumn(spec, data) : -1;
  const period = keyOf(data, data.rows[0] ?? [], at);
  const row = unfiltered.rows.find((cells) => keyOf(unfiltered, cells, at) === period);
  return numberAt(row ?? [], encoded(spec, unfiltered).value);
}

/** The text below a big number: its period, its comparison and its notices. */
export function caption({ spec, data, notices, notes }: ChartPlan, unfiltered?: ResultData): string {
  const [first = []] = data.rows;
  const value = numberAt(first, encoded(spec, data).value);
  const compared =
    value === null ? '' : comparison(spec, data, unfiltered && withGroupLabels(unfiltered), value);
  const period = periodOf(spec, data);
  const unnamed = !period && isIncomplete(data, first) ? notes : [];
  return [period, compared, ...unnamed, ...notices].filter(Boolean).join(' · ');
}

/** Names the baseline in column `at`: the earlier period, if the query has computed it. */
function baselineName(spec: ChartSpec, data: ResultData, at: number): string {
  const e = encoded(spec, data);
  const style = styleOf(spec, data, at);
  if (style?.title || currentPeriodOf(spec, at) !== e.value)
    return style?.title ?? inSentence(measureName(data, at));
  const [first = []] = data.rows;
  const back = measureAt(spec, at)?.periods ?? 1;
  const [period, start] = [data.periods?.[e.x], timeAt(data, first[e.x], e.x)];
  if (!period || start === null) return back === 1 ? 'the period before' : `${back} periods before`;
  const label = periodLabel(addPeriods(start, period, -back), period, data.calendar).replace(
    'Week',
    'the week',
  );
  if (!isIncomplete(data, first)) return label;
  return `the same ${period === 'Day' || period === 'Hour' ? 'part' : 'days'} of ${label}`;
}

/** Whether the values of a column add up over rows, so that a filtered value is a share of the whole. */
function isAdditive(spec: RenderSpec, column: string): boolean {
  if (spec.additive?.includes(column)) return true;
  const sums = (spec.sql ?? '').matchAll(
    /(?:select|,)\s*(?:sum|count)\s*\((?:[^()]|\([^()]*\))*\)\s*as\s+"?(\w+)/gi,
  );
  return [...sums].some(([, name]) => name === column);
}

/** Returns the comparison text of a big number, or its subtitle if there is no baseline. */
function comparison(
  spec: RenderSpec,
  data: ResultData,
  unfiltered: ResultData | undefined,
  value: number,
): string {
  const e = encoded(spec, data);
  const base = numberAt(data.rows[0] ?? [], e.compare);
  const write = (amount: number) => formatNumber(amount, spec.format);
  if (base !== null)
    return `${difference(spec, value, base)} vs ${baselineName(spec, data, e.compare)} (${write(base)})`.trim();
  const whole = unfiltered && unfilteredValue(spec, data, unfiltered);
  // Omit the comparison if the filters do not change the value.
  if (whole == null || whole === value) return spec.subtitle ?? '';
  const share = value / whole;
  if (!isAdditive(spec, data.columns[e.value]?.name ?? '') || !(share >= 0 && share < 1))
    return `${difference(spec, value, whole)} vs all (${write(whole)})`.trim();
  const isExtreme = share >= 0.9995 || (share > 0 && share < 0.0005);
  return `${percent(share, isExtreme ? 3 : 1)} of all (${write(whole)})`;
}
