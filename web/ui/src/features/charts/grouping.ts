import type { ResultData } from './data.ts';
import { withoutBeginsColumn, withoutIncompleteColumn } from './incomplete.ts';

/**
 * The last column of a result with totals or Other. Its character `i` describes result column `i`: `v` is a
 * value, `o` is Other, and `t` is the total over that column.
 */
const MARKER_COLUMN = '_grouping';
const MARKERS = /^[vot]+$/;

const decoded = new WeakMap<ResultData, ResultData>();

/** Returns `label`, extended until it differs from every value in the first `count` columns. */
function unusedLabel(data: ResultData, count: number, label: string): string {
  const taken = data.rows.some((row) => row.some((cell, at) => at < count && cell === label));
  return taken ? unusedLabel(data, count, `[${label}]`) : label;
}

/**
 * Removes the marker columns of a result: that of incomplete periods, and that of totals and Other, whose cells
 * get labels. Rows and the remaining columns keep their indexes. A result without markers is returned unchanged.
 */
export function withGroupLabels<Data extends ResultData>(data: Data): Data {
  const known = decoded.get(data) ?? labelGroups(withoutIncompleteColumn(withoutBeginsColumn(data)));
  decoded.set(data, known);
  return known as Data;
}

function labelGroups(data: ResultData): ResultData {
  const last = data.columns.length - 1;
  if (data.columns[last]?.name !== MARKER_COLUMN) return data;
  if (!data.rows.every((row) => MARKERS.test(String(row[last])))) return data;
  const count = String(data.rows[0]?.[last] ?? '').length;
  const [other, total] = [unusedLabel(data, count, 'Other'), unusedLabel(data, count, 'Total')];
  const rows = data.rows.map((row) =>
    row.slice(0, last).map((cell, at) => {
      const marker = String(row[last])[at];
      return marker === 'o' ? other : marker === 't' ? total : cell;
    }),
  );
  return { ...data, columns: data.columns.slice(0, last), rows, other, total };
}

export const isOther = (data: ResultData, cell: unknown) => data.other !== undefined && cell === data.other;
export const isTotal = (data: ResultData, cell: unknown) => data.total !== undefined && cell === data.total;
export const isTotalRow = (data: ResultData, row: unknown[]) => row.some((cell) => isTotal(data, cell));
