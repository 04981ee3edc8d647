import type { ChartSpec } from '../../api/types.ts';
import { exact, toNumber, toTime } from '../../ui/format.ts';
import { keyOf, placesOf, scaleOf } from './axis.ts';
import { GROUPS_MAX, isStacked, isTime, numberAt, withUnit } from './data.ts';
import { pivotHeaders, pivotMeasures, pivotRows } from './pivot.ts';
import {
  byColumns,
  counted,
  type Draft,
  groupsOf,
  type KeyOf,
  namesOf,
  omit,
  refuseDuplicates,
  renameToOther,
  reportNonNumbers,
  requireNumbers,
  resultOf,
  retain,
  retainLargest,
  sumDuplicates,
  summed,
  sumOf,
  type Viewport,
} from './planRows.ts';

/** Reduces the rows to those that a chart type renders. Returns the columns that it shows. */
export type Planner = (draft: Draft, viewport: Viewport) => number[];

const SLICES_MAX = 8;
const FUNNEL_STEPS_MAX = 50;
const AREAS_MAX = 200;
const LINKS_MAX = 200;
const YEARS_MAX = 5;
const PIVOT_COLUMNS_MAX = 100;
const PIVOT_ROWS_MAX = 1000;
const BOX_VALUES = 5;
const DAY_MILLIS = 86_400_000;

const firstY = ({ e }: Draft) => e.y[0] ?? -1;

/** Plans bars and lines: one mark per position and series, and no more series than colors. */
function planSeries(draft: Draft, position: KeyOf): number[] {
  const { spec, e } = draft;
  const measures = e.series >= 0 ? e.y.slice(0, 1) : e.y;
  if (measures.length === 0) requireNumbers(draft, [-1]);
  reportNonNumbers(draft, measures);
  const series = byColumns(e.series);
  const mark: KeyOf = e.series < 0 ? position : (cells) => `${position(cells)} ${series(cells)}`;
  const dimensions = [e.x, e.series];

  if (isStacked(spec) && (e.series >= 0 || measures.length > 1)) {
    sumDuplicates(draft, mark, dimensions, measures);
    if (e.series >= 0) sumSmallSeries(draft, mark);
    else sumLastMeasures(draft);
    return measures;
  }
  if (e.series >= 0) retainLargest(draft, series, firstY(draft), GROUPS_MAX, 'series');
  if (spec.type === 'Bar') refuseDuplicates(draft, mark, dimensions, measures);
  else if (groupsOf(draft.rows, mark).length < draft.rows.length)
    draft.notices.push(`Rows with the same ${namesOf(draft, dimensions)} are separate points, not added up.`);
  if (measures.length > GROUPS_MAX) setMeasures(draft, measures.slice(0, GROUPS_MAX));
  return measures.slice(0, GROUPS_MAX);
}

function setMeasures(draft: Draft, measures: number[]) {
  const y = measures.map((at) => draft.data.columns[at]?.name ?? '');
  draft.spec = { ...draft.spec, encoding: { ...draft.spec.encoding, y } };
}

/** Sums the series beyond the palette into Other, which preserves the height of the stack. */
function sumSmallSeries(draft: Draft, mark: KeyOf) {
  const y = firstY(draft);
  const renamed = renameToOther(draft, draft.e.series, y, GROUPS_MAX);
  if (!renamed) return;
  draft.rows = groupsOf(draft.rows, mark).map((group) => summed(group, [y]));
  draft.notices.push(`${draft.data.other} is the sum of ${renamed} series.`);
}

function sumLastMeasures(draft: Draft) {
  const { data, e } = draft;
  if (e.y.length <= GROUPS_MAX) return;
  const rest = e.y.slice(GROUPS_MAX - 1);
  const name = data.columns.some((column) => column.name === 'Other') ? `Other (${rest.length})` : 'Other';
  draft.data = { ...data, columns: [...data.columns, { name, type: 'DOUBLE', nullable: true }] };
  draft.rows = draft.rows.map(({ cells, source }) => ({
    cells: [...cells, sumOf(rest.map((at) => numberAt(cells, at)))],
    source,
  }));
  setMeasures(draft, [...e.y.slice(0, GROUPS_MAX - 1), data.columns.length]);
  draft.notices.push(`${name} is the sum of ${rest.length} of ${e.y.length} series.`);
}

function planLines(draft: Draft): number[] {
  const { x } = draft.e;
  const scale = scaleOf(draft.spec, draft.data, x);
  if (scale === 'category') return planSeries(draft, byColumns(x));
  const measured = scale === 'time' ? toTime : toNumber;
  omit(draft, (cells) => measured(cells[x]) === null, `${namesOf(draft, [x])} is null or not finite`);
  return planSeries(draft, (cells) => measured(cells[x]));
}

/** Charts whose marks are parts of a whole. A part cannot be negative. */
function planParts(draft: Draft, dimensions: number[], measure: number) {
  requireNumbers(draft, [measure]);
  sumDuplicates(draft, byColumns(...dimensions), dimensions, [measure]);
  const negative = draft.rows.map(({ cells }) => numberAt(cells, measure) ?? 0).filter((value) => value < 0);
  if (negative.length === 0) return;
  draft.rows = draft.rows.filter(({ cells }) => (numberAt(cells, measure) ?? 0) >= 0);
  const total = withUnit(draft.spec, sumOf(negative));
  draft.notices.push(`${counted(negative.length, 'negative value')} (total ${total}) not shown or counted.`);
}

function planPie(draft: Draft): number[] {
  const { x } = draft.e;
  const y = firstY(draft);
  planParts(draft, [x], y);
  const renamed = renameToOther(draft, x, y, Math.min(draft.spec.limit ?? SLICES_MAX, SLICES_MAX));
  if (renamed) {
    draft.rows = groupsOf(draft.rows, byColumns(x)).map((group) => summed(group, [y]));
    draft.notices.push(`${draft.data.other} is the sum of ${renamed} slices.`);
  }
  return [y];
}

function planAreas(draft: Draft, dimensions: number[], max: number, plural: string): number[] {
  const { value } = draft.e;
  planParts(draft, dimensions, value);
  omit(draft, (cells) => numberAt(cells, value) === 0, `${namesOf(draft, [value])} is zero`);
  retainLargest(draft, byColumns(...dimensions), value, max, plural);
  return [...dimensions, value];
}

function planFunnel(draft: Draft): number[] {
  const { x, value } = draft.e;
  planParts(draft, [x], value);
  retainLargest(draft, byColumns(x), value, FUNNEL_STEPS_MAX, 'steps');
  return [value];
}

function planHistogram(draft: Draft): number[] {
  const { x } = draft.e;
  const y = firstY(draft);
  const time = isTime(draft.data, x);
  if (!time) requireNumbers(draft, [x]);
  if (y < 0) requireNumbers(draft, [y]);
  reportNonNumbers(draft, [y]);
  sumDuplicates(draft, time ? byColumns(x) : (cells) => numberAt(cells, x), [x], [y]);
  if (draft.spec.threshold != null && draft.rows.some(({ cells }) => (numberAt(cells, y) ?? 0) < 0))
    draft.notices.push('The shares include negative values.');
  return [y];
}

function planHeatMap(draft: Draft): number[] {
  const { x, value } = draft.e;
  const y = draft.e.y[0] ?? 0;
  reportNonNumbers(draft, [value]);
  refuseDuplicates(draft, byColumns(x, y), [x, y], [value]);
  return [y, value];
}

function planPivot(draft: Draft, viewport: Viewport): number[] {
  const { rowsMax = PIVOT_ROWS_MAX, columnsMax: room = PIVOT_COLUMNS_MAX } = viewport;
  const { spec, e } = draft;
  const measures = pivotMeasures(spec, draft.data);
  const data = resultOf(draft);
  const columns = placesOf([data], e.x);
  const columnsMax = Math.max(1, Math.floor(room / measures.length));
  if (columns.length > columnsMax) {
    const shown = new Set(columns.slice(0, columnsMax).map((column) => column.key));
    draft.rows = draft.rows.filter(({ cells }) => shown.has(keyOf(data, cells, e.x)));
    const [first, all] = [columnsMax, columns.length].map((count) => exact(count * measures.length));
    draft.notices.push(`Showing the first ${first} of ${all} columns.`);
  }
  const rows = pivotRows(draft.spec, resultOf(draft));
  if (rows.length > rowsMax) {
    const shown = new Set(rows.slice(0, rowsMax).flatMap((row) => row.members));
    draft.rows = draft.rows.filter((_, i) => shown.has(i));
    draft.notices.push(`Showing the first ${exact(rowsMax)} of ${exact(rows.length)} pivot rows.`);
  }
  const dimensions = [e.x, ...pivotHeaders(spec, data)];
  refuseDuplicates(draft, byColumns(...dimensions), dimensions, measures);
  return [...dimensions, ...measures];
}

function planCalendar(draft: Draft): number[] {
  const { x, value } = draft.e;
  omit(draft, (cells) => toTime(cells[x]) === null, `${namesOf(draft, [x])} is null or not a date`);
  reportNonNumbers(draft, [value]);
  const timeOf = (cells: unknown[]) => toTime(cells[x]) ?? 0;
  const years = groupsOf(draft.rows, (cells) => new Date(timeOf(cells)).getUTCFullYear());
  if (years.length > YEARS_MAX) {
    retain(draft, years.sort(([a], [b]) => timeOf(a.cells) - timeOf(b.cells)).slice(-YEARS_MAX));
    draft.notices.push(`Showing the last ${YEARS_MAX} of ${years.length} years.`);
  }
  refuseDuplicates(draft, (cells) => Math.floor(timeOf(cells) / DAY_MILLIS), [x], [value]);
  return [value];
}

function planBoxes(draft: Draft): number[] {
  const measures = draft.e.y.slice(0, BOX_VALUES);
  requireNumbers(draft, measures);
  refuseDuplicates(draft, byColumns(draft.e.x), [draft.e.x], measures);
  return measures;
}

/** Plans points. Series beyond the palette share the color of Other; points are never summed. */
export function planPoints(draft: Draft, colouredBySeries: boolean) {
  const { series, size } = draft.e;
  const renamed = colouredBySeries && renameToOther(draft, series, firstY(draft), GROUPS_MAX);
  if (renamed) draft.notices.push(`${draft.data.other} has the points of ${renamed} series.`);
  const unsized = size < 0 ? 0 : draft.rows.filter(({ cells }) => (numberAt(cells, size) ?? -1) < 0).length;
  if (unsized > 0)
    draft.notices.push(
      `${counted(unsized, 'point')} at the smallest size: ${namesOf(draft, [size])} is negative or null.`,
    );
}

function planScatter(draft: Draft): number[] {
  const { x, series, size } = draft.e;
  if (isTime(draft.data, x))
    omit(draft, (cells) => toTime(cells[x]) === null, `${namesOf(draft, [x])} is null or not finite`);
  else requireNumbers(draft, [x]);
  requireNumbers(draft, [firstY(draft)]);
  planPoints(draft, series >= 0);
  return [x, firstY(draft), size];
}

/** The planner of each chart type. `mapEngine.ts` adds the map planners when it loads. */
export const PLANNERS: Partial<Record<ChartSpec['type'], Planner>> = {
  BigNumber: (draft) => [draft.e.value, firstY(draft)],
  TimeSeries: planLines,
  Line: planLines,
  Area: planLines,
  Bar: (draft) => planSeries(draft, byColumns(draft.e.x)),
  Histogram: planHistogram,
  HeatMap: planHeatMap,
  Scatter: planScatter,
  Pie: planPie,
  Calendar: planCalendar,
  BoxPlot: planBoxes,
  Funnel: planFunnel,
  Treemap: (draft) => planAreas(draft, [draft.e.x, draft.e.series], AREAS_MAX, 'areas'),
  Sankey: (draft) => planAreas(draft, [draft.e.x, firstY(draft)], LINKS_MAX, 'links'),
  PivotTable: planPivot,
};
