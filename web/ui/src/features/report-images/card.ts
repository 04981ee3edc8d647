import { init, use } from 'echarts/core';
import { SVGRenderer } from 'echarts/renderers';
import { polyline } from '../../ui/polyline.ts';
import tokens from '../../ui/tokens.json';
import { heightOfBars } from '../charts/barOption.ts';
import { caption, downsample, splitUnit, trendOf } from '../charts/bigNumberText.ts';
import { buildOption, usesECharts } from '../charts/build.ts';
import { encoded, measureText, numberAt, type RenderSpec, type ResultData } from '../charts/data.ts';
import { markdownBlocks } from './markdownBlocks.ts';
import '../charts/engine.ts';
import '../charts/mapBundle.ts';
import '../charts/moreEngine.ts';
import type { ColorMemory } from '../charts/colors.ts';
import { describeFilters } from '../charts/describeFilters.ts';
import { pivotFields } from '../charts/pivot.ts';
import { type ChartPlan, planChart } from '../charts/plan.ts';
import { noticeLines, noticesHeight, noticesSvg } from '../charts/svgNotices.ts';
import { text, wrap } from '../charts/svgText.ts';
import { asTable } from '../charts/tableColumns.ts';
import { textWidth } from '../charts/textWidth.ts';
import { pivotHeadRows } from './pivotColumns.ts';
import { columnsOf, columnsThatFit, HEAD_PX, ROW_PX, tableSvg } from './table.ts';

use([SVGRenderer]);

/** Report images go into documents, so they always use the light theme. */
export const LIGHT = tokens.light;

const TITLE_PX = 34;
const PADDING = 12;
const LINE_PX = 18;
const SMALL_LINE_PX = 14;
/** A pivot table is scaled down to this fraction of its size before it loses columns. */
const PIVOT_SCALE_MIN = 0.8;
const INDENT_PX = 8;
const INDENT_LEVELS_MAX = 6;

/** The rows of a chart, or the error of its query. */
export interface ChartRows extends ResultData {
  error?: string;
}

/**
 * Strips browser-only markup from ECharts' SVG, and derives element IDs from `id` so that output is
 * reproducible.
 */
const cleanSvg = (svg: string, id: string) =>
  svg
    .replace(/<style[^>]*>[\s\S]*?<\/style>/g, '')
    .replace(/ (class|ecmeta_\w+|pointer-events)="[^"]*"/g, '')
    // Java renders a zero-width stroke as a hairline, so remove such strokes.
    .replace(/<[^>]* stroke-width="0"[^>]*>/g, (tag) => tag.replace(/ stroke(-width)?="[^"]*"/g, ''))
    .replace(/zr\d+-/g, `${id}-`);

function echartsSvg(
  { spec, data }: ChartPlan,
  width: number,
  height: number,
  id: string,
  colors?: ColorMemory,
) {
  const option = buildOption({ spec, data, tokens: LIGHT, dark: false, width, height, colors });
  if (!option) return '';
  const instance = init(null, null, { renderer: 'svg', ssr: true, width, height });
  try {
    instance.setOption(option);
    return cleanSvg(instance.renderToSVGString(), id);
  } finally {
    instance.dispose();
  }
}

const captionLines = (plan: ChartPlan, width: number) => wrap(caption(plan), width - 2 * PADDING, 11);

function bigNumberSvg(plan: ChartPlan, width: number): string {
  const { spec, data } = plan;
  const [first = []] = data.rows;
  const at = encoded(spec, data).value;
  const value = numberAt(first, at);
  const { number, unit } =
    value === null ? { number: measureText(spec, first, at), unit: '' } : splitUnit(spec, value);
  const room = width - 2 * PADDING - (unit ? textWidth(unit, 13) + 4 : 0);
  const size = Math.max(8, Math.floor(Math.min(24, (24 * room) / textWidth(number, 24, true))));
  const end = PADDING + textWidth(number, size, true);
  const line = downsample(trendOf(spec, data));
  const parts = [
    text(PADDING, 22, number, { size, bold: true, fill: value === null ? LIGHT['text-3'] : LIGHT.text }),
  ];
  if (unit) parts.push(text(end + 4, 22, unit, { size: 13, fill: LIGHT['text-3'] }));
  const free = width - end - (unit ? textWidth(unit, 13) + 4 : 0) - 2 * PADDING;
  if (line.length > 1 && free >= 40) {
    const w = Math.min(72, free);
    parts.push(
      `<polyline transform="translate(${(width - PADDING - w).toFixed(1)} 2)" points="${polyline(line, w, 24)}" fill="none" stroke="${LIGHT.cat[0]}" stroke-width="1.4" stroke-linejoin="round"/>`,
    );
  }
  const below = captionLines(plan, width).map((content, i) =>
    text(PADDING, 39 + i * SMALL_LINE_PX, content, { size: 11, fill: LIGHT['text-3'] }),
  );
  return parts.concat(below).join('');
}

/** Lays out the first rows of a table or pivot table, and those of its columns that fit `width`. */
export function fittedColumns(spec: RenderSpec, data: ResultData, width: number, rowsMax: number) {
  let plan = planChart(spec, data, { rowsMax });
  let columns = columnsOf(plan.spec, plan.data);
  const room = spec.type === 'PivotTable' ? width / PIVOT_SCALE_MIN : width;
  const fit = columnsThatFit(columns, room);
  if (fit < columns.length && spec.type === 'PivotTable') {
    // The totals are kept, and can be wider than the columns that they displace.
    for (let columnsMax = fit - pivotFields(spec, data).rows.length; ; columnsMax--) {
      plan = planChart(spec, data, { rowsMax, columnsMax });
      columns = columnsOf(plan.spec, plan.data);
      if (columnsMax <= 1 || columnsThatFit(columns, room) === columns.length) break;
    }
  } else if (fit < columns.length) {
    plan.notices.push(`Showing the first ${fit} of ${columns.length} columns.`);
    columns = columns.slice(0, fit);
  }
  return { columns, notices: plan.notices, notes: plan.notes };
}

/** Lays out the part of a table or pivot table that fits the card, leaving `reserved` pixels at the bottom. */
function fittedTable(spec: RenderSpec, data: ResultData, width: number, height: number, reserved: number) {
  const subtitles = spec.type === 'PivotTable' ? pivotHeadRows(spec, data) - 1 : 0;
  const rowsMax = Math.max(0, Math.floor((height - HEAD_PX - reserved) / ROW_PX) - subtitles);
  const table = fittedColumns(spec, data, width, rowsMax);
  return { ...table, lines: noticeLines(table, width) };
}

/** Receives the notices that a card shows. */
export type NoticeListener = (notices: string[]) => void;

function rowsSvg(
  spec: RenderSpec,
  data: ResultData,
  width: number,
  height: number,
  onNotices?: NoticeListener,
): string {
  // The height reserved for notices. Reserving it displaces table rows, which can add another notice, so it
  // is found by iteration.
  let reserved = 0;
  let table = fittedTable(spec, data, width, height, reserved);
  while (noticesHeight(table.lines) > reserved) {
    reserved = noticesHeight(table.lines);
    table = fittedTable(spec, data, width, height, reserved);
  }
  onNotices?.(table.notices);
  const rows = table.columns[0]?.cells.length ?? 0;
  return (
    tableSvg(table.columns, [table.columns[0]?.subtitles ?? 0, rows], width, LIGHT) +
    noticesSvg(table.lines, height, LIGHT)
  );
}

export interface Line {
  content: string;
  size: number;
  bold: boolean;
  indent: number;
}

/** Lays out Markdown as lines, at `scale` times the card's font size. Scaled text gets paragraph spacing. */
export function linesOf(source: string, width: number, scale = 1): Line[] {
  const lines: Line[] = [];
  const add = (content: string, baseSize = 12, bold = false, indent = 0) => {
    const size = baseSize * scale;
    for (const line of wrap(content, width - 2 * PADDING - indent, size, bold))
      lines.push({ content: line, size, bold, indent });
  };
  for (const block of markdownBlocks(source)) {
    if (scale > 1 && lines.length > 0 && !lines.at(-1)?.bold) add('');
    for (const { text: content, depth, heading } of block) {
      const size = heading === undefined ? 12 : heading === 1 ? 16 : 14;
      add(content, size, heading !== undefined, Math.min(depth, INDENT_LEVELS_MAX) * INDENT_PX);
    }
  }
  return lines;
}

export const textSvg = (lines: Line[], scale = 1) =>
  lines
    .map(({ content, size, bold, indent }, i) =>
      text(PADDING + indent, PADDING + (10 + i * LINE_PX) * scale, content, { size, bold, fill: LIGHT.text }),
    )
    .join('');

/** Returns the height of a number of text lines; `linesIn` is the inverse. */
export const textHeight = (lines: number, scale: number) => lines * LINE_PX * scale + 2 * PADDING;
export const linesIn = (height: number, scale: number) =>
  Math.floor((height - 2 * PADDING) / (LINE_PX * scale));

const noteSvg = (note: string, width: number, fill: string) =>
  wrap(note, width - 2 * PADDING)
    .map((line, i) => text(PADDING, 16 + i * LINE_PX, line, { fill }))
    .join('');

function bodySvg(
  spec: RenderSpec,
  result: ChartRows,
  width: number,
  height: number,
  id: string,
  onNotices?: NoticeListener,
  colors?: ColorMemory,
): string {
  if (result.error) return noteSvg(result.error, width, LIGHT.bad);
  if (result.rows.length === 0) return noteSvg('The query returned no rows.', width, LIGHT['text-3']);
  if (spec.type === 'BigNumber') {
    const plan = planChart(spec, result);
    onNotices?.(plan.notices);
    return bigNumberSvg(plan, width);
  }
  if (!usesECharts(spec.type)) return rowsSvg(spec, result, width, height, onNotices);
  try {
    const plan = planChart(spec, result, { width, height });
    const lines = noticeLines(plan, width);
    const chartSvg = echartsSvg(plan, width, Math.max(1, height - noticesHeight(lines)), id, colors);
    onNotices?.(plan.notices);
    return chartSvg + noticesSvg(lines, height, LIGHT);
  } catch {
    const failure = 'This chart could not be rendered. Its rows are shown instead.';
    const warning = noteSvg(failure, width, LIGHT.warn);
    return `${warning}<g transform="translate(0 26)">${rowsSvg({ ...asTable(spec), encoding: {} }, result, width, height - 26, (notices) => onNotices?.([failure, ...notices]))}</g>`;
  }
}

/** Lays out the title, subtitle and own filters of a card. They wrap, so that none is cut. */
function headOf(spec: RenderSpec, width: number) {
  const small = spec.type === 'BigNumber';
  const size = small ? 12 : 13;
  const room = width - 2 * PADDING;
  const titles = wrap(spec.title ?? spec.name, room, size, !small);
  const end = PADDING + textWidth(titles.at(-1) ?? '', size, !small) + 8;
  const subtitle = small ? '' : (spec.subtitle ?? '');
  const beside = end + textWidth(subtitle) <= width - PADDING;
  const below = [beside ? '' : subtitle, describeFilters(spec, spec.titles).join(' · ')]
    .filter(Boolean)
    .flatMap((content) => wrap(content, room, 11));
  const lastTitle = 21 + (titles.length - 1) * LINE_PX;
  const muted = LIGHT['text-3'];
  const svg = [
    ...titles.map((content, i) =>
      text(PADDING, 21 + i * LINE_PX, content, {
        size,
        bold: !small,
        fill: small ? LIGHT['text-2'] : LIGHT.text,
      }),
    ),
    beside && subtitle ? text(end, lastTitle, subtitle, { fill: muted }) : '',
    ...below.map((content, i) =>
      text(PADDING, lastTitle + 1 + (i + 1) * SMALL_LINE_PX, content, { size: 11, fill: muted }),
    ),
  ].join('');
  return { svg, height: (small ? 30 : TITLE_PX) + lastTitle - 21 + below.length * SMALL_LINE_PX };
}

/** Renders a card's border and head around a body, which gets the remaining size. */
function frame(
  spec: RenderSpec,
  width: number,
  height: number,
  body: (width: number, height: number) => string,
) {
  const head = headOf(spec, width);
  const [w, h] = [width - 2, Math.max(1, height - head.height - 2)];
  return (
    `<rect x="0.5" y="0.5" width="${width - 1}" height="${height - 1}" rx="6" fill="${LIGHT.surface}" stroke="${LIGHT['line-2']}"/>` +
    `${head.svg}<svg x="1" y="${head.height}" width="${w}" height="${h}" viewBox="0 0 ${w} ${h}">${body(w, h)}</svg>`
  );
}

/** The least height of a chart below the head of its card. */
const PLOT_PX_MIN = 60;

/** Returns the height that a card needs to cut nothing. A pivot table needs none if it exceeds `max`. */
export function heightNeeded(spec: RenderSpec, result: ChartRows, width: number, max: number): number {
  if (spec.type === 'Text') return 0;
  const head = headOf(spec, width).height + 2;
  if (result.error || result.rows.length === 0) return head + LINE_PX + 8;
  if (spec.type === 'BigNumber')
    return head + 32 + captionLines(planChart(spec, result), width - 2).length * SMALL_LINE_PX;
  if (spec.type !== 'PivotTable') return head + PLOT_PX_MIN;
  const table = fittedColumns(spec, result, width - 2, Math.floor(max / ROW_PX));
  const needed =
    head +
    HEAD_PX +
    (table.columns[0]?.cells.length ?? 0) * ROW_PX +
    noticesHeight(noticeLines(table, width - 2)) +
    4;
  return needed <= max ? needed : 0;
}

/** Returns the height below which the card of a horizontal bar chart loses bars; 0 for other charts. */
export function rankingHeight(spec: RenderSpec, { rows }: ChartRows, width: number): number {
  if (spec.type !== 'Bar' || !spec.horizontal) return 0;
  return headOf(spec, width).height + 2 + heightOfBars(Math.min(rows.length, spec.limit ?? Infinity));
}

/** Renders a chart card as an SVG fragment. `id` must be unique within the enclosing SVG. */
export function cardSvg(
  spec: RenderSpec,
  result: ChartRows,
  width: number,
  height: number,
  id: string,
  onNotices?: NoticeListener,
  colors?: ColorMemory,
): string {
  if (spec.type === 'Text') return textSvg(linesOf(spec.text ?? '', width));
  return frame(spec, width, height, (w, h) => bodySvg(spec, result, w, h, id, onNotices, colors));
}

/** The cards of a long table or pivot table, one for each page. Each repeats the header and the notices. */
export function tableCards(spec: RenderSpec, table: ReturnType<typeof fittedColumns>, width: number) {
  const lines = noticeLines(table, width - 2);
  const subtitles = table.columns[0]?.subtitles ?? 0;
  const fixed =
    headOf(spec, width).height +
    HEAD_PX +
    subtitles * ROW_PX +
    2 +
    (lines.length > 0 ? noticesHeight(lines) + 4 : 0);
  const heightOf = (rows: number) => fixed + rows * ROW_PX;
  return {
    heightOf,
    rowsIn: (height: number) => Math.floor((height - fixed) / ROW_PX),
    svgOf: (from: number, to: number) =>
      frame(
        spec,
        width,
        heightOf(to - from),
        (w, h) => tableSvg(table.columns, [from, to], w, LIGHT) + noticesSvg(lines, h, LIGHT),
      ),
  };
}
