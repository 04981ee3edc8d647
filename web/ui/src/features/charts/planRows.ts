import { exact, toNumber } from '../../ui/format.ts';
import { inSentence } from '../../ui/labels.ts';
import { type Encoded, encoded, measureName, numberAt, type RenderSpec, type ResultData } from './data.ts';
import { isOther, isTotalRow, withGroupLabels } from './grouping.ts';
import { beginningNotices, rangeNotices, withComparedRange } from './incomplete.ts';
import { withColumnLabels, withFormats } from './measures.ts';

/** A row of a chart plan. */
export interface PlanRow {
  cells: unknown[];
  /** Index in the query result; -1 for a row that stands for several values, such as Other. */
  source: number;
}

/** The space that is available to a chart. An undefined property sets no limit. */
export interface Viewport {
  width?: number;
  height?: number;
  /** The most rows that a table or pivot table can show. */
  rowsMax?: number;
  /** The most value columns that a pivot table can show. */
  columnsMax?: number;
}

/** The working state of `planChart`. A step that removes or changes a row adds a notice. */
export interface PlanState {
  spec: RenderSpec;
  data: ResultData;
  e: Encoded;
  rows: PlanRow[];
  notices: string[];
}

/** Starts a plan. Only tables show the rows with totals, which would count the other rows twice in a chart. */
export function initialState(chart: RenderSpec, result: ResultData): PlanState {
  const data = withColumnLabels(chart, withComparedRange(chart, withGroupLabels(result)));
  const spec = withFormats(chart, data);
  const showsTotals = spec.type === 'Table' || spec.type === 'PivotTable';
  const rows = data.rows.map((cells, source) => ({ cells, source }));
  return {
    spec,
    data,
    e: encoded(spec, data),
    rows: showsTotals || !data.total ? rows : rows.filter(({ cells }) => !isTotalRow(data, cells)),
    notices: [...rangeNotices(chart, data), ...beginningNotices(data, spec.type === 'BigNumber')],
  };
}

/** The current rows as a result. */
export const resultOf = (state: PlanState): ResultData => ({
  ...state.data,
  rows: state.rows.map((row) => row.cells),
});

export const counted = (count: number, noun: string) => `${exact(count)} ${noun}${count === 1 ? '' : 's'}`;

export const namesOf = (state: PlanState, columns: number[]) =>
  [...new Set(columns)]
    .filter((at) => at >= 0)
    .map((at) => inSentence(measureName(state.data, at)))
    .join(', ');

/** Identifies the mark, category or series that a row belongs to. */
export type KeyOf = (cells: unknown[]) => unknown;

export const byColumns =
  (...columns: number[]): KeyOf =>
  (cells) =>
    JSON.stringify(columns.map((at) => cells[at] ?? null));

export type Group = [PlanRow, ...PlanRow[]];

/** Rows with the same key, in order of first occurrence. */
export function groupsOf(rows: PlanRow[], keyOf: KeyOf): Group[] {
  const groups = new Map<unknown, Group>();
  for (const row of rows) {
    const key = keyOf(row.cells);
    const group = groups.get(key);
    if (group) group.push(row);
    else groups.set(key, [row]);
  }
  return [...groups.values()];
}

/** Retains the rows of `groups`, in their original order. */
export function retain(state: PlanState, groups: Group[]) {
  const retained = new Set(groups.flat());
  state.rows = state.rows.filter((row) => retained.has(row));
}

/** Sums the values as SQL does: nulls are ignored, and the result is null if all values are null. */
export function sumOf(values: (number | null)[]): number | null {
  const numbers = values.filter((value) => value !== null);
  return numbers.length === 0 ? null : numbers.reduce((sum, value) => sum + value, 0);
}

/** One row for a group, with the sum of each measure. */
export function summed(group: Group, measures: number[]): PlanRow {
  if (group.length === 1) return group[0];
  const cells = group[0].cells.map((cell, at) =>
    measures.includes(at) ? sumOf(group.map((row) => numberAt(row.cells, at))) : cell,
  );
  return { cells, source: group[0].source };
}

/** Removes the rows that a chart cannot render. `reason` completes "3 result rows not shown: …". */
export function omit(state: PlanState, isOmitted: (cells: unknown[]) => boolean, reason: string) {
  const rest = state.rows.filter((row) => !isOmitted(row.cells));
  if (rest.length === state.rows.length) return;
  state.notices.push(`${counted(state.rows.length - rest.length, 'result row')} not shown: ${reason}.`);
  state.rows = rest;
}

export const requireValue = (state: PlanState, at: number) =>
  omit(state, (cells) => cells[at] == null, `no value for ${namesOf(state, [at])}`);

/** Removes the rows whose cell in column `at` is null, or is not what the chart needs, such as `a date`. */
export function requireCells(
  state: PlanState,
  at: number,
  isValid: (cell: unknown) => boolean,
  what: string,
) {
  requireValue(state, at);
  omit(state, (cells) => !isValid(cells[at]), `${namesOf(state, [at])} is not ${what}`);
}

/** Removes the rows that lack a number in one of `columns`. */
export function requireNumbers(state: PlanState, columns: number[]) {
  for (const at of columns) {
    if (at < 0) omit(state, () => true, 'no numeric column');
    else requireCells(state, at, (cell) => toNumber(cell) !== null, 'a number');
  }
}

/** Reports NaN, infinity and strings in measures, which a chart renders like null. */
export function reportNonNumbers(state: PlanState, measures: number[]) {
  for (const at of measures) {
    const count = state.rows.filter(({ cells }) => cells[at] != null && numberAt(cells, at) === null).length;
    if (count > 0)
      state.notices.push(
        `${counted(count, 'value')} of ${namesOf(state, [at])} not shown: not a finite number.`,
      );
  }
}

/**
 * Sums the rows that map to the same mark, such as one pie slice. Use it only for charts that show their
 * values as parts of a total.
 */
export function sumDuplicates(state: PlanState, keyOf: KeyOf, dimensions: number[], measures: number[]) {
  if (measures.some((at) => dimensions.includes(at))) {
    // A column is both a dimension and a measure, so summing would overwrite the dimension's value.
    refuseDuplicates(state, keyOf, dimensions, measures);
    return;
  }
  const groups = groupsOf(state.rows, keyOf);
  if (groups.length === state.rows.length) return;
  state.notices.push(`Rows with the same ${namesOf(state, dimensions)} are added up.`);
  state.rows = groups.map((group) => summed(group, measures));
}

/**
 * Shows no value for a mark (a bar or cell) that has several rows with different values. The rows are not
 * summed, because that is wrong for averages, distinct counts and CUBE totals. The mark's measures are
 * replaced by a string such as "2 rows".
 */
export function refuseDuplicates(state: PlanState, keyOf: KeyOf, dimensions: number[], measures: number[]) {
  const groups = groupsOf(state.rows, keyOf);
  if (groups.length === state.rows.length) return;
  const valuesOf = byColumns(...measures);
  let conflicting = 0;
  let repeated = 0;
  state.rows = groups.map((group) => {
    const [{ cells, source }] = group;
    if (group.length === 1 || group.every((row) => valuesOf(row.cells) === valuesOf(cells))) {
      repeated += group.length - 1;
      return group[0];
    }
    conflicting += group.length;
    const blank = (cell: unknown, at: number) =>
      measures.includes(at) && !dimensions.includes(at) ? counted(group.length, 'row') : cell;
    return { cells: cells.map(blank), source };
  });
  const names = namesOf(state, dimensions);
  if (conflicting > 0)
    state.notices.push(
      `${counted(conflicting, 'result row')} not shown: different values for the same ${names}. Aggregate them in the query.`,
    );
  if (repeated > 0)
    state.notices.push(
      `${counted(repeated, 'result row')} not shown: the same ${names} and value as another row.`,
    );
}

/** The groups with the largest absolute total first. */
export function bySize(groups: Group[], measure: number): Group[] {
  const sizeOf = (group: Group) =>
    group.reduce((sum, row) => sum + Math.abs(numberAt(row.cells, measure) ?? 0), 0);
  return groups
    .map((group) => ({ group, size: sizeOf(group) }))
    .sort((a, b) => b.size - a.size)
    .map(({ group }) => group);
}

/** Retains the `max` largest groups. `plural` names them in the notice. */
export function retainLargest(state: PlanState, keyOf: KeyOf, measure: number, max: number, plural: string) {
  const groups = groupsOf(state.rows, keyOf);
  if (groups.length <= max) return;
  retain(state, bySize(groups, measure).slice(0, max));
  state.notices.push(`Showing the largest ${exact(max)} of ${exact(groups.length)} ${plural}.`);
}

/**
 * Keeps the `max` - 1 largest values of a column and renames the rest to Other. Returns the number of renamed
 * values as text, such as "3 of 10", or null if none was renamed.
 */
export function renameToOther(state: PlanState, column: number, measure: number, max: number): string | null {
  const groups = groupsOf(state.rows, byColumns(column));
  if (groups.length <= max || column === measure) return null;
  // An Other from the query joins the rest, however large it is.
  const isCombined = ([first]: Group) => Number(isOther(state.data, first.cells[column]));
  const rest = bySize(groups, measure)
    .sort((a, b) => isCombined(a) - isCombined(b))
    .slice(max - 1);
  const renamed = new Set(rest.flat());
  const taken = state.rows.some((row) => row.cells[column] === 'Other' && !renamed.has(row));
  const other = state.data.other ?? (taken ? `Other (${rest.length})` : 'Other');
  state.data = { ...state.data, other };
  state.rows = state.rows.map((row) =>
    renamed.has(row)
      ? { cells: row.cells.map((cell, at) => (at === column ? other : cell)), source: -1 }
      : row,
  );
  return `${exact(rest.length)} of ${exact(groups.length)}`;
}
