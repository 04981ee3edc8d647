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
  timeAt,
  timeLabel,
} from './data.ts';
import { isOther } from './grouping.ts';
import { isIncomplete, tooltipLabel } from './incomplete.ts';
import {
  axisStyle,
  axisTitle,
  baseOption,
  type ChartInput,
  cursorOf,
  FADED,
  gridOption,
  isFaded,
  legendOf,
  type Mark,
  type Option,
  tooltipHtml,
  tooltipStyle,
} from './option.ts';
import type { Viewport } from './planRows.ts';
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

/** The height at which a horizontal bar chart has room for `count` categories. */
export const heightOfBars = (count: number) => count * ROW_PX_MIN + 16;

/** How many categories a bar chart has room for. */
export function barsThatFit(spec: ChartSpec, data: ResultData, { width = 0, height }: Viewport): number {
  if (spec.horizontal) return height ? Math.max(3, Math.floor((height - 16) / ROW_PX_MIN)) : BARS_MAX;
  const e = encoded(spec, data);
  const ordered = !isRanking(spec, data, e) || isTime(data, e.x);
  return Math.max(BARS_MAX, ordered ? Math.floor(width / THIN_PX) : 0);
}

/** Whether a chart is a ranking whose bars are labeled with their values instead of having a value axis. */
function listsValues(spec: ChartSpec, data: ResultData): boolean {
  const { labels, yAxis } = spec.display ?? {};
  return (
    spec.type === 'Bar' &&
    spec.horizontal === true &&
    !labels &&
    !yAxis &&
    layOutSeries(spec, data).length === 1
  );
}

/** The longest bar of Other, relative to the longest of the other bars. */
const OTHER_LENGTH_MAX = 1.2;

/** Returns the row and the drawn length of an Other that would dwarf a ranking; undefined if there is none. */
export function shortenedOther(spec: ChartSpec, data: ResultData) {
  if (data.other === undefined || spec.display?.percent || !listsValues(spec, data)) return undefined;
  const { x, y, compare } = encoded(spec, data);
  const row = data.rows.findIndex((cells) => isOther(data, cells[x]));
  const values = data.rows.map((cells) => numberAt(cells, y[0] ?? -1) ?? 0);
  const reference = numberAt(data.rows[0] ?? [], compare) ?? 0;
  const length = OTHER_LENGTH_MAX * Math.max(reference, ...values.filter((_, i) => i !== row));
  return length > 0 && (values[row] ?? 0) > length * OTHER_LENGTH_MAX ? { row, length } : undefined;
}

/** Returns the categories of the axis, with the empty periods in their places. */
function categoriesOf(spec: ChartSpec, data: ResultData, e: Encoded): AxisValue[] {
  const values = axisValuesOf([data], e.x, isRanking(spec, data, e));
  if (!data.emptyPeriods?.length) return values;
  const empty = data.emptyPeriods.map((time) => ({
    key: `\u0000${time}`,
    label: timeLabel(data, time, e.x),
    cell: null,
    time,
  }));
  const filled = values.map((value) => ({
    ...value,
    time: timeAt(data, value.cell, e.x) ?? Number.MAX_VALUE,
  }));
  return [...filled, ...empty].sort((a, b) => a.time - b.time);
}

/** Returns the mark of a series for each category. */
function barMarks(input: ChartInput, s: PlottedSeries, axisValues: AxisValue[], color: string): Mark[] {
  const { spec, data, tokens: t } = input;
  const e = encoded(spec, data);
  const rows = new Map(s.rows.map((row) => [keyOf(data, data.rows[row] ?? [], e.x), row]));
  const shortened = shortenedOther(spec, data);
  return axisValues.map(({ key, label, cell }, i) => {
    const row = rows.get(key) ?? -1;
    const point = s.points.get(row);
    if (!point) return { value: null, row: -1 };
    const cells = data.rows[row] ?? [];
    const beyond = spec.threshold != null && !s.secondary && (numberAt(cells, s.y) ?? 0) >= spec.threshold;
    const byCategory = e.series < 0 && e.y.length === 1;
    const own = byCategory
      ? (configuredColor(input, e.x, label) ?? (isOther(data, cell) ? t.control : color))
      : color;
    const opacity =
      opacityOf(s) * (isIncomplete(data, cells) ? LIGHTER : 1) * (isFaded(input, cells) ? FADED : 1);
    const length = shortened?.row === row ? shortened.length : undefined;
    return {
      value: length ?? point.value,
      row,
      at: spec.horizontal ? [length ?? point.end, i] : [i, point.end],
      itemStyle: { color: beyond ? t.cat[1] : own, opacity },
    };
  });
}

/** Builds the ECharts option of a vertical or horizontal bar chart, in which measures can be lines. */
export function barOption(input: ChartInput): Option {
  const { spec, data, tokens: t } = input;
  const horizontal = spec.horizontal === true;
  const e = encoded(spec, data);
  const axisValues = categoriesOf(spec, data, e);
  const shown = layOutSeries(spec, data);
  const colors = seriesColors(input, shown);
  const single = shown.length === 1;
  const legend = !single || e.series >= 0 ? legendOf(input, shown.map(legendEntry)) : undefined;
  const listed = listsValues(spec, data) && shown[0] ? valueLabels(input, shown[0], axisValues) : undefined;
  const reference = numberAt(data.rows[0] ?? [], e.compare);

  const series = shown.map((s, i) => {
    const color = colors[i] ?? '';
    const shape =
      s.mark === 'Line'
        ? {
            type: 'line',
            symbol: 'circle',
            symbolSize: s.average ? 4 : 7,
            z: 3,
            lineStyle: lineStyle(s, color),
          }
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
        opacity: opacityOf(s),
        borderRadius: horizontal ? [0, 1, 1, 0] : [1, 1, 0, 0],
      },
      ...dataLabels(input, shown, s, color),
      ...listed?.series,
      markLine:
        s === shown.find(({ secondary }) => !secondary) && reference !== null
          ? referenceLine(input, reference, horizontal, measureName(data, e.compare))
          : undefined,
    };
  });

  const names = axisValues.map(({ label }) =>
    data.periods?.[e.x] === 'Week' ? label.replace('Week of ', '') : label,
  );
  const right = listed ? listed.width + 16 : horizontal && spec.display?.labels ? 48 : 12;
  const category = {
    type: 'category',
    data: names,
    inverse: horizontal,
    ...axisStyle(t),
    ...axisTitle(t, spec.display?.xAxis?.title),
    axisLine: { show: !horizontal, lineStyle: { color: t['line-2'] } },
    axisLabel: {
      ...axisStyle(t).axisLabel,
      color: t['text-2'],
      ...(horizontal
        ? {
            interval: 0,
            width: Math.min(widestLabel(names) + 4, (input.width - right) * 0.6),
            overflow: 'truncate',
          }
        : columnLabelLayout(input, names, isTime(data, e.x) || isNumber(data, e.x))),
    },
    splitLine: { show: false },
  };
  const { labels } = spec.display ?? {};
  const values = valueAxes(input, shown);
  return {
    ...baseOption(t),
    grid: gridOption({
      left: 10,
      right,
      top: (reference !== null && horizontal) || (labels && !horizontal) ? 22 : 10,
      bottom: legend?.bottom ?? 6,
    }),
    legend: legend?.legend,
    tooltip: {
      trigger: 'item',
      ...tooltipStyle(t),
      formatter: (p: { seriesIndex: number; data: Mark }) => {
        const s = shown[p.seriesIndex];
        return tooltipHtml(
          tooltipLabel(data, data.rows[p.data.row] ?? [], e.x),
          s ? [markText(input, s, p.data.row)] : [],
        );
      },
    },
    xAxis: horizontal ? { ...values[0], ...listed?.axis } : category,
    yAxis: horizontal ? [category] : values,
    series,
  };
}

/** Up to this many names below vertical bars are all shown. */
const NAMES_MAX = 30;

/** Lays out the names below vertical bars. Only ordered values, which the reader can infer, may be skipped. */
function columnLabelLayout({ width, height }: ChartInput, names: string[], ordered: boolean) {
  const room = (width - 70) / names.length - 4;
  // The last bar can be null or Other, which the reader cannot infer.
  if (ordered || names.length > NAMES_MAX || room < 10) return { interval: 'auto', showMaxLabel: true };
  const all = { interval: 0, hideOverlap: false };
  if (widestLabel(names) <= room) return all;
  return {
    ...all,
    rotate: room < 20 ? 60 : 35,
    width: Math.min(widestLabel(names) + 4, height * (room < 20 ? 0.4 : 0.6)),
    overflow: 'truncate',
  };
}

/** Labels the end of each bar of a ranking with its value. Returns the width that the labels need. */
function valueLabels(
  { spec, data, tokens: t, height }: ChartInput,
  s: PlottedSeries,
  axisValues: AxisValue[],
) {
  const texts = data.rows.map((cells, row) =>
    spec.display?.percent ? percent(s.points.get(row)?.value ?? 0) : measureText(spec, cells, s.y),
  );
  const shortened = shortenedOther(spec, data);
  const other = axisValues.findIndex(({ cell }) => isOther(data, cell));
  const reference = numberAt(data.rows[0] ?? [], encoded(spec, data).compare) ?? 0;
  return {
    width: widestLabel(texts),
    axis: { show: false, max: ({ max }: { max: number }) => Math.max(max, reference, 0) || 1 },
    series: {
      label: {
        show: true,
        position: 'right',
        distance: 4,
        padding: [0, 2],
        color: t['text-2'],
        backgroundColor: t.surface,
        opacity: 1,
        fontSize: 11,
        formatter: (p: { data: Mark }) => texts[p.data.row] ?? '',
      },
      // The conventional break in a bar that is not to scale.
      markPoint: shortened && {
        silent: true,
        symbol: 'rect',
        symbolSize: [4, Math.min(56, height / axisValues.length)],
        symbolRotate: -20,
        itemStyle: { color: t.surface },
        label: { show: false },
        data: [{ coord: [shortened.length * 0.92, other] }],
      },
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
