import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import type { ColorMemory } from '../charts/colors.ts';
import { planChart } from '../charts/plan.ts';
import { text, truncate } from '../charts/svgText.ts';
import { layoutOn } from '../dashboard-model/layout.ts';
import {
  type ChartRows,
  cardSvg,
  fittedColumns,
  heightOf,
  LIGHT,
  linesIn,
  linesOf,
  rowsIn,
  tableCard,
  textHeight,
  textSvg,
} from './card.ts';
import { columnsOf, type Column as TableColumn } from './table.ts';

/** A4 landscape, at a width that matches a dashboard on a typical screen. */
const WIDTH = 1240;
const HEIGHT = 876;
const MARGIN = 24;
const HEADING = 52;
export const CONTENT = WIDTH - 2 * MARGIN;
const ROOM = HEIGHT - 2 * MARGIN;

/** The height of a dashboard grid row in pixels: 8 for the row plus 12 for the gap. */
const ROW = 20;
const GAP = 12;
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
  spec: Pick<DashboardSpec, 'charts' | 'layout' | 'tabs'>;
  /** Whether to stack the charts at their natural heights instead of using the dashboard layout. */
  flow: boolean;
  /** Query results by chart name. */
  answers: Record<string, ChartRows>;
  /** Whether to render fixed-size pages instead of a single image. */
  paged: boolean;
  /** Receives the notices on each card. */
  onNotices?: (chart: ChartSpec, notices: string[]) => void;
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

/** The size in pixels of a layout item. No card is higher than a page. */
export const cardSize = ({ w, h }: { w: number; h: number }) => ({
  w: Math.round(w * COLUMN - GAP),
  h: Math.min(h * ROW - GAP, ROOM - HEADING),
});

/** Renders the charts of a tab at their dashboard positions. */
function gridBlocks({ spec, answers, onNotices, colors }: RenderRequest, tab: string): Block[] {
  return layoutOn(spec as DashboardSpec, tab).flatMap((item, i) => {
    const chart = spec.charts.find((other) => other.name === item.chart);
    if (!chart) return [];
    const { w, h } = cardSize(item);
    const svg = cardSvg(
      chart,
      answers[chart.name] ?? NO_ROWS,
      w,
      h,
      `${tab}c${i}`,
      (notices) => onNotices?.(chart, notices),
      colors,
    );
    return [{ x: Math.round(item.x * COLUMN), y: item.y * ROW, h, svg }];
  });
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
      const { columns, notices } = fittedColumns(
        chart,
        result,
        CONTENT - 2,
        paged ? APPENDIX_ROWS : IMAGE_ROWS_MAX,
      );
      onNotices?.(chart, notices);
      addRows(chart, columns, notices, column);
    } else {
      const h = chart.type === 'BigNumber' || empty ? BIG_NUMBER_PX : CHART_PX;
      column.add(
        h,
        cardSvg(chart, result, CONTENT, h, `c${i}`, (notices) => onNotices?.(chart, notices), colors),
      );
    }
  });
  return column.blocks;
}

/** Adds a text block. A leading heading that equals the page title `above` is omitted. */
function addText(chart: ChartSpec, above: string, column: Column) {
  const lines = linesOf(chart.text ?? '', READING_PX, READING_SCALE);
  if (lines[0]?.bold && lines[0].content === above) lines.shift();
  for (let from = 0; from < lines.length; ) {
    const fits = linesIn(column.left, READING_SCALE);
    const count = Math.min(lines.length - from, fits > 0 ? fits : linesIn(ROOM, READING_SCALE));
    const part = lines.slice(from, from + count);
    // Do not leave a heading at the bottom of a page.
    if (part.length > 1 && from + count < lines.length && part.at(-1)?.bold) part.pop();
    column.add(textHeight(part.length, READING_SCALE), textSvg(part, READING_SCALE));
    from += part.length;
  }
}

function addTable(chart: ChartSpec, result: ChartRows, paged: boolean, column: Column) {
  const { spec, data, notices } = planChart(chart, result, paged ? {} : { rowsMax: IMAGE_ROWS_MAX });
  addRows(chart, columnsOf(spec, data), notices, column);
}

/** Adds the rows of a table or pivot table, with its header on each page. */
function addRows(chart: ChartSpec, columns: TableColumn[], notices: string[], column: Column) {
  const head = columns[0]?.subtitles ?? 0;
  const all = columns[0]?.cells.length ?? 0;
  const card: ChartSpec = {
    ...chart,
    type: 'Table',
    subtitle: [...notices, chart.subtitle ?? ''].join(' ').trim(),
  };
  for (let from = head; from < all; ) {
    const rest = all - from;
    const fits = rowsIn(column.left) - head;
    const count = Math.min(rest, fits >= Math.min(rest, ROWS_MIN) ? fits : rowsIn(ROOM) - head);
    const h = heightOf(head + count);
    column.add(h, tableCard(card, columns, [from, from + count], CONTENT, h));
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

function pageSvg(blocks: Block[], heading: string, foot: string, height: number): Page {
  const top = MARGIN + (heading ? HEADING : 0);
  const body = blocks.map((p) => `<g transform="translate(${MARGIN + p.x} ${top + p.y})">${p.svg}</g>`);
  return {
    width: WIDTH,
    height,
    svg:
      `<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}">` +
      `<rect width="${WIDTH}" height="${height}" fill="${LIGHT.surface}"/>${heading}${body.join('')}${foot}</svg>`,
  };
}

/** Renders a report as pages, or as a single image. */
export function pagesOf(request: RenderRequest): Page[] {
  const { title, note, spec, flow, paged } = request;
  const tabs = flow || !spec.tabs?.length ? [{ name: '', title: '' }] : spec.tabs;
  const parts = tabs.flatMap((tab) => {
    const heading = tab.title ? `${title}: ${tab.title}` : title;
    const blocks = flow ? flowBlocks(request) : gridBlocks(request, tab.name);
    return paginate(blocks, paged).map((page, i) => ({ page, heading: i === 0 ? heading : '' }));
  });
  return parts.map(({ page, heading }, i) => {
    const end = Math.max(0, ...page.map((block) => block.y + block.h));
    const head =
      heading &&
      text(MARGIN, MARGIN + 18, truncate(heading, CONTENT, 20, true), {
        size: 20,
        bold: true,
        fill: LIGHT.text,
      }) + text(MARGIN, MARGIN + 37, truncate(note, CONTENT), { fill: LIGHT['text-3'] });
    const foot =
      paged && parts.length > 1
        ? text(WIDTH - MARGIN, HEIGHT - 8, `${i + 1} / ${parts.length}`, {
            size: 10,
            fill: LIGHT['text-3'],
            end: true,
          })
        : '';
    return pageSvg(page, head, foot, paged ? HEIGHT : end + 2 * MARGIN + (heading ? HEADING : 0));
  });
}
