import type { ChartSpec } from '../../api/types.ts';
import { exact } from '../../ui/format.ts';
import { barsThatFit } from './barOption.ts';
import { columnAt, type ResultData } from './data.ts';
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
import { PLANNERS } from './planSteps.ts';

/** A chart as it is rendered. Renderers show every row of `data` and omit nothing themselves. */
export interface ChartPlan {
  spec: ChartSpec;
  data: ResultData;
  /** For each row of `data`, its index in the query result; -1 for Other. */
  sourceRows: number[];
  /** Sentences that report everything that was omitted or combined. */
  notices: string[];
}

/** Types whose `limit` counts values of `x`, with the noun for these values. */
const CATEGORIES: Partial<Record<ChartSpec['type'], string>> = {
  Bar: 'categories',
  Line: 'points',
  Area: 'points',
  TimeSeries: 'points',
  HeatMap: 'columns',
  PivotTable: 'columns',
};

/** Whether the `limit` of this type retains whole values of `x`, with all their rows. */
export const limitsCategories = (type: ChartSpec['type']) => type in CATEGORIES;

/**
 * Decides which rows a chart shows and which notices it needs. Pure; the web app, downloaded images and
 * server-rendered pages all render its result.
 */
export function planChart(spec: ChartSpec, data: ResultData, viewport: Viewport = {}): ChartPlan {
  const state = initialState(spec, data);
  applyLimits(state, viewport);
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
  return {
    spec: state.spec,
    data: resultOf(state),
    sourceRows: state.rows.map((row) => row.source),
    notices: state.notices,
  };
}

function firstRows(shown: number, { rows, truncated, totalRows }: ResultData): string {
  const total = truncated ? totalRows : rows.length;
  const of =
    total != null && total >= rows.length && total > shown ? exact(total) : `more than ${exact(rows.length)}`;
  return `Showing the first ${exact(shown)} of ${of} rows.`;
}

/** Applies the chart's `limit` and the space that it has, and reports the limit of the request. */
function applyLimits(state: PlanState, viewport: Viewport) {
  const { spec, data, e } = state;
  // A pie sums the slices beyond its limit.
  const limit = spec.type === 'Pie' ? Infinity : (spec.limit ?? Infinity);
  const noun = CATEGORIES[spec.type];
  if (!noun) {
    const rowsMax = spec.type === 'Table' ? (viewport.rowsMax ?? Infinity) : Infinity;
    state.rows = state.rows.slice(0, Math.min(limit, rowsMax));
    if (data.truncated || state.rows.length < data.rows.length)
      state.notices.push(firstRows(state.rows.length, data));
    return;
  }
  const max = Math.min(limit, spec.type === 'Bar' ? barsThatFit(spec, data, viewport) : Infinity);
  const categories = max < data.rows.length ? groupsOf(state.rows, byColumns(e.x)) : [];
  const isCut = categories.length > max;
  if (isCut) retain(state, categories.slice(0, max));
  // The number of categories in a truncated result is unknown, but that of its rows is exact.
  if (data.truncated && state.rows.every((row, i) => row.source === i)) {
    state.notices.push(firstRows(state.rows.length, data));
    return;
  }
  if (data.truncated) state.notices.push(firstRows(data.rows.length, data));
  if (isCut) state.notices.push(`Showing the first ${exact(max)} of ${exact(categories.length)} ${noun}.`);
}

/** A LIMIT in the query distorts shares and cuts through stacks and grids. */
function reportSqlLimit({ spec, data, e, notices }: PlanState) {
  const distorted =
    ['Pie', 'HeatMap', 'PivotTable'].includes(spec.type) || (limitsCategories(spec.type) && e.series >= 0);
  const limit = /\bLIMIT\s+(\d+)[\s;]*$/i.exec(spec.sql ?? '')?.[1];
  if (distorted && Number(limit) === data.rows.length)
    notices.push(`Only the ${exact(data.rows.length)} rows within the query's LIMIT are counted.`);
}
