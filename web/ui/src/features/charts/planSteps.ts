import type { ChartSpec } from '../../api/types.ts';
import { toNumber, toTime } from '../../ui/format.ts';
import { scaleOf } from './axis.ts';
import { barsThatFit } from './barOption.ts';
import { GROUPS_MAX, isStacked, isTime, numberAt, timeAt, withUnit } from './data.ts';
import { emptyPeriodsOf } from './emptyPeriods.ts';
import { planPivot } from './planPivot.ts';
import {
  byColumns,
  counted,
  groupsOf,
  type KeyOf,
  namesOf,
  omit,
  type PlanState,
  refuseDuplicates,
  renameToOther,
  reportNonNumbers,
  requireCells,
  requireNumbers,
  resultOf,
  retain,
  retainLargest,
  sumDuplicates,
  summed,
  sumOf,
  type Viewport,
} from './planRows.ts';
import { companions } from './seriesLayout.ts';

/** Reduces the rows to those that a chart type renders. Returns the columns that it shows. */
export type Planner = (state: PlanState, viewport: Viewport) => number[];

/** The most series or slices if the query has chosen its top values: twenty and Other. */
const TOP_GROUPS_MAX = 21;
const FUNNEL_STEPS_MAX = 50;
const AREAS_MAX = 200;
const LINKS_MAX = 200;
const YEARS_MAX = 5;
const EMPTY_PERIODS_MAX = 10_000;
const BOX_VALUES = 5;
const DAY_MILLIS = 86_400_000;

const firstY = ({ e }: PlanState) => e.y[0] ?? -1;

/** Returns how many values of a column get their own color. */
const groupsMax = ({ spec }: PlanState, at: number) =>
  spec.structuredQuery?.dimensions?.[at]?.top ? TOP_GROUPS_MAX : GROUPS_MAX;

/** Plans bars and lines: one mark per position and series, and no more series than colors. */
function planSeries(state: PlanState, position: KeyOf): number[] {
  const { spec, e } = state;
  const current = e.series >= 0 ? e.y.slice(0, 1) : e.y;
  const measures = [...new Set([...current, ...companions(spec, state.data, current)])];
  if (measures.length === 0) requireNumbers(state, [-1]);
  reportNonNumbers(state, measures);
  const series = byColumns(e.series);
  const mark: KeyOf = e.series < 0 ? position : (cells) => `${position(cells)} ${series(cells)}`;
  const dimensions = [e.x, e.series];

  // A line beside the stack or a measure on the second axis is no part of a whole, so it cannot be summed.
  const mixed = spec.display?.measures?.some((style) => style.mark || style.axis === 'Secondary');
  if (isStacked(spec) && !mixed && (e.series >= 0 || current.length > 1)) {
    sumDuplicates(state, mark, dimensions, measures);
    const isNegative = (cells: unknown[]) => measures.some((at) => (numberAt(cells, at) ?? 0) < 0);
    if (spec.display?.percent) omit(state, isNegative, 'a 100% stack has no negative values');
    if (e.series >= 0) sumSmallSeries(state, mark, measures);
    else sumLastMeasures(state);
    return measures;
  }
  if (e.series >= 0) retainLargest(state, series, firstY(state), groupsMax(state, e.series), 'series');
  if (spec.type === 'Bar' || (mixed && isStacked(spec))) refuseDuplicates(state, mark, dimensions, measures);
  else if (groupsOf(state.rows, mark).length < state.rows.length)
    state.notices.push(`Rows with the same ${namesOf(state, dimensions)} are separate points, not added up.`);
  if (measures.length > GROUPS_MAX) setMeasures(state, measures.slice(0, GROUPS_MAX));
  return measures.slice(0, GROUPS_MAX);
}

function setMeasures(state: PlanState, measures: number[]) {
  const y = measures.map((at) => state.data.columns[at]?.name ?? '');
  state.spec = { ...state.spec, encoding: { ...state.spec.encoding, y } };
}

/**
 * If there are more series than palette colors, sums the smallest into one Other series, so that the stack
 * keeps its total height.
 */
function sumSmallSeries(state: PlanState, mark: KeyOf, measures: number[]) {
  const { series } = state.e;
  const renamed = renameToOther(state, series, firstY(state), groupsMax(state, series));
  if (!renamed) return;
  state.rows = groupsOf(state.rows, mark).map((group) => summed(group, measures));
  state.notices.push(`${state.data.other} is the sum of ${renamed} series.`);
}

function sumLastMeasures(state: PlanState) {
  const { data, e } = state;
  if (e.y.length <= GROUPS_MAX) return;
  const rest = e.y.slice(GROUPS_MAX - 1);
  const name = data.columns.some((column) => column.name === 'Other') ? `Other (${rest.length})` : 'Other';
  state.data = { ...data, columns: [...data.columns, { name, type: 'DOUBLE', nullable: true }] };
  state.rows = state.rows.map(({ cells, source }) => ({
    cells: [...cells, sumOf(rest.map((at) => numberAt(cells, at)))],
    source,
  }));
  setMeasures(state, [...e.y.slice(0, GROUPS_MAX - 1), data.columns.length]);
  state.notices.push(`${name} is the sum of ${rest.length} of ${e.y.length} series.`);
}

function planLines(state: PlanState): number[] {
  const { x } = state.e;
  const scale = scaleOf(state.spec, state.data, x);
  if (scale === 'category') return planSeries(state, byColumns(x));
  const measured = scale === 'time' ? toTime : toNumber;
  requireCells(state, x, (cell) => measured(cell) !== null, scale === 'time' ? 'a date' : 'a number');
  // If most periods are empty, the rows are occasional measurements, which a line connects.
  const empty = emptyPeriodsOf(
    resultOf(state),
    x,
    state.data.periods?.[x] ? EMPTY_PERIODS_MAX : state.rows.length,
  );
  if (!empty && state.data.periods?.[x])
    state.notices.push(
      'Too many periods have no rows to show them all. Use a coarser time grain or a shorter date range.',
    );
  state.data = { ...state.data, emptyPeriods: empty ?? [] };
  return planSeries(state, (cells) => measured(cells[x]));
}

/** Whether the plan has removed a period that lies between those it shows, as the limit of a ranking does. */
function skipsPeriods({ data, rows, e }: PlanState): boolean {
  if (!isTime(data, e.x)) return false;
  const shown = new Set(rows.flatMap(({ cells }) => toTime(cells[e.x]) ?? []));
  const sorted = [...shown].sort((a, b) => a - b);
  const [first = 0, last = 0] = [sorted[0], sorted.at(-1)];
  return data.rows.some((cells) => {
    const time = toTime(cells[e.x]);
    return time !== null && time > first && time < last && !shown.has(time);
  });
}

function planBars(state: PlanState, viewport: Viewport): number[] {
  const { spec, e } = state;
  const shown = planSeries(state, byColumns(e.x));
  // The periods that a limit has removed are not empty.
  if (skipsPeriods(state)) return shown;
  if (spec.structuredQuery?.limit || spec.structuredQuery?.dimensions?.[e.x]?.top || sqlLimit(spec))
    return shown;
  const data = resultOf(state);
  const room =
    barsThatFit(spec, data, viewport) * (spec.horizontal ? 1 : 2) -
    groupsOf(state.rows, byColumns(e.x)).length;
  const empty = emptyPeriodsOf(data, e.x, room);
  if (empty) state.data = { ...state.data, emptyPeriods: empty };
  else state.notices.push('Periods without rows are left out, because there is no room for them.');
  return shown;
}

/** Returns the number in the LIMIT that ends a chart's SQL. */
export const sqlLimit = (spec: ChartSpec) => /\bLIMIT\s+(\d+)[\s;]*$/i.exec(spec.sql ?? '')?.[1];

/**
 * Plans a chart whose marks are parts of a whole, such as a pie. Negative values are omitted with a notice.
 */
function planParts(state: PlanState, dimensions: number[], measure: number) {
  requireNumbers(state, [measure]);
  sumDuplicates(state, byColumns(...dimensions), dimensions, [measure]);
  const negative = state.rows.map(({ cells }) => numberAt(cells, measure) ?? 0).filter((value) => value < 0);
  if (negative.length === 0) return;
  state.rows = state.rows.filter(({ cells }) => (numberAt(cells, measure) ?? 0) >= 0);
  const total = withUnit(state.spec, sumOf(negative));
  state.notices.push(`${counted(negative.length, 'negative value')} (total ${total}) not shown or counted.`);
}

function planPie(state: PlanState): number[] {
  const { x } = state.e;
  const y = firstY(state);
  planParts(state, [x], y);
  const renamed = renameToOther(state, x, y, Math.min(state.spec.limit ?? Infinity, groupsMax(state, x)));
  if (renamed) {
    state.rows = groupsOf(state.rows, byColumns(x)).map((group) => summed(group, [y]));
    state.notices.push(`${state.data.other} is the sum of ${renamed} slices.`);
  }
  return [y];
}

function planAreas(state: PlanState, dimensions: number[], max: number, plural: string): number[] {
  const { value } = state.e;
  planParts(state, dimensions, value);
  omit(state, (cells) => numberAt(cells, value) === 0, `${namesOf(state, [value])} is zero`);
  retainLargest(state, byColumns(...dimensions), value, max, plural);
  return [...dimensions, value];
}

function planFunnel(state: PlanState): number[] {
  const { x, value } = state.e;
  planParts(state, [x], value);
  retainLargest(state, byColumns(x), value, FUNNEL_STEPS_MAX, 'steps');
  return [value];
}

function planHistogram(state: PlanState): number[] {
  const { x } = state.e;
  const y = firstY(state);
  const time = isTime(state.data, x);
  if (!time) requireNumbers(state, [x]);
  if (y < 0) requireNumbers(state, [y]);
  reportNonNumbers(state, [y]);
  sumDuplicates(state, time ? byColumns(x) : (cells) => numberAt(cells, x), [x], [y]);
  if (state.spec.threshold != null && state.rows.some(({ cells }) => (numberAt(cells, y) ?? 0) < 0))
    state.notices.push('The shares include negative values.');
  return [y];
}

function planHeatMap(state: PlanState): number[] {
  const { x, value } = state.e;
  const y = state.e.y[0] ?? 0;
  reportNonNumbers(state, [value]);
  refuseDuplicates(state, byColumns(x, y), [x, y], [value]);
  return [y, value];
}

function planCalendar(state: PlanState): number[] {
  const { x, value } = state.e;
  requireCells(state, x, (cell) => toTime(cell) !== null, 'a date');
  reportNonNumbers(state, [value]);
  const timeOf = (cells: unknown[]) => timeAt(state.data, cells[x], x) ?? 0;
  const years = groupsOf(state.rows, (cells) => new Date(timeOf(cells)).getUTCFullYear());
  if (years.length > YEARS_MAX) {
    retain(state, years.sort(([a], [b]) => timeOf(a.cells) - timeOf(b.cells)).slice(-YEARS_MAX));
    state.notices.push(`Showing the last ${YEARS_MAX} of ${years.length} years.`);
  }
  refuseDuplicates(state, (cells) => Math.floor(timeOf(cells) / DAY_MILLIS), [x], [value]);
  return [value];
}

function planBoxes(state: PlanState): number[] {
  const measures = state.e.y.slice(0, BOX_VALUES);
  requireNumbers(state, measures);
  refuseDuplicates(state, byColumns(state.e.x), [state.e.x], measures);
  return measures;
}

/**
 * Plans a chart of points. If there are more series than palette colors, the smallest share the color of
 * Other. Points are never summed.
 */
export function planPoints(state: PlanState, coloredBySeries: boolean) {
  const { series, size } = state.e;
  const renamed = coloredBySeries && renameToOther(state, series, firstY(state), groupsMax(state, series));
  if (renamed) state.notices.push(`${state.data.other} has the points of ${renamed} series.`);
  const unsized = size < 0 ? 0 : state.rows.filter(({ cells }) => (numberAt(cells, size) ?? -1) < 0).length;
  if (unsized > 0)
    state.notices.push(
      `${counted(unsized, 'point')} at the smallest size: ${namesOf(state, [size])} is negative or null.`,
    );
}

function planScatter(state: PlanState): number[] {
  const { x, series, size } = state.e;
  if (isTime(state.data, x)) requireCells(state, x, (cell) => toTime(cell) !== null, 'a date');
  else requireNumbers(state, [x]);
  requireNumbers(state, [firstY(state)]);
  planPoints(state, series >= 0);
  return [x, firstY(state), size];
}

/** The planner of each chart type. The engines that load on demand add those of maps and gauges. */
export const PLANNERS: Partial<Record<ChartSpec['type'], Planner>> = {
  BigNumber: (state) => [state.e.value, firstY(state)],
  TimeSeries: planLines,
  Line: planLines,
  Area: planLines,
  Bar: planBars,
  Histogram: planHistogram,
  HeatMap: planHeatMap,
  Scatter: planScatter,
  Pie: planPie,
  Calendar: planCalendar,
  BoxPlot: planBoxes,
  Funnel: planFunnel,
  Treemap: (state) => planAreas(state, [state.e.x, state.e.series], AREAS_MAX, 'areas'),
  Sankey: (state) => planAreas(state, [state.e.x, firstY(state)], LINKS_MAX, 'links'),
  PivotTable: planPivot,
};
