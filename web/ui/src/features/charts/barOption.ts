import type { ChartSpec } from '../../api/types.ts';
import { areYears, percent } from '../../ui/format.ts';
import { type AxisValue, axisValuesOf, isIdentifierColumn, keyOf } from './axis.ts';
import { configuredColor } from './colors.ts';
import {
  columnAt,
  columnCells,
  type Encoded,
  encoded,
  formatted,
  isNumber,
  isTime,
  measureName,
  measureText,
  numberAt,
  type ResultData,
} from './data.ts';
import { isOther } from './grouping.ts';
import {
  axisStyle,
  axisTitle,
  baseOption,
  type ChartInput,
  cursorOf,
  FADED,
  gridOption,
  isFaded,
  legendOption,
  type Mark,
  type Option,
  tooltipHtml,
  tooltipStyle,
} from './option.ts';
import type { Viewport } from './planRows.ts';
import { layOutSeries, type PlottedSeries } from './seriesLayout.ts';
import { dataLabels, lineStyle, markText, PREVIOUS_OPACITY, seriesColors, valueAxes } from './seriesStyle.ts';

/** The most categories that a bar chart shows. More bars would be unreadable. */
const BARS_MAX = 60;
const ROW_PX_MIN = 15;

/** The minimum bar width on a time or numeric axis. */
const THIN_PX = 4;

/**
 * Whether a bar chart is a ranking, whose bars keep the order of the result rows instead of being sorted by
 * label.
 */
function isRanking(spec: ChartSpec, data: ResultData, e: Encoded): boolean {
  const [sort] = spec.structuredQuery?.sort ?? [];
  if (sort && (e.series < 0 || columnAt(data, sort.by) === e.x)) return true;
  const names = !isNumber(data, e.x) || (isIdentifierColumn(data, e.x) && !areYears(columnCells(data, e.x)));
  return e.series < 0 && (spec.horizontal === true || names);
}

/** How many categories a bar chart has room for. */
export function barsThatFit(spec: ChartSpec, data: ResultData, { width = 0, height }: Viewport): number {
  if (spec.horizontal) return height ? Math.max(3, Math.floor((height - 16) / ROW_PX_MIN)) : BARS_MAX;
  const e = encoded(spec, data);
  const ordered = !isRanking(spec, data, e) || isTime(data, e.x);
  return Math.max(BARS_MAX, ordered ? Math.floor(width / THIN_PX) : 0);
}

/** Returns the mark of a series for each category. */
function barMarks(input: ChartInput, s: PlottedSeries, axisValues: AxisValue[], color: string): Mark[] {
  const { spec, data, tokens: t } = input;
  const e = encoded(spec, data);
  const rows = new Map(s.rows.map((row) => [keyOf(data, data.rows[row] ?? [], e.x), row]));
  return axisValues.map(({ key, label, cell }, i) => {
    const row = rows.get(key) ?? -1;
    const point = s.points.get(row);
    if (!point) return { value: null, row: -1 };
    const cells = data.rows[row] ?? [];
    const beyond = spec.threshold != null && !s.secondary && (numberAt(cells, s.y) ?? 0) >= spec.threshold;
    const byCategory = e.series < 0 && e.y.length === 1;
    const own = byCategory
      ? (configuredColor(input, label) ?? (isOther(data, cell) ? t.control : color))
      : color;
    const opacity = (s.previous ? PREVIOUS_OPACITY : 1) * (isFaded(input, cells) ? FADED : 1);
    return {
      value: point.value,
      row,
      at: spec.horizontal ? [point.end, i] : [i, point.end],
      itemStyle: { color: beyond ? t.cat[1] : own, opacity },
    };
  });
}

/** Builds the ECharts option of a vertical or horizontal bar chart, in which measures can be lines. */
export function barOption(input: ChartInput): Option {
  const { spec, data, tokens: t } = input;
  const horizontal = spec.horizontal === true;
  const e = encoded(spec, data);
  const axisValues = axisValuesOf([data], e.x, isRanking(spec, data, e));
  const shown = layOutSeries(spec, data);
  const colors = seriesColors(input, shown);
  const single = shown.length === 1;
  const legend = !single || e.series >= 0;
  const reference = numberAt(data.rows[0] ?? [], e.compare);

  const series = shown.map((s, i) => {
    const color = colors[i] ?? '';
    const shape =
      s.mark === 'Line'
        ? { type: 'line', symbol: 'circle', symbolSize: 7, z: 3, lineStyle: lineStyle(s, color) }
        : { type: 'bar', stack: s.stack, barCategoryGap: '38%', barMaxWidth: 48 };
    return {
      ...shape,
      name: s.name,
      column: s.y,
      yAxisIndex: Number(s.secondary),
      data: barMarks(input, s, axisValues, color),
      cursor: cursorOf(input),
      itemStyle: {
        color,
        opacity: s.previous ? PREVIOUS_OPACITY : 1,
        borderRadius: horizontal ? [0, 1, 1, 0] : [1, 1, 0, 0],
      },
      ...dataLabels(input, shown, s, color),
      markLine:
        s === shown.find(({ secondary }) => !secondary) && reference !== null
          ? referenceLine(input, reference, horizontal, measureName(data, e.compare))
          : undefined,
    };
  });

  const category = {
    type: 'category',
    data: axisValues.map((value) => value.label),
    inverse: horizontal,
    ...axisStyle(t),
    ...axisTitle(t, spec.display?.xAxis?.title),
    axisLine: { show: !horizontal, lineStyle: { color: t['line-2'] } },
    axisLabel: {
      ...axisStyle(t).axisLabel,
      color: t['text-2'],
      interval: horizontal ? 0 : 'auto',
      width: horizontal ? 120 : undefined,
      overflow: 'truncate',
    },
    splitLine: { show: false },
  };
  const { labels, yAxis } = spec.display ?? {};
  // A ranking lists its values in a column instead of having a value axis.
  const listed = horizontal && single && !labels && !yAxis;
  const values = valueAxes(input, shown);
  return {
    ...baseOption(t),
    grid: gridOption({
      left: 10,
      right: horizontal && labels ? 40 : 12,
      top: (reference !== null && horizontal) || (labels && !horizontal) ? 22 : 10,
      bottom: legend ? 30 : 6,
    }),
    legend: legend ? { ...legendOption(t), data: shown.map((s) => s.name) } : undefined,
    tooltip: {
      trigger: 'item',
      ...tooltipStyle(t),
      formatter: (p: { name: string; seriesIndex: number; data: Mark }) => {
        const s = shown[p.seriesIndex];
        return tooltipHtml(p.name, s ? [markText(input, s, p.data.row)] : []);
      },
    },
    xAxis: horizontal ? { ...values[0], show: !listed } : category,
    yAxis: horizontal ? [category, ...(listed ? [valueColumn(input, axisValues, shown[0])] : [])] : values,
    series,
  };
}

/** Builds a second axis that lists the bars' values at the right edge, where no bar or line overlaps them. */
function valueColumn(
  { spec, data, tokens: t }: ChartInput,
  axisValues: AxisValue[],
  s: PlottedSeries | undefined,
) {
  const e = encoded(spec, data);
  const textOf = (row: number) =>
    spec.display?.percent
      ? percent(s?.points.get(row)?.value ?? 0)
      : measureText(spec, data.rows[row] ?? [], s?.y ?? -1);
  const values = new Map(data.rows.map((cells, row) => [keyOf(data, cells, e.x), textOf(row)]));
  return {
    type: 'category',
    data: axisValues.map((value) => value.label),
    inverse: true,
    position: 'right',
    axisLine: { show: false },
    axisTick: { show: false },
    axisLabel: {
      interval: 0,
      color: t['text-2'],
      fontSize: 11,
      formatter: (_: string, i: number) => values.get(axisValues[i]?.key ?? '') ?? '',
    },
  };
}

function referenceLine({ spec, tokens: t }: ChartInput, value: number, horizontal: boolean, name: string) {
  return {
    silent: true,
    symbol: 'none',
    lineStyle: { color: t['text-3'], type: [3, 3] },
    label: {
      formatter: `${name} ${formatted(spec, value)}`,
      color: t['text-3'],
      fontSize: 11,
      position: horizontal ? 'start' : 'end',
      distance: 2,
    },
    data: [horizontal ? { xAxis: value } : { yAxis: value }],
  };
}
