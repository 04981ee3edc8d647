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
import { incompleteColumn, isIncomplete, tooltipLabel } from './incomplete.ts';
import { lineAxisOption } from './lineAxisOption.ts';
import { nameBeside } from './measures.ts';
import {
  baseOption,
  type ChartInput,
  cursorOf,
  FADED,
  gridOption,
  isFaded,
  legendOf,
  type Option,
  tooltipHtml,
  tooltipStyle,
} from './option.ts';
import { layOutSeries, type PlottedSeries } from './seriesLayout.ts';
import {
  dataLabels,
  LIGHTER,
  legendEntry,
  lineStyle,
  markText,
  opacityOf,
  seriesColors,
  valueAxes,
} from './seriesStyle.ts';
import { widestLabel } from './textWidth.ts';

/** Up to this many lines are labeled at their ends instead of in a legend. */
const DIRECT_LABELS_MAX = 4;
/** The share of a chart's width that the labels at the ends of its lines may take. */
const LABEL_SHARE_MAX = 0.25;
const NARROW = 420;
/** The approximate width of a value axis. */
const AXIS_PX = 56;
/** The legend icon of a dashed line. */
const DASHES = 'path://M0 0h4v2h-4zM6 0h4v2h-4z';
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

const byPosition = (a: Point, b: Point) => a.value[0] - b.value[0];
const gapsOf = ({ emptyPeriods = [] }: ResultData) => emptyPeriods.map((x): Point => ({ value: [x, null] }));

/** Returns a point for every axis value, because ECharts stacks series by index. */
function stackedPoints(data: ResultData, s: PlottedSeries, axis: LineAxis, at: number): Point[] {
  const own = new Map(
    pointsOf(data, s, axis).map((point) => [keyOf(data, data.rows[point.row ?? -1] ?? [], at), point]),
  );
  const points = axis.axisValues.map(({ key, cell }, i): Point => {
    const point = own.get(key);
    return {
      ...point,
      value: [axis.scale === 'category' ? i : (axis.measure(cell) ?? 0), point?.value[1] ?? 0],
    };
  });
  return [...points, ...gapsOf(data)].sort(byPosition);
}

/** Returns the points of a line, with gaps for the periods in which it has no row. */
function linePoints(data: ResultData, s: Series, axis: LineAxis, at: number): Point[] {
  const points = pointsOf(data, s, axis);
  const own = new Set(points.map(({ value }) => value[0]));
  const others =
    data.periods?.[at] && axis.scale === 'time' ? data.rows.map((row) => axis.position(data, row)) : [];
  const missing = [...new Set(others)].flatMap((x): Point[] =>
    x === null || own.has(x) ? [] : [{ value: [x, null] }],
  );
  return [...points, ...missing, ...gapsOf(data)].sort(byPosition);
}

function barSeries(input: ChartInput, s: PlottedSeries, points: Point[], color: string) {
  const opacity = s.faint ? (input.dark ? 0.34 : 0.22) : opacityOf(s);
  const dimming = ({ row = -1 }: Point) => {
    const cells = input.data.rows[row] ?? [];
    return (isFaded(input, cells) ? FADED : 1) * (isIncomplete(input.data, cells) ? LIGHTER : 1);
  };
  return {
    type: 'bar',
    data: points.map((point) =>
      dimming(point) < 1 ? { ...point, itemStyle: { opacity: opacity * dimming(point) } } : point,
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
  // A point between two gaps has no line.
  const isolated = (i: number) => points[i - 1]?.value[1] == null && points[i + 1]?.value[1] == null;
  return {
    type: 'line',
    data: points.map((point, i) =>
      marked(point)
        ? { ...point, symbol: 'circle', symbolSize: SELECTED_PX }
        : isolated(i)
          ? { ...point, symbol: 'circle' }
          : point,
    ),
    symbol: symbols ? 'circle' : 'none',
    symbolSize: SYMBOL_PX,
    showAllSymbol: true,
    stack: s.stack,
    z: 3,
    lineStyle: { ...lineStyle(s, color), opacity: opacity * (s.averaged ? LIGHTER : 1) },
    itemStyle: { color, opacity },
    areaStyle:
      spec.type === 'Area' && !s.previous && !s.average && !s.secondary
        ? { color, opacity: (alone ? 0.16 : 0.5) * opacity }
        : undefined,
  };
}

type Line = ReturnType<typeof lineSeries> & { name: string; yAxisIndex: number };

/**
 * Draws a line in two parts, because ECharts has one style per line: solid, and dashed where it leads to an
 * incomplete period. The line itself becomes invisible, but keeps its points and labels.
 */
function splitLine<L extends Line>(line: L, incomplete: Set<number | null>) {
  const { name, yAxisIndex, stack, lineStyle: style, areaStyle, data } = line;
  const isOpen = (i: number) => incomplete.has(data[i]?.value[0] ?? Number.NaN);
  const part = (suffix: string, has: (i: number) => boolean) => ({
    type: 'line',
    name,
    yAxisIndex,
    stack: stack && `${stack} ${suffix}`,
    data: data.map(({ value: [x, y] }, i) => ({ value: [x, has(i) ? y : null] })),
    symbol: 'none',
    silent: true,
    tooltip: { show: false },
    itemStyle: line.itemStyle,
    z: line.z,
  });
  return {
    line: {
      ...line,
      lineStyle: { ...style, opacity: 0 },
      areaStyle: areaStyle && { ...areaStyle, opacity: 0 },
    },
    parts: [
      { ...part('complete', (i) => !isOpen(i)), lineStyle: style, areaStyle },
      {
        ...part('incomplete', (i) => isOpen(i - 1) || isOpen(i) || isOpen(i + 1)),
        lineStyle: { ...style, type: [2, 3] },
        areaStyle: areaStyle && { ...areaStyle, opacity: areaStyle.opacity * LIGHTER },
      },
    ],
  };
}

const endLabel = (name: string, color: string, bold: boolean) => ({
  endLabel: {
    show: true,
    formatter: () => name,
    color,
    fontSize: 11,
    fontWeight: bold ? 600 : 400,
    distance: 6,
  },
  labelLayout: { moveOverlap: 'shiftY' },
});

/** Builds the option of a TimeSeries, Line or Area chart, in which measures can be bars. */
export function lineOption(input: ChartInput): Option {
  const { spec, data, tokens: t, width } = input;
  const e = encoded(spec, data);
  const shown = layOutSeries(spec, data);
  const colors = seriesColors(input, shown);
  const named = shown.filter((s) => !s.faint);
  const axis = lineAxis(spec, input.unfiltered ? [data, input.unfiltered] : [data], e.x);
  const referenceLines = [
    ...compareLine(input, axis),
    ...unfilteredLine(input, axis, shown[0]?.faint === true),
  ];
  const several = named.length + referenceLines.length > 1;
  const labelsWidth = widestLabel(
    [...named, ...referenceLines].map(({ name }) => name),
    true,
  );
  const plain =
    named.every((s) => s.mark === 'Line' && !s.secondary && !s.previous && !s.average) &&
    !spec.display?.labels;
  const endsLast = (s: Series) =>
    pointsOf(data, s, axis).findLast(({ value }) => value[1] !== null)?.value[0];
  const labels =
    several &&
    plain &&
    width > NARROW &&
    named.length <= DIRECT_LABELS_MAX &&
    labelsWidth <= width * LABEL_SHARE_MAX &&
    // The label of a line that ends early would lie on the others.
    new Set(named.map(endsLast)).size === 1;
  const entries = [...shown.map(legendEntry), ...referenceLines.map(({ name }) => ({ name, icon: DASHES }))];
  const legend =
    !labels && (several || e.series >= 0 || shown.some((s) => s.secondary || s.average))
      ? legendOf(input, entries)
      : undefined;
  const right = labels ? labelsWidth + 16 : 16;
  const incomplete = new Set(
    data.rows.filter((row) => isIncomplete(data, row)).map((row) => axis.position(data, row)),
  );
  const splits = incomplete.size > 0 && incompleteColumn(data) === e.x;

  const drawn = shown.map((s, i) => {
    const color = colors[i] ?? '';
    const points = (s.stack ? stackedPoints : linePoints)(data, s, axis, e.x);
    const marksMaximum = (s.faint || shown.length === 1) && !spec.display?.labels && !spec.display?.percent;
    const common = {
      name: s.name,
      column: s.y,
      yAxisIndex: Number(s.secondary),
      cursor: cursorOf(input),
      markPoint: marksMaximum ? maximumMarker(input, s, axis, right) : undefined,
      ...dataLabels(input, shown, s, color),
      ...(labels && !s.faint && endLabel(s.name, color, true)),
    };
    if (s.mark === 'Bar') return { line: { ...barSeries(input, s, points, color), ...common }, parts: [] };
    // In a stack, the line of a series without height must not cover the line below it.
    const z = s.stack ? 4 - i / shown.length : 3;
    const line = { ...lineSeries(input, s, points, color, !s.stack), ...common, z };
    return splits && !s.previous ? splitLine(line, incomplete) : { line, parts: [] };
  });

  return {
    ...baseOption(t),
    grid: gridOption({
      left: 8,
      right,
      top: spec.display?.labels || drawn.some(({ line }) => line.markPoint) ? 24 : 16,
      bottom: legend?.bottom ?? 6,
    }),
    legend: legend?.legend,
    tooltip: {
      trigger: 'axis',
      ...tooltipStyle(t),
      axisPointer: { lineStyle: { color: t['text-3'], type: 'solid' } },
      formatter: (points: { data: Point; seriesName: string; seriesIndex: number }[]) => {
        const row = points.find((p) => p.data.row !== undefined)?.data.row;
        const lines = points.flatMap(({ data: point, seriesName, seriesIndex }) => {
          const s = shown[seriesIndex - referenceLines.length];
          if (!s)
            return seriesIndex < referenceLines.length
              ? `${seriesName}: ${withUnit(spec, point.value[1])}`
              : [];
          return point.row === undefined ? [] : markText(input, s, point.row);
        });
        return tooltipHtml(row === undefined ? '' : tooltipLabel(data, data.rows[row] ?? [], e.x), lines);
      },
    },
    xAxis: lineAxisOption(
      input,
      axis,
      e.x,
      shown.some((s) => s.mark === 'Bar'),
    ),
    yAxis: valueAxes(input, shown),
    series: [
      ...referenceLines.map((line) => ({ ...line, ...(labels && endLabel(line.name, t['text-3'], false)) })),
      ...drawn.map(({ line }) => line),
      ...drawn.flatMap(({ parts }) => parts),
    ],
  };
}

/** Marks and labels the maximum of a single series. */
function maximumMarker(
  { spec, data, tokens: t, width }: ChartInput,
  s: Series,
  axis: LineAxis,
  right: number,
) {
  const e = encoded(spec, data);
  let best: unknown[] | undefined;
  for (const i of s.rows) {
    const row = data.rows[i] ?? [];
    if ((numberAt(row, s.y) ?? -Infinity) > (numberAt(best ?? [], s.y) ?? -Infinity)) best = row;
  }
  if (!best || s.rows.length < 8) return undefined;
  const x = axis.position(data, best);
  const ends = [0, -1].map((i) => axis.measure(axis.axisValues.at(i)?.cell));
  const [first, last] = axis.scale === 'category' ? [0, axis.axisValues.length - 1] : ends;
  const share = ((x ?? 0) - (first ?? 0)) / ((last ?? 0) - (first ?? 0) || 1);
  const label = `${labelOf(data, best, e.x)}: ${withUnit(spec, numberAt(best, s.y))}`;
  // The label is above the maximum, where the line cannot cross it, and stays within the plot.
  const margin = widestLabel([label], true) / 2 / (width - right - AXIS_PX);
  return {
    symbol: 'circle',
    symbolSize: 5,
    silent: true,
    itemStyle: { color: t.text },
    label: {
      show: true,
      position: 'top',
      align: share < margin ? 'left' : share > 1 - margin ? 'right' : 'center',
      distance: 4,
      padding: [1, 2],
      backgroundColor: t.surface,
      formatter: () => label,
      color: t.text,
      fontSize: 11,
      fontWeight: 600,
    },
    data: [{ coord: [x, numberAt(best, s.y)] }],
  };
}

/** Builds the dashed line of the `compare` column. */
function compareLine({ spec, data, tokens: t }: ChartInput, axis: LineAxis) {
  const e = encoded(spec, data);
  if (e.compare < 0) return [];
  const rows = data.rows.map((_, i) => i);
  const name = e.y.length === 1 ? nameBeside(data, e.compare, e.y[0] ?? -1) : measureName(data, e.compare);
  return [dashed(name, linePoints(data, { name, y: e.compare, rows }, axis, e.x), t)];
}

const dashed = (name: string, points: Point[], t: ChartInput['tokens']) => ({
  type: 'line',
  name,
  data: points.map(({ value }) => ({ value })),
  symbol: 'none',
  silent: true,
  lineStyle: { color: t['text-3'], width: 1.5, type: [4, 3] },
  itemStyle: { color: t['text-3'] },
});

/** Builds the dashed gray line of the unfiltered series. Only for charts with a single line. */
function unfilteredLine({ spec, unfiltered, tokens: t }: ChartInput, axis: LineAxis, bars: boolean) {
  // Omit the line if its data may be incomplete, because the comparison would mislead.
  if (!unfiltered || unfiltered.truncated || spec.limit != null) return [];
  const e = encoded(spec, unfiltered);
  const series = seriesOf(unfiltered, e);
  const s = series[bars ? 1 : 0];
  if (!s || series.length > (bars ? 2 : 1)) return [];
  return [dashed('Unfiltered', linePoints(unfiltered, s, axis, e.x), t)];
}
