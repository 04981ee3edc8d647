import { exact } from '../../ui/format.ts';
import { isTotalRow } from './grouping.ts';
import { isTotalLine, linesOf, type PivotAxis, type PivotGroup, pivot } from './pivot.ts';
import { byColumns, counted, type PlanState, refuseDuplicates, resultOf, type Viewport } from './planRows.ts';

const COLUMNS_MAX = 100;
const ROWS_MAX = 1000;

/** Chooses the first lines of an axis that fit into `room` together with their totals; at least one. */
function firstLines(axis: PivotAxis, room: number) {
  const innermost = linesOf(axis.root).filter((line) => !isTotalLine(axis, line));
  const shown = new Set<PivotGroup | undefined>(axis.root.hasRows ? [axis.root] : []);
  let count = 0;
  for (const line of innermost) {
    const added = line.path.filter((group) => group.hasRows && !shown.has(group));
    if (count > 0 && shown.size + added.length > room) break;
    for (const group of added) shown.add(group);
    count++;
  }
  const isCut = count < innermost.length;
  return { count, all: innermost.length, isCut, has: (row: number) => !isCut || shown.has(axis.groups[row]) };
}

/** Plans a pivot table: one result row per cell, and no more rows and columns than fit. */
export function planPivot(state: PlanState, viewport: Viewport): number[] {
  const { rowsMax = ROWS_MAX, columnsMax = COLUMNS_MAX } = viewport;
  const { spec, data, notices } = state;
  const { rows, columns, measures } = pivot(spec, resultOf(state));
  const hasTotals = state.rows.some(({ cells }) => isTotalRow(data, cells));
  if (data.truncated) notices.push('Empty cells may have values: filter the rows or remove a field.');

  const isNested = (row: number) => rows.groups[row] !== undefined && columns.groups[row] !== undefined;
  const misplaced = state.rows.filter((_, i) => !isNested(i)).length;
  if (misplaced > 0)
    notices.push(
      `${counted(misplaced, 'total')} not shown: an outer field is totaled, but not an inner one.`,
    );

  const across = firstLines(columns, Math.floor(columnsMax / measures.length));
  const down = firstLines(rows, rowsMax);
  if (across.isCut) {
    const [first, all] = [across.count, across.all].map((count) => exact(count * measures.length));
    notices.push(`Showing the first ${first} of ${all} columns.`);
  }
  if (down.isCut) notices.push(`Showing the first ${exact(down.count)} of ${exact(down.all)} pivot rows.`);
  if (hasTotals && (across.isCut || down.isCut)) notices.push('The totals include the rest.');
  state.rows = state.rows.filter((_, i) => isNested(i) && across.has(i) && down.has(i));

  const dimensions = [...columns.fields, ...rows.fields];
  const values = measures.map(({ at }) => at);
  refuseDuplicates(state, byColumns(...dimensions), dimensions, values);
  return [...dimensions, ...values];
}
