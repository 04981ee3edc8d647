import { compact, toNumber, toTime } from '../../ui/format.ts';
import { isIdentifierColumn, keyOf, type LineAxis, lineAxis } from './axis.ts';
import {
  colorIndexes,
  encoded,
  grainOf,
  isStacked,
  labelOf,
  measureName,
  numberAt,
  type ResultData,
  type Series,
  seriesOf,
  withUnit,
} from './data.ts';
import {
  axisStyle,
  baseOption,
  type ChartInput,
  legendOption,
  measureAxis,
  type Option,
  tooltipHtml,
  tooltipStyle,
} from './option.ts';

/** Up to this many lines are labeled at their ends instead of in a legend. */
const DIRECT_LABELS_MAX = 4;
const LABEL_WIDTH = 84;
/** ECharts tick formats, by the time unit that the tick starts. */
const TIME_LABELS = {
  year: '{MMM} {yyyy}',
  month: '{MMM}',
  day: '{d} {MMM}',
  hour: '{HH}:{mm}',
  minute: '{HH}:{mm}',
  second: '{HH}:{mm}:{ss}',
};
/**
 * Tick formats for an axis that spans a few weeks, on which the first day of a month is labeled like any
 * other day.
 */
const DAY_LABELS = { ...TIME_LABELS, year: '{d} {MMM} {yyyy}', month: '{d} {MMM}' };
const WEEKS = 60;
const NARROW = 420;

interface Point {
  value: [number, number | null];
  /** The index of the point's row; undefined for a point that only fills a gap in a stacked chart. */
  row?: number;
  /** The original value in the row. It is stored separately because a stacked chart plots null as zero. */
  amount?: number | null;
}

/** Returns the points of a series, sorted along the axis. */
function pointsOf(data: ResultData, s: Series, axis: LineAxis): Point[] {
  return s.rows
    .map((row) => {
      const cells = data.rows[row] ?? [];
      const amount = numberAt(cells, s.y);
      return { at: axis.position(data, cells), amount, row };
    })
    .filter((point): point is { at: number; amount: number | null; row: number } => point.at !== null)
    .sort((a, b) => a.at - b.at)
    .map(({ at, amount, row }) => ({ value: [at, amount], row, amount }));
}

/** Returns a point for every axis value, because ECharts stacks series by index. */
function stackedPoints(data: ResultData, s: Series, axis: LineAxis): Point[] {
  const own = new Map(pointsOf(data, s, axis).map((point) => [point.value[0], point]));
  const measured = axis.scale === 'time' ? toTime : toNumber;
  return axis.axisValues.map((axisValue, i) => {
    const at = axis.scale === 'category' ? i : (measured(axisValue.cell) ?? 0);
    const point = own.get(at);
    return { ...point, value: [at, point?.value[1] ?? 0] };
  });
}

/** Builds the option of a TimeSeries, Line or Area chart. */
export function lineOption(input: ChartInput): Option {
  const { spec, data, tokens: t, width } = input;
  const e = encoded(spec, data);
  const shown = seriesOf(data, e);
  // In a time series with several measures, the first (the raw values) is rendered as faint bars, the rest as
  // lines.
  const bars = spec.type === 'TimeSeries' && e.series < 0 && shown.length > 1;
  const lineCount = shown.length - (bars ? 1 : 0);
  const labels = width > NARROW && lineCount > 1 && lineCount <= DIRECT_LABELS_MAX;
  const legend = lineCount > 1 && !labels;
  const colors = colorIndexes(
    shown.map((s) => s.name),
    e.series >= 0,
    t.cat.length,
  );
  const stacked = isStacked(spec) && shown.length > 1;
  const axis = lineAxis(spec, input.unfiltered ? [data, input.unfiltered] : [data], e.x);
  const referenceLines = [...compareLine(input, axis), ...unfilteredLine(input, axis, bars)];

  const lines = shown.map((s, i) => {
    const color = t.cat[bars ? Math.max(0, i - 1) : (colors[i] ?? 0)];
    const points = (stacked ? stackedPoints : pointsOf)(data, s, axis);
    if (bars && i === 0) {
      return {
        type: 'bar',
        name: s.name,
        data: points,
        barMaxWidth: 12,
        itemStyle: { color, opacity: input.dark ? 0.34 : 0.22 },
        markPoint: maximumMarker(input, s, axis),
      };
    }
    return {
      type: 'line',
      name: s.name,
      data: points,
      symbol: points.length === 1 ? 'circle' : 'none',
      stack: stacked ? 'all' : undefined,
      lineStyle: { color, width: 2 },
      itemStyle: { color },
      areaStyle: spec.type === 'Area' ? { color, opacity: shown.length > 1 ? 0.5 : 0.16 } : undefined,
      markPoint: shown.length === 1 ? maximumMarker(input, s, axis) : undefined,
      endLabel: labels
        ? { show: true, formatter: s.name, color, fontSize: 11, fontWeight: 600, distance: 6 }
        : undefined,
      labelLayout: labels ? { moveOverlap: 'shiftY' } : undefined,
    };
  });

  return {
    ...baseOption(t),
    grid: {
      left: 8,
      right: labels || referenceLines.length > 0 ? LABEL_WIDTH : 16,
      top: 16,
      bottom: legend ? 30 : 6,
      containLabel: true,
    },
    legend: legend ? { ...legendOption(t), data: shown.map((s) => s.name) } : undefined,
    tooltip: {
      trigger: 'axis',
      ...tooltipStyle(t),
      axisPointer: { lineStyle: { color: t['text-3'], type: 'solid' } },
      formatter: (points: { data: Point; seriesName: string }[]) => {
        const row = points.find((p) => p.data.row !== undefined)?.data.row;
        const head = row === undefined ? '' : labelOf(data, data.rows[row] ?? [], e.x);
        const amount = ({ data: p }: { data: Point }) => (p.amount === undefined ? p.value[1] : p.amount);
        return tooltipHtml(
          head,
          points
            .filter((p) => !stacked || p.data.row !== undefined)
            .map((p) => `${p.seriesName}: ${withUnit(spec, amount(p))}`),
        );
      },
    },
    xAxis: xAxis(input, axis, e.x, bars),
    yAxis: {
      ...measureAxis(
        input,
        shown.map((s) => s.y),
      ),
      // The axis of a line chart fits its values; bars and areas start at zero.
      scale: spec.type === 'Line',
    },
    series: [...referenceLines, ...lines] as Option['series'],
  };
}

const DAY = 86_400_000;
/** The minimum tick interval by grain, so that ticks are not finer than the data. */
const TICK_MIN = { year: 365 * DAY, month: 28 * DAY, day: DAY, minute: 60_000, second: 1000 };

/** Builds the x axis. */
function xAxis({ data, tokens: t }: ChartInput, axis: LineAxis, at: number, bars: boolean) {
  const style = { ...axisStyle(t), splitLine: { show: false } };
  const { axisLabel } = axisStyle(t);
  if (axis.scale === 'category') {
    return {
      type: 'category',
      data: axis.axisValues.map((axisValue) => axisValue.label),
      boundaryGap: bars,
      ...style,
    };
  }
  if (axis.scale === 'time') {
    const minInterval = TICK_MIN[grainOf(data, at)];
    const ends = [axis.axisValues[0], axis.axisValues.at(-1)].map(
      (axisValue) => toTime(axisValue?.cell) ?? 0,
    );
    const short = (ends[1] ?? 0) - (ends[0] ?? 0) < WEEKS * DAY;
    return {
      type: 'time',
      minInterval,
      ...style,
      axisLabel: { ...axisLabel, formatter: short ? DAY_LABELS : TIME_LABELS },
    };
  }
  const numbers = axis.axisValues.map((axisValue) => toNumber(axisValue.cell));
  const write = isIdentifierColumn(data, at) ? String : (value: number) => compact(value);
  return {
    type: 'value',
    ...(numbers.length > 1 ? { min: 'dataMin', max: 'dataMax' } : { scale: true }),
    ...(numbers.every(Number.isInteger) && { minInterval: 1 }),
    ...style,
    axisLabel: { ...axisLabel, formatter: write },
  };
}

/** Marks and labels the maximum of a single series. */
function maximumMarker({ spec, data, tokens: t }: ChartInput, s: Series, axis: LineAxis) {
  const e = encoded(spec, data);
  let best: unknown[] | undefined;
  for (const i of s.rows) {
    const row = data.rows[i] ?? [];
    if ((numberAt(row, s.y) ?? -Infinity) > (numberAt(best ?? [], s.y) ?? -Infinity)) best = row;
  }
  if (!best || s.rows.length < 8) return undefined;
  const x = axis.position(data, best);
  const key = keyOf(data, best, e.x);
  const share = axis.axisValues.findIndex((axisValue) => axisValue.key === key) / axis.axisValues.length;
  // Put the label above the point, except near the edges of the chart.
  const above = share > 0.12 && share < 0.88 && spec.type !== 'TimeSeries';
  return {
    symbol: 'circle',
    symbolSize: 5,
    silent: true,
    itemStyle: { color: t.text },
    label: {
      show: true,
      position: above ? 'top' : share > 0.8 ? 'left' : 'right',
      distance: 6,
      formatter: `${labelOf(data, best, e.x)}: ${withUnit(spec, numberAt(best, s.y))}`,
      color: t.text,
      fontSize: 11,
      fontWeight: 550,
    },
    data: [{ coord: [x, numberAt(best, s.y)] }],
  };
}

/** Builds the dashed line of the `compare` column. */
function compareLine({ spec, data, tokens: t }: ChartInput, axis: LineAxis) {
  const e = encoded(spec, data);
  if (e.compare < 0) return [];
  const rows = data.rows.map((_, i) => i);
  const name = measureName(data, e.compare);
  return [dashed(name, pointsOf(data, { name, y: e.compare, rows }, axis), t)];
}

const dashed = (name: string, points: Point[], t: ChartInput['tokens']) => ({
  type: 'line',
  name,
  data: points.map(({ value }) => ({ value })),
  symbol: 'none',
  silent: true,
  lineStyle: { color: t['text-3'], width: 1.5, type: [4, 3] },
  itemStyle: { color: t['text-3'] },
  endLabel: { show: true, formatter: name, color: t['text-3'], fontSize: 11, distance: 6 },
  labelLayout: { moveOverlap: 'shiftY' },
});

/** Builds the dashed gray line of the unfiltered series. Only for charts with a single line. */
function unfilteredLine({ spec, unfiltered, tokens: t }: ChartInput, axis: LineAxis, bars: boolean) {
  // Omit the line if its data may be incomplete, because the comparison would mislead.
  if (!unfiltered || unfiltered.truncated || spec.limit != null) return [];
  const e = encoded(spec, unfiltered);
  const series = seriesOf(unfiltered, e);
  const s = series[bars ? 1 : 0];
  if (!s || series.length > (bars ? 2 : 1)) return [];
  return [dashed('unfiltered', pointsOf(unfiltered, s, axis), t)];
}
