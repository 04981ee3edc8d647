import type { ResultColumn } from '../../api/types.ts';
import { isValue, valueText } from '../charts/values.ts';
import { isSameName, type Mark } from './marks.ts';

/** The column of a structured query's result that has `v`, `o` (Other) or `t` (total) for each dimension. */
const GROUPING = '_grouping';

/** Returns a test for the rows of a result that belong to a mark. */
export function rowsOfMark(mark: Mark, columns: ResultColumn[]): (row: unknown[]) => boolean {
  const at = (name: string) => columns.findIndex((column) => isSameName(column.name, name));
  const kindOf = (row: unknown[], name: string) => String(row[at(GROUPING)] ?? '')[at(name)] ?? 'v';
  return (row) =>
    (mark.other ?? []).every((name) => kindOf(row, name) === 'o') &&
    Object.entries(mark.values).every(([name, cell]) => {
      const type = columns[at(name)]?.type ?? '';
      return kindOf(row, name) === 'v' && isValue(row[at(name)], type, valueText(cell, type));
    });
}
