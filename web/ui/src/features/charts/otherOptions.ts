import { percent } from '../../ui/format.ts';
import type { Tokens } from '../../ui/theme.ts';
import { axisValuesOf, isIdentifierColumn, keyOf } from './axis.ts';
import { colorsInOrder, valueColors } from './colors.ts';
import {
  amountOf,
  encoded,
  formatted,
  isTime,
  labelOf,
  measureName,
  numberAt,
  type ResultData,
  seriesOf,
  timeAt,
  withUnit,
} from './data.ts';
import { isOther } from './grouping.ts';
import { tooltipLabel } from './incomplete.ts';
import { tickLabel } from './lineAxisOption.ts';
import { styleOf } from './measures.ts';
import {
  type AxisOptions,
  axisRange,
  axisStyle,
  axisTitle,
  baseOption,
  type ChartInput,
  cursorOf,
  FADED,
  gridOption,
  isFaded,
  legendOf,
  niceStep,
  type Option,
  textColorOn,
  tooltipHtml,
  tooltipStyle,
} from './option.ts';
import { textWidth } from './textWidth.ts';

const PIECES = 6;
/**
 * A blank legend label. It is a no-break space, because ECharts replaces an empty label with a generated one.
 */
const UNNAMED = '\u00a0';
/** The width of a legend entry without its label. */
const PIECE_PX = 27;

/** Splits the value range into labeled color steps. Only the first and last are labeled if all labels would exceed `width`. */
export function pieces(
  values: number[],
  colors: string[],
  write: (value: number) => string,
  width = Infinity,
) {
  const min = values.reduce((a, b) => Math.min(a, b), Infinity);
  const max = values.reduce((a, b) => Math.max(a, b), -Infinity);
  const step = niceStep(min, max, PIECES);
  const first = Math.floor(min / step) * step;
  const count = Math.max(1, Math.min(colors.length, Math.ceil((max - first) / step + 1e-9)));
  const steps = Array.from({ length: count }, (_, i) => {
    const from = Number((first + i * step).toPrecision(12));
    const last = i === count - 1;
    const color = colors[count === 1 ? 3 : Math.round((i * (colors.length - 1)) / (count - 1))];
    // The lower bound of a single step would read as the value itself.
    const label = min === max ? write(min) : write(from) + (last && max > from ? '+' : '');
    return {
      gte: from,
      ...(last ? {} : { lt: Number((first + (i + 1) * step).toPrecision(12)) }),
      label,
      color,
    };
  });
  const needed = steps.reduce((sum, { label }) => sum + PIECE_PX + textWidth(label, 11), 16);
  return needed <= width
    ? steps
    : steps.map((s, i) => (i === 0 || i === count - 1 ? s : { ...s, label: UNNAMED }));
}

/** Returns the text color that is readable on the step of a value. */
export const textColorOnStep = (steps: ReturnType<typeof pieces>, value: number) =>
  textColorOn((steps.findLast(({ gte }) => value >= gte) ?? steps[0])?.color);

/** Builds the legend of a stepped color scale, below the chart. */
export const legendOfPieces = (t: Tokens, steps: ReturnType<typeof pieces>) => ({
  type: 'piecewise',
  show: steps.length > 0,
  pieces: steps,
  orient: 'horizontal',
  left: 8,
  bottom: 6,
  itemWidth: 14,
  itemHeight: 8,
  itemGap: 9,
  itemSymbol: 'rect',
  textGap: 4,
  textStyle: { color: t['text-3'], fontSize: 11 },
});

/** Builds the option of a HeatMap: two categories and a value on a stepped color scale. */
export function heatMapOption(input: ChartInput): Option {
  const { spec, data, tokens: t, width } = input;
  const { labels = false, xAxis, yAxis } = spec.display ?? {};
  const e = encoded(spec, data);
  const y = e.y[0] ?? 0;
  const xs = axisValuesOf([data], e.x);
  const ys = axisValuesOf([data], y);
  const xAt = new Map(xs.map(({ key }, i) => [key, i]));
  const yAt = new Map(ys.map(({ key }, i) => [key, i]));
  const cells = data.rows
    .map((row, i) => ({
      value: [xAt.get(keyOf(data, row, e.x)), yAt.get(keyOf(data, row, y)), numberAt(row, e.value)],
      row: i,
    }))
    .filter((cell) => cell.value[2] !== null);
  const values = cells.map((cell) => cell.value[2] as number);
  const write = (value: number) => formatted(spec, value, true);
  const steps = values.length > 0 ? pieces(values, t.seq, write, width) : [];
  return {
    ...baseOption(t),
    grid: gridOption({ left: 10, right: 12, top: 4, bottom: 42 }),
    tooltip: {
      ...tooltipStyle(t),
      formatter: (p: { data: { row: number } }) => {
        const row = data.rows[p.data.row] ?? [];
        return tooltipHtml(`${tooltipLabel(data, row, y)}, ${tooltipLabel(data, row, e.x)}`, [
          `${measureName(data, e.value)}: ${withUnit(spec, numberAt(row, e.value))}`,
        ]);
      },
    },
    xAxis: {
      type: 'category',
      data: xs.map((axisValue) => axisValue.label),
      ...axisTitle(t, xAxis?.title),
      ...axisStyle(t),
      axisLine: { show: false },
    },
    yAxis: {
      type: 'category',
      data: ys.map((axisValue) => axisValue.label),
      ...axisTitle(t, yAxis?.title),
      inverse: true,
      ...axisStyle(t),
      axisLine: { show: false },
    },
    visualMap: { ...legendOfPieces(t, steps), dimension: 2 },
    series: [
      {
        type: 'heatmap',
        data: cells.map((cell, i) => ({
          ...cell,
          at: cell.value.slice(0, 2),
          ...(labels && { label: { color: textColorOnStep(steps, values[i] ?? 0) } }),
          ...(isFaded(input, data.rows[cell.row] ?? []) && { itemStyle: { opacity: FADED } }),
        })),
        label: {
          show: labels,
          fontSize: 11,
          formatter: (p: { dataIndex: number }) => write(values[p.dataIndex] ?? 0),
        },
        labelLayout: labels ? { hideOverlap: true } : undefined,
        itemStyle: { borderColor: t.surface, borderWidth: 1 },
        cursor: cursorOf(input),
      },
    ],
  };
}

const POINT_MIN = 5;
const POINT_MAX = 28;

/** Returns a function that sizes a row's point so that its area grows with the column `at`. */
export function pointSizes(data: ResultData, at: number): (row: unknown[]) => number {
  const largest = data.rows.reduce((most, row) => Math.max(most, numberAt(row, at) ?? 0), 1e-12);
  return (row) =>
    at < 0
      ? POINT_MIN + 2
      : POINT_MIN + Math.sqrt(Math.max(0, numberAt(row, at) ?? 0) / largest) * (POINT_MAX - POINT_MIN);
}

/** Builds the option of a Scatter: points by two numbers, with optional size and color columns. */
export function scatterOption(input: ChartInput): Option {
  const { spec, data, tokens: t } = input;
  const { labels = false, xAxis, yAxis } = spec.display ?? {};
  const e = encoded(spec, data);
  const y = e.y[0] ?? -1;
  const time = isTime(data, e.x);
  const sizeOf = pointSizes(data, e.size);
  const shown = seriesOf(data, { ...e, y: [y] });
  const names = shown.map((s) => s.name);
  const colors =
    e.series >= 0 ? valueColors(input, e.series, names) : colorsInOrder(t, [styleOf(spec, data, y)?.color]);
  const legend =
    shown.length > 1
      ? legendOf(
          input,
          names.map((name) => ({ name })),
        )
      : undefined;
  const times = time ? data.rows.map((row) => timeAt(data, row[e.x], e.x) ?? 0).sort((a, b) => a - b) : [];
  const span = (times.at(-1) ?? 0) - (times[0] ?? 0);
  const axis = (at: number, options: AxisOptions | undefined) => ({
    type: 'value',
    scale: true,
    ...axisTitle(t, options?.title || measureName(data, at)),
    ...axisRange(options),
    ...axisStyle(t),
    axisLine: { show: false },
    axisLabel: {
      ...axisStyle(t).axisLabel,
      formatter: (v: number) =>
        isIdentifierColumn(data, at)
          ? String(v)
          : formatted(at === y || !spec.format ? spec : { ...spec, format: {} }, v, true),
    },
  });
  return {
    ...baseOption(t),
    grid: gridOption({ left: 8, right: 18, top: 16, bottom: legend?.bottom ?? 6 }),
    legend: legend?.legend,
    tooltip: {
      ...tooltipStyle(t),
      formatter: (p: { data: { row: number } }) => {
        const row = data.rows[p.data.row] ?? [];
        return tooltipHtml(
          labelOf(data, row, e.label >= 0 ? e.label : e.x),
          [e.x, y, e.size]
            .filter((at) => at >= 0)
            .map(
              (at) =>
                `${measureName(data, at)}: ${(isIdentifierColumn(data, at) ? labelOf : amountOf)(data, row, at)}`,
            ),
        );
      },
    },
    xAxis: {
      ...axis(e.x, xAxis),
      type: time ? 'time' : 'value',
      ...(time && {
        axisLabel: { ...axisStyle(t).axisLabel, formatter: (tick: number) => tickLabel(tick, span) },
      }),
    },
    yAxis: axis(y, yAxis),
    series: shown.map((s, i) => ({
      type: 'scatter',
      name: s.name,
      data: s.rows.map((row) => {
        const cells = data.rows[row] ?? [];
        const value = [time ? timeAt(data, cells[e.x], e.x) : numberAt(cells, e.x), numberAt(cells, y)];
        const faded = isFaded(input, cells) && { itemStyle: { opacity: FADED / 2 } };
        return { value, at: value, row, symbolSize: sizeOf(cells), ...faded };
      }),
      itemStyle: { color: colors[i], opacity: 0.7 },
      label: {
        show: labels,
        position: 'top',
        color: t['text-2'],
        fontSize: 11,
        formatter: ({ data: { row } }: { data: { row: number } }) =>
          e.label >= 0
            ? labelOf(data, data.rows[row] ?? [], e.label)
            : formatted(spec, numberAt(data.rows[row] ?? [], y), true),
      },
      labelLayout: labels ? { hideOverlap: true } : undefined,
      cursor: cursorOf(input),
    })),
  };
}

/** Returns the slices of a pie, largest first, with the combined Other slice last. */
function slices(data: ResultData, x: number, y: number) {
  const isLast = ({ row }: { row: number }) => Number(isOther(data, data.rows[row]?.[x]));
  return data.rows
    .map((row, i) => ({
      name: labelOf(data, row, x),
      value: numberAt(row, y) ?? 0,
      row: i,
    }))
    .sort((a, b) => isLast(a) - isLast(b) || b.value - a.value);
}

/** The space between a pie and its labels. */
const LEADER_PX = 22;

/** Builds the option of a Pie: a ring labeled with names and shares. */
export function pieOption(input: ChartInput): Option {
  const { spec, data, tokens: t } = input;
  const e = encoded(spec, data);
  const list = slices(data, e.x, e.y[0] ?? -1);
  const colors = valueColors(
    input,
    e.x,
    list.map((s) => s.name),
  );
  // A narrow chart leaves room for the labels on both sides.
  const radius = Math.min(input.height * 0.35, input.width * 0.24);
  const sum = list.reduce((total, s) => total + s.value, 0) || 1;
  return {
    ...baseOption(t),
    tooltip: {
      ...tooltipStyle(t),
      formatter: (p: { name: string; value: number }) =>
        tooltipHtml(p.name, [`${withUnit(spec, p.value)}, ${percent(p.value / sum)}`]),
    },
    series: [
      {
        type: 'pie',
        // Render no slices if the total is zero.
        stillShowZeroSum: false,
        showEmptyCircle: false,
        radius: [radius * 0.6, radius],
        center: ['50%', '52%'],
        startAngle: 90,
        cursor: cursorOf(input),
        label: {
          color: t['text-2'],
          fontSize: 11,
          formatter: (p: { name: string; value: number }) => {
            const parts = [p.name, percent(p.value / sum)];
            const fits = textWidth(parts.join(' '), 11) <= input.width / 2 - radius - LEADER_PX;
            return parts.join(fits ? ' ' : '\n');
          },
        },
        labelLine: { lineStyle: { color: t['line-2'] }, length: 8, length2: 6 },
        data: list.map((s, i) => ({
          ...s,
          itemStyle: {
            color: colors[i],
            borderColor: t.surface,
            borderWidth: 1,
            opacity: isFaded(input, data.rows[s.row] ?? []) ? FADED : 1,
          },
        })),
      },
    ],
  };
}
