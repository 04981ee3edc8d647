import { init, use } from 'echarts/core';
import { SVGRenderer } from 'echarts/renderers';
import type { ChartSpec } from '../../api/types.ts';
import { polyline } from '../../ui/polyline.ts';
import tokens from '../../ui/tokens.json';
import { caption, downsample, splitUnit, trendOf } from '../charts/bigNumberText.ts';
import { buildOption, usesECharts } from '../charts/build.ts';
import { encoded, measureText, numberAt, type ResultData } from '../charts/data.ts';
import { markdownBlocks } from './markdownBlocks.ts';
import '../charts/engine.ts';
import '../charts/mapBundle.ts';
import '../charts/moreEngine.ts';
import type { ColorMemory } from '../charts/colors.ts';
import { pivotFields } from '../charts/pivot.ts';
import { type ChartPlan, planChart } from '../charts/plan.ts';
import { noticeLines, noticesHeight, noticesSvg } from '../charts/svgNotices.ts';
import { text, textWidth, truncate, wrap } from '../charts/svgText.ts';
import { pivotHeadRows } from './pivotColumns.ts';
import { columnsOf, columnsThatFit, HEAD_PX, ROW_PX, tableSvg } from './table.ts';

use([SVGRenderer]);

/** Report images go into documents, so they always use the light theme. */
export const LIGHT = tokens.light;

const TITLE_PX = 34;
const PADDING = 12;
const LINE_PX = 18;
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

function bigNumberSvg(plan: ChartPlan, width: number): string {
  const { spec, data } = plan;
  const [first = []] = data.rows;
  const at = encoded(spec, data).value;
  const value = numberAt(first, at);
  const { number, unit } =
    value === null ? { number: measureText(spec, first, at), unit: '' } : splitUnit(spec, value);
  const end = PADDING + textWidth(number, 24, true);
  const line = downsample(trendOf(spec, data));
  const parts = [
    text(PADDING, 22, number, { size: 24, bold: true, fill: value === null ? LIGHT['text-3'] : LIGHT.text }),
  ];
  if (unit) parts.push(text(end + 4, 22, unit, { size: 13, fill: LIGHT['text-3'] }));
  const free = width - end - (unit ? textWidth(unit, 13) + 4 : 0) - 2 * PADDING;
  if (line.length > 1 && free >= 40) {
    const w = Math.min(72, free);
    parts.push(
      `<polyline transform="translate(${(width - PADDING - w).toFixed(1)} 2)" points="${polyline(line, w, 24)}" fill="none" stroke="${LIGHT.cat[0]}" stroke-width="1.4" stroke-linejoin="round"/>`,
    );
  }
  const below = wrap(caption(plan), width - 2 * PADDING, 11).map((content, i) =>
    text(PADDING, 40 + i * 12, content, { size: 11, fill: LIGHT['text-3'] }),
  );
  return parts.concat(below).join('');
}

/** Lays out the first rows of a table or pivot table, and those of its columns that fit `width`. */
export function fittedColumns(spec: ChartSpec, data: ResultData, width: number, rowsMax: number) {
  let plan = planChart(spec, data, { rowsMax });
  let columns = columnsOf(plan.spec, plan.data);
  const fit = columnsThatFit(columns, width);
  if (fit < columns.length && spec.type === 'PivotTable') {
    // The totals are kept, and can be wider than the columns that they displace.
    for (let columnsMax = fit - pivotFields(spec, data).rows.length; ; columnsMax--) {
      plan = planChart(spec, data, { rowsMax, columnsMax });
      columns = columnsOf(plan.spec, plan.data);
      if (columnsMax <= 1 || columnsThatFit(columns, width) === columns.length) break;
    }
  } else if (fit < columns.length) {
    plan.notices.push(`Showing the first ${fit} of ${columns.length} columns.`);
    columns = columns.slice(0, fit);
  }
  return { columns, notices: plan.notices };
}

/** Lays out the part of a table or pivot table that fits the card, leaving `reserved` pixels at the bottom. */
function fittedTable(spec: ChartSpec, data: ResultData, width: number, height: number, reserved: number) {
  const subtitles = spec.type === 'PivotTable' ? pivotHeadRows(spec, data) - 1 : 0;
  const rowsMax = Math.max(0, Math.floor((height - HEAD_PX - reserved) / ROW_PX) - subtitles);
  const table = fittedColumns(spec, data, width, rowsMax);
  return { ...table, lines: noticeLines(table.notices, width) };
}

/** Receives the notices that a card shows. */
export type NoticeListener = (notices: string[]) => void;

function rowsSvg(
  spec: ChartSpec,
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
  spec: ChartSpec,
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
    const lines = noticeLines(plan.notices, width);
    const chartSvg = echartsSvg(plan, width, Math.max(1, height - noticesHeight(lines)), id, colors);
    onNotices?.(plan.notices);
    return chartSvg + noticesSvg(lines, height, LIGHT);
  } catch {
    const failure = 'This chart could not be rendered. Its rows are shown instead.';
    const warning = noteSvg(failure, width, LIGHT.warn);
    return `${warning}<g transform="translate(0 26)">${rowsSvg({ name: spec.name, type: 'Table' }, result, width, height - 26, (notices) => onNotices?.([failure, ...notices]))}</g>`;
  }
}

/** Renders a card's border and title around `body`. */
export function frame(spec: ChartSpec, width: number, height: number, body: string): string {
  const small = spec.type === 'BigNumber';
  const title = spec.title ?? spec.name;
  const size = small ? 12 : 13;
  // Reserve width for a table's subtitle, so that a long title cannot push out the row count notice that it
  // holds.
  const reserved =
    spec.type === 'Table' && spec.subtitle ? Math.min(textWidth(spec.subtitle) + 9, width / 2) : 0;
  const shown = truncate(title, width - 2 * PADDING - reserved, size, !small);
  const end = PADDING + textWidth(shown, size, !small) + 8;
  const subtitle = small ? '' : truncate(spec.subtitle ?? '', Math.max(0, width - PADDING - end), 12);
  return (
    `<rect x="0.5" y="0.5" width="${width - 1}" height="${height - 1}" rx="6" fill="${LIGHT.surface}" stroke="${LIGHT['line-2']}"/>` +
    text(PADDING, 21, shown, { size, bold: !small, fill: small ? LIGHT['text-2'] : LIGHT.text }) +
    text(end, 21, subtitle, { fill: LIGHT['text-3'] }) +
    body
  );
}

/** Renders a chart card as an SVG fragment. `id` must be unique within the enclosing SVG. */
export function cardSvg(
  spec: ChartSpec,
  result: ChartRows,
  width: number,
  height: number,
  id: string,
  onNotices?: NoticeListener,
  colors?: ColorMemory,
): string {
  if (spec.type === 'Text') return textSvg(linesOf(spec.text ?? '', width));
  const top = spec.type === 'BigNumber' ? 30 : TITLE_PX;
  const room = { width: width - 2, height: height - top - 2 };
  return frame(
    spec,
    width,
    height,
    `<svg x="1" y="${top}" width="${room.width}" height="${room.height}" viewBox="0 0 ${room.width} ${room.height}">${bodySvg(spec, result, room.width, room.height, id, onNotices, colors)}</svg>`,
  );
}

/** Renders the part of a long table that fits on one page. */
export const tableCard = (
  spec: ChartSpec,
  columns: ReturnType<typeof columnsOf>,
  part: [number, number],
  width: number,
  height: number,
) =>
  frame(
    spec,
    width,
    height,
    `<svg x="1" y="${TITLE_PX}" width="${width - 2}" height="${height - TITLE_PX - 2}">${tableSvg(columns, part, width - 2, LIGHT)}</svg>`,
  );

/** Returns how many table rows fit into a card of this height; `heightOf` is the inverse. */
export const rowsIn = (height: number) => Math.floor((height - TITLE_PX - HEAD_PX - 2) / ROW_PX);
export const heightOf = (rows: number) => TITLE_PX + HEAD_PX + rows * ROW_PX + 2;
