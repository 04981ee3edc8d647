import type { ChartSpec } from '../../api/types.ts';
import { exact } from '../../ui/format.ts';
import { barsThatFit, shortenedOther } from './barOption.ts';
import { cellColorNotes } from './cellColors.ts';
import { columnAt, type RenderSpec, type ResultData } from './data.ts';
import { isTotal } from './grouping.ts';
import { incompleteNotes } from './incomplete.ts';
import { reportRanges } from './planRanges.ts';
import {
  byColumns,
  groupsOf,
  initialState,
  namesOf,
  type PlanState,
  resultOf,
  retain,
  type Viewport,
} from './planRows.ts';
import { PLANNERS, sqlLimit } from './planSteps.ts';

/**
 * The rows and notices that a chart displays. All omissions are decided here: renderers show every row of
 * `data`.
 */
export interface ChartPlan {
  spec: RenderSpec;
  data: ResultData;
  /** For each row of `data`, its index in the query result; -1 for the combined Other row. */
  sourceRows: number[];
  /** Sentences that report everything that was omitted or combined. */
  notices: string[];
  /** Sentences that explain how the data is shown. */
  notes: string[];
}

/**
 * The chart types whose `limit` counts distinct `x` values rather than rows. Each maps to the noun that
 * notices use for those values.
 */
const CATEGORIES: Partial<Record<ChartSpec['type'], string>> = {
  Bar: 'categories',
  Line: 'points',
  Area: 'points',
  TimeSeries: 'points',
  HeatMap: 'columns',
  PivotTable: 'columns',
};

/**
 * Whether this chart type's `limit` counts distinct `x` values, keeping all rows of each, rather than single
 * rows.
 */
export const limitsCategories = (type: ChartSpec['type']) => type in CATEGORIES;

/**
 * Decides which rows a chart shows and which notices it needs. Pure; the web app, downloaded images and
 * server-rendered pages all render its result.
 */
export function planChart(spec: RenderSpec, data: ResultData, viewport: Viewport = {}): ChartPlan {
  const state = initialState(spec, data);
  const notes: string[] = [];
  applyLimits(state, viewport, notes);
  reportSqlLimit(state);
  const planner = PLANNERS[spec.type];
  if (planner) {
    const shown = planner(state, viewport);
    const { y = [], values = [] } = spec.encoding ?? {};
    const missing = [...y, ...values]
      .map((name) => columnAt(data, name))
      .filter((at) => at >= 0 && !shown.includes(at));
    if (missing.length > 0) state.notices.push(`Not shown: ${namesOf(state, missing)}.`);
  }
  reportRanges(state);
  const planned = resultOf(state);
  return {
    spec: state.spec,
    data: planned,
    sourceRows: state.rows.map((row) => row.source),
    notices: state.notices,
    notes: [...notes, ...notesOf(state.spec, planned)],
  };
}

function notesOf(spec: RenderSpec, data: ResultData): string[] {
  if (spec.type === 'Table' || spec.type === 'PivotTable')
    return [...incompleteNotes(data, true), ...cellColorNotes(spec, data)];
  const shortened = shortenedOther(spec, data) ? [`The bar of ${data.other} is shortened.`] : [];
  return [...incompleteNotes(data, false), ...shortened];
}

function firstRows(shown: number, { rows, truncated, totalRows }: ResultData): string {
  const total = truncated ? totalRows : rows.length;
  const of =
    total != null && total >= rows.length && total > shown ? exact(total) : `more than ${exact(rows.length)}`;
  return `Showing the first ${exact(shown)} of ${of} rows.`;
}

/** Whether a chart lists its categories from the highest value of the measure that it shows. */
function isTopList({ spec, data, e }: PlanState): boolean {
  const [sort] = spec.structuredQuery?.sort ?? [];
  if (spec.type !== 'Bar' || !sort?.descending || data.truncated) return false;
  return columnAt(data, sort.total ?? sort.by) === e.y[0] && (sort.total != null || e.series < 0);
}

/**
 * Drops the rows that exceed the chart's `limit` or do not fit the viewport. Adds a notice for them, and for
 * a result that the server truncated. The limit of a ranking is intended, so it is added to `notes`.
 */
function applyLimits(state: PlanState, viewport: Viewport, notes: string[]) {
  const { spec, data, e } = state;
  // The limit does not cut a pie, which sums the remaining slices into Other instead.
  const limit = spec.type === 'Pie' ? Infinity : (spec.limit ?? Infinity);
  const noun = spec.type === 'PivotTable' && !spec.encoding?.x ? undefined : CATEGORIES[spec.type];
  if (!noun) {
    const rowsMax = spec.type === 'Table' ? (viewport.rowsMax ?? Infinity) : Infinity;
    const count = state.rows.length;
    state.rows = state.rows.slice(0, Math.min(limit, rowsMax));
    if (data.truncated || state.rows.length < count) state.notices.push(firstRows(state.rows.length, data));
    return;
  }
  const max = Math.min(limit, spec.type === 'Bar' ? barsThatFit(spec, data, viewport) : Infinity);
  const groups = max < data.rows.length ? groupsOf(state.rows, byColumns(e.x)) : [];
  const totals = groups.filter(([first]) => isTotal(data, first.cells[e.x]));
  const categories = groups.filter((group) => !totals.includes(group));
  const isCut = categories.length > max;
  if (isCut) retain(state, [...categories.slice(0, max), ...totals]);
  // For a truncated result, report rows rather than categories, because the total number of categories is
  // unknown.
  if (data.truncated && state.rows.every((row, i) => row.source === i)) {
    state.notices.push(firstRows(state.rows.length, data));
    return;
  }
  if (data.truncated) state.notices.push(firstRows(data.rows.length, data));
  if (!isCut) return;
  const shown = `${exact(max)} of ${exact(categories.length)}`;
  if (max === limit && isTopList(state)) notes.push(`Top ${shown}.`);
  else state.notices.push(`Showing the first ${shown} ${noun}.`);
}

/**
 * Adds a notice if the query's own LIMIT may have dropped rows, which would distort percentages and leave
 * stacks and grids incomplete.
 */
function reportSqlLimit({ spec, data, e, notices }: PlanState) {
  const distorted =
    ['Pie', 'HeatMap', 'PivotTable'].includes(spec.type) || (limitsCategories(spec.type) && e.series >= 0);
  const limit = spec.structuredQuery?.limit ?? sqlLimit(spec);
  if (distorted && Number(limit) === data.rows.length)
    notices.push(`Only the ${exact(data.rows.length)} rows within the query's LIMIT are counted.`);
}
