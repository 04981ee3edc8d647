import { exact, formatCell } from '../../ui/format.ts';
import type { RunResult } from './runs.ts';

/** Returns the loaded rows in which a cell contains `text`, as stored or as displayed, ignoring case. */
export function matchingRows({ columns, rows }: Pick<RunResult, 'columns' | 'rows'>, text: string) {
  const wanted = text.toLowerCase();
  const matches = (cell: unknown, at: number) =>
    [
      typeof cell === 'object' ? JSON.stringify(cell) : String(cell),
      formatCell(cell, columns[at]?.type ?? ''),
    ].some((form) => form?.toLowerCase().includes(wanted));
  return rows.filter((row) => row.some(matches));
}

/** Describes the matches of a filter, and the rows that it did not search. */
export function matchSummary(matches: number, loaded: number, rowCount: number, truncated: boolean): string {
  const found = `${exact(matches)} of ${exact(loaded)} rows`;
  if (loaded === rowCount && !truncated) return found;
  const total = truncated ? '' : ` of ${exact(rowCount)}`;
  return `${found}. Only the first ${exact(loaded)}${total} rows are filtered; use WHERE to filter all.`;
}
