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

/** A4, lying; a dashboard is as wide as on a usual screen. */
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
/** Texts between charts are read as a letter is: larger than on a card, in lines that the eye can follow. */
const READING_PX = 840;
const READING_SCALE = 1.25;
/** No page ends with fewer rows of a table that goes on. */
const ROWS_MIN = 3;
/** Rows of a table in one picture, which nobody turns pages of. */
export const PICTURE_ROWS = 50;
const NOTHING: Answer = { columns: [], rows: [] };

/** What is to be drawn. */
export interface Drawing {
  title: string;
  /** Below the title: what it is narrowed to, and of when it is. */
  note: string;
  spec: Pick<DashboardSpec, 'charts' | 'layout' | 'tabs'>;
  /** Below one another, each as high as it needs; otherwise as the layout says. */
  flow: boolean;
  /** By name of chart. */
  answers: Record<string, Answer>;
  /** On pages of one size; otherwise one picture of everything. */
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

/** The charts of a tab, where the dashboard has them. */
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

/** Puts pieces one below the other, and knows how much room is left where the next one would stand. */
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

/** One below the other. Texts and tables go on over as many pages as they need. */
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

/** `above`: the heading above it, which it does not repeat. */
function addText(chart: ChartSpec, above: string, column: Column) {
  const lines = linesOf(chart.text ?? '', READING_PX, READING_SCALE);
  if (lines[0]?.bold && lines[0].content === above) lines.shift();
  for (let from = 0; from < lines.length; ) {
    const fits = linesIn(column.left, READING_SCALE);
    const count = Math.min(lines.length - from, fits > 0 ? fits : linesIn(ROOM, READING_SCALE));
    const part = lines.slice(from, from + count);
    // A heading belongs to what is below it.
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

/** Begins a page with each piece that would not end on the one before. */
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

/** Everything as pages, or as one picture. */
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
