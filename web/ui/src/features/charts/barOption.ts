import type { ChartSpec } from '../../api/types.ts';
import { areYears } from '../../ui/format.ts';
import { type AxisValue, axisValuesOf, isIdentifierColumn, keyOf } from './axis.ts';
import {
  colorIndexes,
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
  seriesOf,
  typeAt,
  withUnit,
} from './data.ts';
import {
  axisStyle,
  baseOption,
  type ChartInput,
  legendOption,
  type Mark,
  measureAxis,
  type Option,
  tooltipHtml,
  tooltipStyle,
} from './option.ts';
import type { Viewport } from './planRows.ts';
import { isChosen } from './values.ts';

/** The most categories that a bar chart shows. More bars would be unreadable. */
const BARS_MAX = 60;
const ROW_PX_MIN = 15;

/** The minimum bar width on a time or numeric axis. */
const THIN_PX = 4;

/** Whether a cross-filter is active and excludes this row. */
export function isFaded({ spec, data, selected }: ChartInput, row: unknown[]): boolean {
  const field = columnAt(data, spec.crossFilter?.field);
  return selected !== undefined && field >= 0 && !isChosen(row[field], typeAt(data, field), selected);
}

/**
 * Whether a bar chart is a ranking, whose bars keep the order of the result rows instead of being sorted by
 * label.
 */
function isRanking(spec: ChartSpec, data: ResultData, e: Encoded): boolean {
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

/** Builds the ECharts option of a vertical or horizontal bar chart. */
export function barOption(input: ChartInput): Option {
  const { spec, data, tokens: t } = input;
  const horizontal = spec.horizontal === true;
  const e = encoded(spec, data);
  const axisValues = axisValuesOf([data], e.x, isRanking(spec, data, e));
  const categories = axisValues.map((value) => value.label);
  const shown = seriesOf(data, e);
  const single = shown.length === 1;
  const colors = colorIndexes(
    shown.map((s) => s.name),
    e.series >= 0,
    t.cat.length,
  );
  const indexByKey = new Map(axisValues.map(({ key }, i) => [key, i]));
  const reference = numberAt(data.rows[0] ?? [], e.compare);

  const series = shown.map((s, i) => {
    const marks: (Mark | null)[] = categories.map(() => null);
    for (const row of s.rows) {
      const cells = data.rows[row] ?? [];
      const at = indexByKey.get(keyOf(data, cells, e.x));
      const value = numberAt(cells, s.y);
      if (at === undefined || value === null) continue;
      const beyond = spec.threshold != null && value >= spec.threshold;
      const faded = isFaded(input, cells);
      const color = beyond ? t.cat[1] : t.cat[single ? 0 : (colors[i] ?? 0)];
      marks[at] = { value, row, itemStyle: { color: faded ? t.seq[1] : color } };
    }
    return {
      type: 'bar',
      name: s.name,
      data: marks.map((mark) => mark ?? { value: null, row: -1 }),
      stack: spec.stacked ? 'all' : undefined,
      barCategoryGap: '38%',
      barMaxWidth: 48,
      cursor: spec.crossFilter ? 'pointer' : 'default',
      itemStyle: {
        color: t.cat[single ? 0 : (colors[i] ?? 0)],
        borderRadius: horizontal ? [0, 1, 1, 0] : [1, 1, 0, 0],
      },
      markLine:
        i === 0 && reference !== null
          ? referenceLine(input, reference, horizontal, measureName(data, e.compare))
          : undefined,
    };
  });

  const category = {
    type: 'category',
    data: categories,
    inverse: horizontal,
    ...axisStyle(t),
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
  const value = {
    ...measureAxis(
      input,
      shown.map((s) => s.y),
    ),
    show: !(horizontal && single),
  };
  return {
    ...baseOption(t),
    grid: {
      left: 10,
      right: horizontal && single ? 12 : 14,
      top: reference !== null && horizontal ? 22 : 10,
      bottom: single ? 6 : 30,
      containLabel: true,
    },
    legend: single ? undefined : { ...legendOption(t), data: shown.map((s) => s.name) },
    tooltip: {
      trigger: 'item',
      ...tooltipStyle(t),
      formatter: (p: { name: string; seriesName: string; value: number | null }) =>
        tooltipHtml(p.name, [`${p.seriesName}: ${withUnit(spec, p.value)}`]),
    },
    xAxis: horizontal ? value : category,
    yAxis: horizontal
      ? single
        ? [category, valueColumn(input, axisValues, shown[0]?.y ?? -1)]
        : category
      : value,
    series: series as Option['series'],
  };
}

/** Builds a second axis that lists the bars' values at the right edge, where no bar or line overlaps them. */
function valueColumn({ spec, data, tokens: t }: ChartInput, axisValues: AxisValue[], y: number) {
  const e = encoded(spec, data);
  const values = new Map(data.rows.map((row) => [keyOf(data, row, e.x), measureText(spec, row, y)]));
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
