import type { EChartsCoreOption } from 'echarts/core';
import type { ChartSpec } from '../../api/types.ts';
import type { Tokens } from '../../ui/theme.ts';
import type { ColorMemory } from './colors.ts';
import { formatted, numberAt, type RenderSpec, type ResultData } from './data.ts';
import { specOf } from './measures.ts';
import { textWidth } from './textWidth.ts';

/** The inputs of a chart's option builder. */
export interface ChartInput {
  spec: RenderSpec;
  data: ResultData;
  tokens: Tokens;
  dark: boolean;
  width: number;
  height: number;
  /** Whether a row of `data` is selected; undefined if nothing is. */
  isSelected?: ((row: unknown[]) => boolean) | undefined;
  /** Whether a click on a mark has an effect. */
  clickable?: boolean;
  colors?: ColorMemory | undefined;
  /** The chart's data without the dashboard filters, for the comparison line. */
  unfiltered?: ResultData | undefined;
}

/** An ECharts data item with its row index, so that a click can be mapped to the row. */
export interface Mark {
  value: unknown;
  row: number;
  /** The axis coordinates of the mark's end. */
  at?: number[];
  itemStyle?: Record<string, unknown>;
}

export type Option = EChartsCoreOption & { series: Record<string, unknown>[] };

export type AxisOptions = NonNullable<NonNullable<ChartSpec['display']>['xAxis']>;

/** The opacity of the marks outside a selection. */
export const FADED = 0.3;

/** Whether there is a selection, and it excludes this row. */
export const isFaded = ({ isSelected }: ChartInput, row: unknown[]) =>
  isSelected !== undefined && !isSelected(row);

export const cursorOf = ({ clickable }: ChartInput) => (clickable ? 'pointer' : 'default');

/** Builds a grid whose margins surround the labels and titles of the axes. */
export const gridOption = (margins: Record<'left' | 'right' | 'top' | 'bottom', number>) => ({
  ...margins,
  outerBoundsMode: 'same',
  outerBoundsContain: 'all',
});

export const axisTitle = (t: Tokens, title: string | undefined) =>
  title
    ? {
        name: title,
        nameLocation: 'middle',
        nameGap: 8,
        nameTextStyle: { color: t['text-2'], fontSize: 11, textMargin: 6 },
      }
    : {};

export const axisRange = ({ min, max }: AxisOptions = {}) => ({
  ...(min != null && { min }),
  ...(max != null && { max }),
});

export const FONT = 'Inter, system-ui, sans-serif';

export const axisStyle = (t: Tokens) => ({
  axisLine: { lineStyle: { color: t['line-2'] } },
  axisTick: { show: false },
  axisLabel: { color: t['text-3'], fontSize: 11, hideOverlap: true },
  splitLine: { lineStyle: { color: t.line } },
});

export const tooltipStyle = (t: Tokens) => ({
  backgroundColor: t.surface,
  borderColor: t['line-2'],
  textStyle: { color: t.text, fontSize: 12, fontFamily: FONT },
  padding: [6, 10],
  confine: true,
  transitionDuration: 0,
});

/** Options shared by all charts. Animation is off so that values are readable at once. */
export const baseOption = (t: Tokens) => ({
  animation: false,
  useUTC: true,
  textStyle: { fontFamily: FONT, fontSize: 11, color: t['text-3'] },
  color: t.cat,
});

const ENTITIES: Record<string, string> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};
/** Escapes text for tooltips, which ECharts renders as HTML. */
export const escapeHtml = (text: string) => text.replace(/[&<>"']/g, (c) => ENTITIES[c] ?? c);

/** Builds the HTML of a tooltip: a bold title followed by lines. */
export const tooltipHtml = (head: string, lines: string[]) =>
  `<b>${escapeHtml(head)}</b>${lines.map((line) => `<br>${escapeHtml(line)}`).join('')}`;

/**
 * Returns a round step (1, 2, 2.5 or 5 times a power of ten) that splits a range into at most `count` parts.
 */
export function niceStep(min: number, max: number, count: number): number {
  const rough = (max - min || Math.abs(max) || 1) / count;
  const power = 10 ** Math.floor(Math.log10(rough));
  const factor = [1, 2, 2.5, 5, 10].find((f) => f * power >= rough * 0.999) ?? 10;
  return factor * power;
}

/**
 * Builds the value axis of the columns `ys`, with integer ticks for integers and five ticks for percentages.
 */
export function measureAxis(input: ChartInput, ys: number[], options: AxisOptions | undefined) {
  const { data, tokens: t } = input;
  const spec: RenderSpec = input.spec.display?.percent
    ? { ...input.spec, format: { kind: 'Percent' } }
    : specOf(input.spec, data, ys[0] ?? -1);
  const share = spec.format?.kind === 'Percent';
  const whole =
    !share &&
    ys.every((y) =>
      data.rows.every((row) => {
        const value = numberAt(row, y);
        return value === null || Number.isInteger(value);
      }),
    );
  return {
    type: 'value',
    ...axisStyle(t),
    axisLine: { show: false },
    splitNumber: share ? 5 : 4,
    ...(whole && { minInterval: 1 }),
    // End a percentage axis at 100%. Null lets ECharts choose the maximum.
    ...(share && { max: ({ max }: { max: number }) => (max > 0.8 && max <= 1 + 1e-9 ? 1 : null) }),
    ...axisRange(options),
    ...axisTitle(t, options?.title),
    axisLabel: { ...axisStyle(t).axisLabel, formatter: (v: number) => formatted(spec, v, true) },
  };
}

/** Returns the text color, dark or white, that is readable on a background (`#rrggbb`). */
export function textColorOn(color: string | undefined): string {
  const [r = 0, g = 0, b = 0] =
    (color ?? '').match(/[\da-f]{2}/gi)?.map((part) => Number.parseInt(part, 16)) ?? [];
  return r * 0.299 + g * 0.587 + b * 0.114 > 150 ? '#171b22' : '#ffffff';
}

const LEGEND_ROW_PX = 21;
const LEGEND_GAP_PX = 10;
/** The width of an entry's icon, with the space before its text. */
const LEGEND_ICON_PX = 15;

/**
 * Builds the legend below a chart, and returns the bottom margin that it needs. It wraps, and scrolls only if it
 * would take over a third of the chart.
 */
export function legendOf({ tokens: t, width, height }: ChartInput, entries: { name: string }[]) {
  const room = width - 26;
  let [rows, used] = [1, 0];
  for (const { name } of entries) {
    const own = LEGEND_ICON_PX + textWidth(name, 11);
    if (used > 0 && used + own > room) [rows, used] = [rows + 1, 0];
    used += own + LEGEND_GAP_PX;
  }
  const wraps = rows === 1 || rows * LEGEND_ROW_PX <= height / 3;
  const legend = {
    type: wraps ? 'plain' : 'scroll',
    data: entries,
    bottom: 4,
    left: 8,
    width: room + 4,
    itemWidth: 10,
    itemHeight: 8,
    itemGap: LEGEND_GAP_PX,
    icon: 'roundRect',
    textStyle: { color: t['text-2'], fontSize: 11 },
    pageTextStyle: { color: t['text-3'] },
    pageIconColor: t['text-2'],
  };
  return { legend, bottom: 30 + (wraps ? rows - 1 : 0) * LEGEND_ROW_PX };
}
