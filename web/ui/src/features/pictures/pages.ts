import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import { planChart } from '../charts/plan.ts';
import { layoutOn } from '../dashboards/layout.ts';
import {
  type Answer,
  cardSvg,
  heightOf,
  LIGHT,
  linesIn,
  linesOf,
  rowsIn,
  tableCard,
  textHeight,
  textSvg,
} from './card.ts';
import { cut, text } from './svg.ts';
import { columnsOf } from './table.ts';

/** A4 landscape, at a width that matches a dashboard on a typical screen. */
const WIDTH = 1240;
const HEIGHT = 876;
const MARGIN = 24;
const HEADING = 52;
export const CONTENT = WIDTH - 2 * MARGIN;
const ROOM = HEIGHT - 2 * MARGIN;

/** The grid of the page: rows of 8 pixels with gaps of 12. */
export const ROW = 20;
export const GAP = 12;

const CHART_PX = 328;
const FIGURE_PX = 88;
/** Text between charts uses a larger font and a limited line length, for readability. */
const READING_PX = 840;
const READING_SCALE = 1.25;
/** The fewest rows of a continued table that may end a page. */
const ROWS_MIN = 3;
/** The most rows of a table in a single, unpaged image. */
export const PICTURE_ROWS = 50;
const NOTHING: Answer = { columns: [], rows: [] };

/** The content and layout of a report, as the Java server sends it. */
export interface Drawing {
  title: string;
  /** The line below the title: the active filters and the time of the data. */
  note: string;
  spec: Pick<DashboardSpec, 'charts' | 'layout' | 'tabs'>;
  /** Whether to stack the charts at their natural heights instead of using the dashboard layout. */
  flow: boolean;
  /** Query results by chart name. */
  answers: Record<string, Answer>;
  /** Whether to render fixed-size pages instead of a single image. */
  paged: boolean;
}

export interface Page {
  width: number;
  height: number;
  svg: string;
}

interface Piece {
  x: number;
  y: number;
  h: number;
  svg: string;
}

/** Renders the charts of a tab at their dashboard positions. */
function placed({ spec, answers }: Drawing, tab: string): Piece[] {
  const column = (CONTENT + GAP) / 12;
  return layoutOn(spec as DashboardSpec, tab).flatMap((item, i) => {
    const chart = spec.charts.find((one) => one.name === item.chart);
    if (!chart) return [];
    const h = Math.min(item.h * ROW - GAP, ROOM - HEADING);
    const w = Math.round(item.w * column - GAP);
    const svg = cardSvg(chart, answers[chart.name] ?? NOTHING, w, h, `${tab}c${i}`);
    return [{ x: Math.round(item.x * column), y: item.y * ROW, h, svg }];
  });
}

/** Stacks blocks vertically and tracks the space that is left on the current page. */
class Column {
  readonly pieces: Piece[] = [];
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
    this.pieces.push({ x: 0, y: this.y, h, svg });
    this.y += h + GAP;
  }
}

/** Stacks the charts vertically. Text and tables continue over as many pages as they need. */
function flowing({ title, spec, answers, paged }: Drawing): Piece[] {
  const column = new Column(paged);
  spec.charts.forEach((chart, i) => {
    const answer = answers[chart.name] ?? NOTHING;
    const empty = answer.error || answer.rows.length === 0;
    if (chart.type === 'Text') addText(chart, i === 0 ? title : '', column);
    else if (chart.type === 'Table' && !empty) addTable(chart, answer, paged, column);
    else {
      const h = chart.type === 'BigNumber' || empty ? FIGURE_PX : CHART_PX;
      column.add(h, cardSvg(chart, answer, CONTENT, h, `c${i}`));
    }
  });
  return column.pieces;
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

function addTable(chart: ChartSpec, answer: Answer, paged: boolean, column: Column) {
  const { data, notices } = planChart(chart, answer, paged ? {} : { rowsMax: PICTURE_ROWS });
  const columns = columnsOf(chart, data);
  const all = data.rows.length;
  const more = [...notices, chart.subtitle ?? ''].join(' ').trim();
  for (let from = 0; from < all; ) {
    const rest = all - from;
    const fits = rowsIn(column.left);
    const count = Math.min(rest, fits >= Math.min(rest, ROWS_MIN) ? fits : rowsIn(ROOM));
    const h = heightOf(count);
    column.add(h, tableCard({ ...chart, subtitle: more }, columns, [from, from + count], CONTENT, h));
    from += count;
  }
}

/** Splits blocks into pages. A block that does not fit starts a new page. */
function broken(pieces: Piece[], paged: boolean): Piece[][] {
  const pages: Piece[][] = [[]];
  let start = 0;
  let height = ROOM - HEADING;
  for (const piece of pieces) {
    if (paged && piece.y + piece.h - start > height && piece.y > start) {
      pages.push([]);
      start = piece.y;
      height = ROOM;
    }
    pages.at(-1)?.push({ ...piece, y: piece.y - start });
  }
  return pages;
}

function pageSvg(pieces: Piece[], heading: string, foot: string, height: number): Page {
  const top = MARGIN + (heading ? HEADING : 0);
  const body = pieces.map((p) => `<g transform="translate(${MARGIN + p.x} ${top + p.y})">${p.svg}</g>`);
  return {
    width: WIDTH,
    height,
    svg:
      `<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}">` +
      `<rect width="${WIDTH}" height="${height}" fill="${LIGHT.surface}"/>${heading}${body.join('')}${foot}</svg>`,
  };
}

/** Renders a report as pages, or as a single image. */
export function pagesOf(drawing: Drawing): Page[] {
  const { title, note, spec, flow, paged } = drawing;
  const tabs = flow || !spec.tabs?.length ? [{ name: '', title: '' }] : spec.tabs;
  const parts = tabs.flatMap((tab) => {
    const heading = tab.title ? `${title}: ${tab.title}` : title;
    const pieces = flow ? flowing(drawing) : placed(drawing, tab.name);
    return broken(pieces, paged).map((page, i) => ({ page, heading: i === 0 ? heading : '' }));
  });
  return parts.map(({ page, heading }, i) => {
    const end = Math.max(0, ...page.map((piece) => piece.y + piece.h));
    const head =
      heading &&
      text(MARGIN, MARGIN + 18, cut(heading, CONTENT, 20, true), { size: 20, bold: true, fill: LIGHT.text }) +
        text(MARGIN, MARGIN + 37, cut(note, CONTENT), { fill: LIGHT['text-3'] });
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
