import tokens from '../../ui/tokens.json';
import { cellPainter } from '../charts/cellColors.ts';
import { measureName, type RenderSpec, type ResultData } from '../charts/data.ts';
import {
  headersOf,
  isTotalLine,
  linesOf,
  type PivotHeader,
  pivot,
  pivotFields,
  pivotMeasures,
} from '../charts/pivot.ts';
import type { Column } from './table.ts';

/** Returns the number of header rows: one for each column field, and one for the names of several measures. */
export function pivotHeadRows(spec: RenderSpec, data: ResultData): number {
  const fields = pivotFields(spec, data).columns.length;
  return fields + Number(fields === 0 || pivotMeasures(spec, data).length > 1);
}

const labelAt = (headers: PivotHeader[] | undefined, level: number) =>
  headers?.find((header) => header.level === level)?.label;

/** Lays out a pivot table as plain columns. A column header is repeated instead of spanning columns. */
export function pivotColumns(spec: RenderSpec, data: ResultData): Column[] {
  const table = pivot(spec, data);
  const [rows, columns] = [linesOf(table.rows.root), linesOf(table.columns.root)];
  const [rowHeaders, columnHeaders] = [headersOf(table.rows, rows), headersOf(table.columns, columns)];
  const depth = pivotHeadRows(spec, data);
  const styleOf = cellPainter(spec, data, tokens.light);
  const column = (head: string[], cells: string[], right: boolean, total: boolean): Column => ({
    title: head[0] ?? '',
    right,
    subtitles: depth - 1,
    styles: [],
    cells: [...head.slice(1, depth), ...cells],
    totals: [
      ...head.slice(1, depth).map(() => false),
      ...rows.map((line) => total || isTotalLine(table.rows, line)),
    ],
  });
  const corners = table.rows.fields.map((at, level) => {
    const head = [...Array<string>(depth - 1).fill(''), measureName(data, at)];
    return column(
      head,
      rows.map((_, i) => labelAt(rowHeaders[i], level) ?? ''),
      false,
      false,
    );
  });
  const values = columns.flatMap((line, i) => {
    const labels = table.columns.fields.map(
      (_, level) => labelAt(columnHeaders[i], level) ?? line.path[level]?.label ?? '',
    );
    return table.measures.map(({ at, title }) => {
      const cells = rows.map((row) => table.text(table.rowAt(row, line), at));
      const styles = rows.map((row) => styleOf(data.rows[table.rowAt(row, line) ?? -1], at));
      return {
        ...column([...labels, title], cells, true, isTotalLine(table.columns, line)),
        styles: [...Array<undefined>(depth - 1), ...styles],
      };
    });
  });
  return [...corners, ...values];
}
