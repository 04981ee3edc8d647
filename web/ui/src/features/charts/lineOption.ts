import { toNumber, toTime } from '../../ui/format.ts';
import { keyOf, type LineAxis, lineAxis } from './axis.ts';
import {
  encoded,
  labelOf,
  measureName,
  numberAt,
  type ResultData,
  type Series,
  seriesOf,
  withUnit,
} from './data.ts';
import { lineAxisOption } from './lineAxisOption.ts';
import {
  baseOption,
  type ChartInput,
  cursorOf,
  FADED,
  gridOption,
  isFaded,
  legendOption,
  type Option,
  tooltipHtml,
  tooltipStyle,
} from './option.ts';
import { layOutSeries, type PlottedSeries } from './seriesLayout.ts';
import { dataLabels, lineStyle, markText, PREVIOUS_OPACITY, seriesColors, valueAxes } from './seriesStyle.ts';

/** Up to this many lines are labeled at their ends instead of in a legend. */
const DIRECT_LABELS_MAX = 4;
const LABEL_WIDTH = 84;
const NARROW = 420;
const SYMBOL_PX = 5;
const SELECTED_PX = 9;

interface Point {
  value: [number, number | null];
  /** The index of the point's row; undefined for a point that only fills a gap in a stacked chart. */
  row?: number;
  at?: number[];
}

/** Returns the points of a series, sorted along the axis. */
function pointsOf(data: ResultData, s: Series | PlottedSeries, axis: LineAxis): Point[] {
  return s.rows
    .flatMap((row): Point[] => {
      const cells = data.rows[row] ?? [];
      const x = axis.position(data, cells);
      if (x === null) return [];
      const point = 'points' in s ? s.points.get(row) : undefined;
      return [
        point
          ? { value: [x, point.value], row, at: [x, point.end] }
          : { value: [x, numberAt(cells, s.y)], row },
      ];
    })
    .sort((a, b) => a.value[0] - b.value[0]);
}

/** Returns a point for every axis value, because ECharts stacks series by index. */
function stackedPoints(data: ResultData, s: PlottedSeries, axis: LineAxis): Point[] {
  const own = new Map(pointsOf(data, s, axis).map((point) => [point.value[0], point]));
  const measured = axis.scale === 'time' ? toTime : toNumber;
  return axis.axisValues.map((axisValue, i) => {
    const at = axis.scale === 'category' ? i : (measured(axisValue.cell) ?? 0);
    const point = own.get(at);
    return { ...point, value: [at, point?.value[1] ?? 0] };
  });
}

function barSeries(input: ChartInput, s: PlottedSeries, points: Point[], color: string) {
  const opacity = s.faint ? (input.dark ? 0.34 : 0.22) : s.previous ? PREVIOUS_OPACITY : 1;
  const faded = ({ row = -1 }: Point) => isFaded(input, input.data.rows[row] ?? []);
  return {
    type: 'bar',
    data: points.map((point) =>
      faded(point) ? { ...point, itemStyle: { opacity: opacity * FADED } } : point,
    ),
    barMaxWidth: s.faint ? 12 : 32,
    itemStyle: { color, opacity },
  };
}

/** Builds a line. Under a selection, it fades if none of its points is selected, and else marks those that are. */
function lineSeries(input: ChartInput, s: PlottedSeries, points: Point[], color: string, alone: boolean) {
  const { spec, data, isSelected } = input;
  const selected = new Set(
    points.filter(({ row }) => row !== undefined && isSelected?.(data.rows[row] ?? [])),
  );
  const opacity = isSelected && selected.size === 0 ? FADED : 1;
  const marked = (point: Point) => selected.has(point) && selected.size < s.rows.length;
  const symbols = points.length === 1 || spec.display?.labels;
  return {
    type: 'line',
    data: points.map((point) =>
      marked(point) ? { ...point, symbol: 'circle', symbolSize: SELECTED_PX } : point,
    ),
    symbol: symbols ? 'circle' : 'none',
    symbolSize: SYMBOL_PX,
    showAllSymbol: true,
    stack: s.stack,
    z: 3,
    lineStyle: { ...lineStyle(s, color), opacity },
    itemStyle: { color, opacity },
    areaStyle:
      spec.type === 'Area' && !s.previous && !s.secondary
        ? { color, opacity: (alone ? 0.16 : 0.5) * opacity }
        : undefined,
  };
}

/** Builds the option of a TimeSeries, Line or Area chart, in which measures can be bars. */
export function lineOption(input: ChartInput): Option {
  const { spec, data, tokens: t, width } = input;
  const e = encoded(spec, data);
  const shown = layOutSeries(spec, data);
  const colors = seriesColors(input, shown);
  const named = shown.filter((s) => !s.faint);
  const plain = named.every((s) => s.mark === 'Line' && !s.secondary && !s.previous) && !spec.display?.labels;
  const labels = plain && width > NARROW && named.length > 1 && named.length <= DIRECT_LABELS_MAX;
  const legend = !labels && (named.length > 1 || e.series >= 0 || shown.some((s) => s.secondary));
  const axis = lineAxis(spec, input.unfiltered ? [data, input.unfiltered] : [data], e.x);
  const referenceLines = [
    ...compareLine(input, axis),
    ...unfilteredLine(input, axis, shown[0]?.faint === true),
  ];

  const series = shown.map((s, i) => {
    const color = colors[i] ?? '';
    const points = (s.stack ? stackedPoints : pointsOf)(data, s, axis);
    const marksMaximum = (s.faint || shown.length === 1) && !spec.display?.labels && !spec.display?.percent;
    return {
      ...(s.mark === 'Bar'
        ? barSeries(input, s, points, color)
        : lineSeries(input, s, points, color, !s.stack)),
      name: s.name,
      column: s.y,
      yAxisIndex: Number(s.secondary),
      cursor: cursorOf(input),
      markPoint: marksMaximum ? maximumMarker(input, s, axis) : undefined,
      ...dataLabels(input, shown, s, color),
      ...(labels &&
        !s.faint && {
          endLabel: {
            show: true,
            formatter: () => s.name,
            color,
            fontSize: 11,
            fontWeight: 600,
            distance: 6,
          },
          labelLayout: { moveOverlap: 'shiftY' },
        }),
    };
  });

  return {
    ...baseOption(t),
    grid: gridOption({
      left: 8,
      right: labels || referenceLines.length > 0 ? LABEL_WIDTH : 16,
      top: spec.display?.labels ? 24 : 16,
      bottom: legend ? 30 : 6,
    }),
    legend: legend
      ? {
          ...legendOption(t),
          data: shown.map(({ name, previous }) => ({
            name,
            ...(previous && { itemStyle: { opacity: PREVIOUS_OPACITY } }),
          })),
        }
      : undefined,
    tooltip: {
      trigger: 'axis',
      ...tooltipStyle(t),
      axisPointer: { lineStyle: { color: t['text-3'], type: 'solid' } },
      formatter: (points: { data: Point; seriesName: string; seriesIndex: number }[]) => {
        const row = points.find((p) => p.data.row !== undefined)?.data.row;
        const lines = points.flatMap(({ data: point, seriesName, seriesIndex }) => {
          const s = shown[seriesIndex - referenceLines.length];
          if (!s) return `${seriesName}: ${withUnit(spec, point.value[1])}`;
          return point.row === undefined ? [] : markText(input, s, point.row);
        });
        return tooltipHtml(row === undefined ? '' : labelOf(data, data.rows[row] ?? [], e.x), lines);
      },
    },
    xAxis: lineAxisOption(
      input,
      axis,
      e.x,
      shown.some((s) => s.mark === 'Bar'),
    ),
    yAxis: valueAxes(input, shown),
    series: [...referenceLines, ...series],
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
