import { loadRows } from '../../api/index.ts';
import type { ResultColumn } from '../../api/types.ts';
import type { RunResult } from './runs.ts';

const PAGE_ROWS = 10_000;

const text = (cell: unknown) =>
  cell === null || cell === undefined ? '' : typeof cell === 'object' ? JSON.stringify(cell) : String(cell);

/**
 * Matches strings that a spreadsheet would run as a formula. Negative numbers are excluded, because the
 * server sends decimals and large integers as strings.
 */
const FORMULA = /^(?:[=+@\t\r]|-(?!(?:(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?|Infinity)?$))/;

/** Formats one field, quoting it if necessary. Escapes strings that a spreadsheet would run as a formula. */
export function field(cell: unknown, delimiter: string): string {
  if (cell === '' && delimiter === ',') return '""';
  const raw = text(cell);
  const safe = typeof cell === 'string' && FORMULA.test(raw) ? `'${raw}` : raw;
  return safe.includes(delimiter) || /["\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** Formats a header and rows as CSV, or as TSV for the clipboard. */
export function delimited(columns: ResultColumn[], rows: unknown[][], delimiter: string): string {
  const lines = [columns.map((c) => c.name), ...rows].map((row) =>
    row.map((cell) => field(cell, delimiter)).join(delimiter),
  );
  return `${lines.join('\r\n')}\r\n`;
}

/** Returns all rows of a result, fetching those that are not loaded yet. */
export async function loadAllRows(result: RunResult): Promise<unknown[][]> {
  const rows = [...result.rows];
  while (rows.length < result.rowCount) {
    const page = await loadRows(result.status.id, rows.length, PAGE_ROWS);
    if (page.rows.length === 0) break;
    rows.push(...page.rows);
  }
  return rows;
}

export function download(name: string, content: string) {
  const url = URL.createObjectURL(new Blob([content], { type: 'text/csv' }));
  const link = Object.assign(document.createElement('a'), { href: url, download: name });
  link.click();
  URL.revokeObjectURL(url);
}
