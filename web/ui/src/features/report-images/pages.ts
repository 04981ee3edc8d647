import type { DashboardSpec } from '../../api/types.ts';
import { usesECharts } from '../charts/build.ts';
import type { ColorMemory } from '../charts/colors.ts';
import type { RenderSpec } from '../charts/data.ts';
import { planChart } from '../charts/plan.ts';
import { text, truncate } from '../charts/svgText.ts';
import { layoutOn } from '../dashboard-model/layout.ts';
import {
  type ChartRows,
  cardSvg,
  fittedColumns,
  heightNeeded,
  LIGHT,
  linesIn,
  linesOf,
  rankingHeight,
  tableCards,
  textHeight,
  textSvg,
} from './card.ts';
import { GAP, gridPages, ROW } from './gridPages.ts';
import { columnsOf } from './table.ts';

/** A4 landscape, at a width that matches a dashboard on a typical screen. */
const WIDTH = 1240;
const HEIGHT = 876;
const MARGIN = 24;
const HEADING = 52;
export const CONTENT = WIDTH - 2 * MARGIN;
const ROOM = HEIGHT - 2 * MARGIN;

const COLUMN = (CONTENT + GAP) / 12;

const CHART_PX = 328;
const BIG_NUMBER_PX = 88;
/**
 * The maximum width of the text between charts. That text has a larger font and short lines, for readability.
 */
const READING_PX = 840;
const READING_SCALE = 1.25;
/** The fewest rows of a table that are placed at the bottom of a page before it continues on the next. */
const ROWS_MIN = 3;
/** The most rows of a table in a single, unpaged image. */
export const IMAGE_ROWS_MAX = 50;
/** The most rows of a dashboard table that the appendix pages show, and of a pivot table in any document. */
export const APPENDIX_ROWS = 1_000;
const NO_ROWS: ChartRows = { columns: [], rows: [] };

/** The content and layout of a report, as the Java server sends it. */
export interface RenderRequest {
  title: string;
  /** The line below the title: the active filters and the time of the data. */
  note: string;
  spec: Pick<DashboardSpec, 'layout' | 'tabs'> & { charts: RenderSpec[] };
  /** The locale of numbers and dates, such as `de-DE`. */
  locale?: string | null;
  /** The grain to which the dashboard is switched. The charts are as they are stored. */
  grain?: string | null;
  /** Whether to stack the charts at their natural heights instead of using the dashboard layout. */
  flow: boolean;
  /** Query results by chart name. */
  answers: Record<string, ChartRows>;
  /** Whether to render fixed-size pages instead of a single image. */
  paged: boolean;
  /** Receives the notices on each card. */
  onNotices?: (chart: RenderSpec, notices: string[]) => void;
  /** Gives a value the same color on all cards. */
  colors?: ColorMemory;
}

export interface Page {
  width: number;
  height: number;
  svg: string;
}

interface Block {
  x: number;
  y: number;
  h: number;
  svg: string;
}

export const cardWidth = ({ w }: { w: number }) => Math.round(w * COLUMN - GAP);

/** Renders the charts of a tab at their dashboard positions, on pages. */
function gridBlocks({ spec, answers, paged, onNotices, colors }: RenderRequest, tab: string): Block[][] {
  const cards = layoutOn(spec as DashboardSpec, tab).flatMap((item, i) => {
    const chart = spec.charts.find((other) => other.name === item.chart);
    if (!chart) return [];
    const [result, width] = [answers[chart.name] ?? NO_ROWS, cardWidth(item)];
    const needs = heightNeeded(chart, result, width, ROOM - HEADING);
    const h = Math.min(item.h, Math.floor((ROOM - HEADING + GAP) / ROW));
    return {
      ...item,
      h,
      spec: chart,
      result,
      width,
      id: `${tab}c${i}`,
      flexible: usesECharts(chart.type),
      // A ranking does not shrink if it would lose bars that the dashboard shows.
      needs: Math.max(needs, Math.min(h * ROW - GAP, rankingHeight(chart, result, width))),
    };
  });
  const pages = gridPages(cards, (page) => (paged ? ROOM - (page === 0 ? HEADING : 0) : Infinity));
  return (pages.length > 0 ? pages : [[]]).map((page) =>
    page.map(({ card, top, height }) => {
      const listener = (notices: string[]) => onNotices?.(card.spec, notices);
      const svg = cardSvg(card.spec, card.result, card.width, height, card.id, listener, colors);
      return { x: Math.round(card.x * COLUMN), y: top, h: height, svg };
    }),
  );
}

/** Stacks blocks vertically and tracks the space that is left on the current page. */
class Column {
  readonly blocks: Block[] = [];
  private y = 0;
  private page = 0;
  private height = ROOM - HEADING;

  constructor(private readonly paged: boolean) {}

  get left() {
    return this.paged ? this.page + this.height - this.y : Number.POSITIVE_INFINITY;
  }

  add(h: number, svg: string) {
    if (h > this.left && this.y > this.page) {
      this.page = this.y;
      this.height = ROOM;
    }
    this.blocks.push({ x: 0, y: this.y, h, svg });
    this.y += h + GAP;
  }
}

/** Stacks the charts vertically. Text and tables continue over as many pages as they need. */
function flowBlocks({ title, spec, answers, paged, onNotices, colors }: RenderRequest): Block[] {
  const column = new Column(paged);
  spec.charts.forEach((chart, i) => {
    const result = answers[chart.name] ?? NO_ROWS;
    const empty = result.error || result.rows.length === 0;
    if (chart.type === 'Text') addText(chart, i === 0 ? title : '', column);
    else if (chart.type === 'Table' && !empty) addTable(chart, result, paged, column);
    else if (chart.type === 'PivotTable' && !empty) {
      const table = fittedColumns(chart, result, CONTENT - 2, paged ? APPENDIX_ROWS : IMAGE_ROWS_MAX);
      onNotices?.(chart, table.notices);
      addRows(chart, table, column);
    } else {
      const usual = chart.type === 'BigNumber' || empty ? BIG_NUMBER_PX : CHART_PX;
      const h = Math.max(usual, heightNeeded(chart, result, CONTENT, ROOM));
      column.add(
        h,
        cardSvg(chart, result, CONTENT, h, `c${i}`, (notices) => onNotices?.(chart, notices), colors),
      );
    }
  });
  return column.blocks;
}

/** Adds a text block. A leading heading that equals the page title `above` is omitted. */
function addText(chart: RenderSpec, above: string, column: Column) {
  const lines = linesOf(chart.text ?? '', READING_PX, READING_SCALE);
  if (lines[0]?.bold && lines[0].content === above) lines.shift();
  for (let from = 0; from < lines.length;) {
    const fits = linesIn(column.left, READING_SCALE);
    const count = Math.min(lines.length - from, fits > 0 ? fits : linesIn(ROOM, READING_SCALE));
    const part = lines.slice(from, from + count);
    // Do not leave a heading at the bottom of a page.
    if (part.length > 1 && from + count < lines.length && part.at(-1)?.bold) part.pop();
    column.add(textHeight(part.length, READING_SCALE), textSvg(part, READING_SCALE));
    from += part.length;
  }
}

function addTable(chart: RenderSpec, result: ChartRows, paged: boolean, column: Column) {
  const { spec, data, notices, notes } = planChart(chart, result, paged ? {} : { rowsMax: IMAGE_ROWS_MAX });
  addRows(chart, { columns: columnsOf(spec, data), notices, notes }, column);
}

/** Adds the rows of a table or pivot table, with its header on each page. */
function addRows(chart: RenderSpec, table: ReturnType<typeof fittedColumns>, column: Column) {
  const { heightOf, rowsIn, svgOf } = tableCards(chart, table, CONTENT);
  const all = table.columns[0]?.cells.length ?? 0;
  for (let from = table.columns[0]?.subtitles ?? 0; from < all;) {
    const rest = all - from;
    const fits = rowsIn(column.left);
    const count = Math.min(rest, fits >= Math.min(rest, ROWS_MIN) ? fits : Math.max(1, rowsIn(ROOM)));
    column.add(heightOf(count), svgOf(from, from + count));
    from += count;
  }
}

/** Splits blocks into pages. A block that does not fit starts a new page. */
function paginate(blocks: Block[], paged: boolean): Block[][] {
  const pages: Block[][] = [[]];
  let start = 0;
  let height = ROOM - HEADING;
  for (const block of blocks) {
    if (paged && block.y + block.h - start > height && block.y > start) {
      pages.push([]);
      start = block.y;
      height = ROOM;
    }
    pages.at(-1)?.push({ ...block, y: block.y - start });
  }
  return pages;
}

function pageSvg(blocks: Block[], heading: string, height: number): Page {
  const top = MARGIN + (heading ? HEADING : 0);
  const body = blocks.map((p) => `<g transform="translate(${MARGIN + p.x} ${top + p.y})">${p.svg}</g>`);
  return {
    width: WIDTH,
    height,
    svg:
      `<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}">` +
      `<rect width="${WIDTH}" height="${height}" fill="${LIGHT.surface}"/>${heading}${body.join('')}</svg>`,
  };
}

/** Renders a report as pages, or as a single image. */
export function pagesOf(request: RenderRequest): Page[] {
  const { title, note, spec, flow, paged } = request;
  const tabs = flow || !spec.tabs?.length ? [{ name: '', title: '' }] : spec.tabs;
  const parts = tabs.flatMap((tab) => {
    const heading = tab.title ? `${title}: ${tab.title}` : title;
    const pages = flow ? paginate(flowBlocks(request), paged) : gridBlocks(request, tab.name);
    return pages.map((page, i) => ({ page, heading: i === 0 ? heading : '' }));
  });
  return parts.map(({ page, heading }) => {
    const end = Math.max(0, ...page.map((block) => block.y + block.h));
    const head =
      heading &&
      text(MARGIN, MARGIN + 18, truncate(heading, CONTENT, 20, true), {
        size: 20,
        bold: true,
        fill: LIGHT.text,
      }) + text(MARGIN, MARGIN + 37, truncate(note, CONTENT), { fill: LIGHT['text-3'] });
    return pageSvg(page, head, paged ? HEIGHT : end + 2 * MARGIN + (heading ? HEADING : 0));
  });
}

/** Numbers the pages of a document that has several. */
export const numbered = (pages: Page[]): Page[] =>
  pages.map((page, i) => {
    const style = { size: 10, fill: LIGHT['text-3'], end: true };
    const foot =
      pages.length > 1 ? text(WIDTH - MARGIN, HEIGHT - 8, `${i + 1} / ${pages.length}`, style) : '';
    return { ...page, svg: `${page.svg.slice(0, -'</svg>'.length)}${foot}</svg>` };
  });
