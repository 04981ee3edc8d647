import { isAmount, tableCell, tableFormat, toNumber } from '../../ui/format.ts';
import type { Tokens } from '../../ui/theme.ts';
import tokens from '../../ui/tokens.json';
import { type CellStyle, cellPainter } from '../charts/cellColors.ts';
import type { RenderSpec, ResultData } from '../charts/data.ts';
import { isTotalRow } from '../charts/grouping.ts';
import { round, text, truncate } from '../charts/svgText.ts';
import { tableColumns } from '../charts/tableColumns.ts';
import { textWidth } from '../charts/textWidth.ts';
import { pivotColumns } from './pivotColumns.ts';

export const HEAD_PX = 28;
export const ROW_PX = 24;
const PADDING = 10;
const BAR_PX = 56;
/** The number of rows that are sampled to size a column. */
const SAMPLE = 200;
const COLUMN_PX_MIN = 40;
/** A column of strings may shrink to this width. */
const TEXT_PX_MIN = 110;
/** Limits how far the columns of a narrow table are stretched. */
const STRETCH_MAX = 3;
/** Longer text is truncated, to leave room for other columns. */
const COLUMN_PX_MAX = 420;

export interface Column {
  title: string;
  right: boolean;
  cells: string[];
  /** The number of leading cells that continue the header. */
  subtitles?: number;
  /** Whether each cell is a total. */
  totals: boolean[];
  /** Each value as a fraction of the largest, for bar cells. */
  shares?: number[];
  /** The conditional colors of each cell. */
  styles: (CellStyle | undefined)[];
}

/** Formats the cells of a table by column, as the web page shows them. */
export function columnsOf(spec: RenderSpec, data: ResultData): Column[] {
  if (spec.type === 'PivotTable') return pivotColumns(spec, data);
  const styleOf = cellPainter(spec, data, tokens.light);
  const totals = data.rows.map((row) => isTotalRow(data, row));
  return tableColumns(spec, data, spec.type !== 'Table').map((column) => {
    const values = data.rows.map((row) => row[column.at]);
    const format = tableFormat(column.format, column.name ?? column.title, column.type, values);
    const numbers = column.bar ? values.map((value) => Math.abs(toNumber(value) ?? 0)) : [];
    const largest = numbers.reduce((most, value) => Math.max(most, value), 1e-12);
    return {
      title: column.title,
      totals,
      right: isAmount(column.type, format),
      styles: data.rows.map((row) => styleOf(row, column.at)),
      cells: values.map((value, i) => {
        const shown =
          column.write && value != null
            ? column.write(data.rows[i] ?? [])
            : tableCell(value, column.type, format);
        return shown === '' ? "''" : (shown ?? 'null').replace(/\s+/g, ' ');
      }),
      ...(column.bar && { shares: numbers.map((value) => value / largest) }),
    };
  });
}

const isBold = (column: Column, row: number) => row < (column.subtitles ?? 0) || column.totals[row] === true;

/** The width of the longest text of a column. */
const longest = (column: Column) =>
  column.cells.reduce(
    (most, cell, row) =>
      row < SAMPLE || isBold(column, row) ? Math.max(most, textWidth(cell, 12, isBold(column, row))) : most,
    0,
  );

function preferred(column: Column): number {
  const bar = column.shares ? BAR_PX + PADDING : 0;
  const own = Math.max(textWidth(column.title, 12, true), longest(column) + bar) + 2 * PADDING;
  return Math.min(Math.max(Math.ceil(own) + 1, COLUMN_PX_MIN), COLUMN_PX_MAX);
}

const narrowest = (column: Column) => Math.min(preferred(column), column.right ? Infinity : TEXT_PX_MIN);

/** Returns the column widths. If space is short, string columns shrink before numeric columns. */
function widths(columns: Column[], width: number): number[] {
  const sum = (sizes: number[]) => sizes.reduce((all, item) => all + item, 0);
  const wanted = columns.map(preferred);
  if (sum(wanted) <= width) return wanted.map((item) => item * Math.min(width / sum(wanted), STRETCH_MAX));
  const least = columns.map(narrowest);
  if (sum(least) >= width) return least;
  const share = (width - sum(least)) / (sum(wanted) - sum(least));
  return least.map((item, i) => item + ((wanted[i] ?? item) - item) * share);
}

/**
 * Returns how many leading columns fit into `width`, with numbers complete and strings possibly truncated.
 * Returns 1 even if the first column does not fit.
 */
export function columnsThatFit(columns: Column[], width: number): number {
  let used = 0;
  const beyond = columns.findIndex((column) => {
    used += narrowest(column);
    return used > width;
  });
  return beyond < 0 ? columns.length : Math.max(1, beyond);
}

/** Renders the header and the rows from `from` to `to`. A table that is too wide is scaled down, not cut. */
export function tableSvg(
  columns: Column[],
  [from, to]: [number, number],
  available: number,
  t: Tokens,
): string {
  const sizes = widths(columns, available);
  const width = Math.max(available, Math.floor(sizes.reduce((all, size) => all + size, 0)));
  const subtitles = columns[0]?.subtitles ?? 0;
  const rows = Array.from({ length: subtitles + to - from }, (_, i) =>
    i < subtitles ? i : from + i - subtitles,
  );
  const head = HEAD_PX + subtitles * ROW_PX;
  const parts = [`<rect x="0" y="0" width="${width}" height="${head}" fill="${t.sunken}"/>`];
  let x = 0;
  columns.forEach((column, i) => {
    const size = sizes[i] ?? 0;
    const room = size - 2 * PADDING;
    const at = column.right ? x + size - PADDING : x + PADDING;
    // The bar goes to the left of the right-aligned numbers.
    const bar = Math.max(
      x + PADDING,
      x + size - 2 * PADDING - BAR_PX - (column.shares ? longest(column) : 0),
    );
    const put = (y: number, content: string, bold: boolean, free = room, color?: string) => {
      const fill = color ?? (bold ? t['text-2'] : content === 'null' ? t['text-3'] : t.text);
      parts.push(text(at, y, truncate(content, free, 12, bold), { bold, fill, end: column.right }));
    };
    put(18, column.title, true);
    for (const [line, row] of rows.entries()) {
      const top = HEAD_PX + line * ROW_PX;
      const share = column.shares?.[row];
      const style = column.styles[row];
      const background = style?.background ?? (column.totals[row] && t.sunken);
      if (background)
        parts.push(
          `<rect x="${Math.floor(x)}" y="${top}" width="${Math.ceil(size) + 1}" height="${ROW_PX}" fill="${background}"/>`,
        );
      if (share !== undefined)
        parts.push(
          `<rect x="${round(bar)}" y="${top + 9}" width="${Math.max(1, share * BAR_PX).toFixed(1)}" height="6" fill="${t.cat[0]}" opacity="0.55"/>`,
        );
      put(
        top + 16,
        column.cells[row] ?? '',
        isBold(column, row),
        share === undefined ? room : room - BAR_PX - PADDING,
        style?.color,
      );
    }
    x += size;
  });
  for (let line = subtitles; line < rows.length; line++) {
    const y = HEAD_PX + (line + 1) * ROW_PX - 0.5;
    parts.push(`<path d="M0 ${y}H${width}" stroke="${t.line}" fill="none"/>`);
  }
  return width > available
    ? `<g transform="scale(${(available / width).toFixed(4)})">${parts.join('')}</g>`
    : parts.join('');
}
