import type { DashboardSpec } from '../../api/types.ts';
import { exact } from '../../ui/format.ts';
import { newColorMemory } from '../charts/colors.ts';
import type { RenderSpec } from '../charts/data.ts';
import { withGroupLabels } from '../charts/grouping.ts';
import { planChart } from '../charts/plan.ts';
import { tableColumns } from '../charts/tableColumns.ts';
import { textWidth } from '../charts/textWidth.ts';
import { withGrain } from '../dashboard-model/grainSwitch.ts';
import { layoutOn } from '../dashboard-model/layout.ts';
import type { ChartRows } from './card.ts';
import { type Figure, figuresOf } from './figures.ts';
import {
  APPENDIX_ROWS,
  CONTENT,
  cardWidth,
  IMAGE_ROWS_MAX,
  numbered,
  type Page,
  pagesOf,
  type RenderRequest,
} from './pages.ts';
import { columnsOf } from './table.ts';

/** The width that a table cell needs besides its text: left and right padding, plus a margin for rounding. */
const CELL_PX = 24;
const BAR_PX = 66;
const COLUMN_PX_MAX = 420;

interface Table {
  chart: RenderSpec;
  result: ChartRows;
}

/** Indexes of the table's columns in groups that fit `width`. Later groups repeat the first column. */
function columnGroups({ chart, result }: Table, width: number): number[][] {
  const { spec, data } = planChart(chart, result);
  const widths = columnsOf(spec, data).map((column) => {
    const longest = column.cells.reduce((most, cell) => (cell.length > most.length ? cell : most), '');
    const content = Math.max(
      textWidth(column.title, 12, true),
      textWidth(longest) + (column.shares ? BAR_PX : 0),
    );
    return Math.min(content + CELL_PX, COLUMN_PX_MAX);
  });
  const groups = [[0]];
  const first = widths[0] ?? 0;
  let used = first;
  widths.slice(1).forEach((own, i) => {
    if (used + own > width) {
      groups.push([0]);
      used = first;
    }
    groups.at(-1)?.push(i + 1);
    used += own;
  });
  return groups;
}

/** Splits a table that is wider than the page into several tables, so that no number is truncated. */
function split(table: Table): Table[] {
  const { chart, result } = table;
  const groups = columnGroups(table, CONTENT - 2);
  if (groups.length === 1) return [table];
  const all = tableColumns(chart, result, false);
  return groups.map((group, i) => {
    const indexes = group.flatMap((index) => all[index]?.at ?? []);
    const columns = indexes.flatMap((at) => result.columns[at] ?? []);
    const names = columns.map(({ name }) => name.toLowerCase());
    const range = `${i === 0 ? 1 : (group[1] ?? 0) + 1}–${(group.at(-1) ?? 0) + 1} of ${all.length}`;
    return {
      chart: {
        ...chart,
        name: `${chart.name}/${i}`,
        title: `${chart.title ?? chart.name} (columns ${range})`,
        columns: chart.columns?.filter(({ name }) => names.includes(name.toLowerCase())),
      },
      result: { ...result, columns, rows: result.rows.map((row) => indexes.map((at) => row[at])) },
    };
  });
}

function tableOf(chart: RenderSpec, { answers }: RenderRequest): Table | null {
  const result = answers[chart.name];
  return chart.type === 'Table' && result && result.rows.length > 0 ? { chart, result } : null;
}

function withSplitTables(request: RenderRequest): RenderRequest {
  const answers = { ...request.answers };
  const charts = request.spec.charts.flatMap((chart) => {
    const table = tableOf(chart, request);
    const parts = table ? split(table) : [];
    for (const part of parts) answers[part.chart.name] = part.result;
    return table ? parts.map((part) => part.chart) : [chart];
  });
  return { ...request, answers, spec: { ...request.spec, charts } };
}

const rowsWithinLimit = ({ chart, result }: Table) => Math.min(result.rows.length, chart.limit ?? Infinity);

/** The notices on each card, by chart name. */
type CardNotices = Map<string, string[]>;

/** Whether a table or pivot table has lost rows or columns to the size of its card. */
function overflows(chart: RenderSpec, result: ChartRows, onCards: CardNotices): boolean {
  const inherent = planChart(chart, result).notices;
  return (onCards.get(chart.name) ?? []).some((notice) => !inherent.includes(notice));
}

/** Whether a table is wider than its card, which then shortens its strings without a notice. */
const isSqueezed = (table: Table, { spec }: RenderRequest) =>
  (spec.tabs?.length ? spec.tabs : [{ name: '' }])
    .flatMap(({ name }) => layoutOn(spec as DashboardSpec, name))
    .some((item) => item.chart === table.chart.name && columnGroups(table, cardWidth(item)).length > 1);

/** Returns an appendix with the tables and pivot tables that overflow their cards; null if there are none. */
function appendixOf(request: RenderRequest, onCards: CardNotices): RenderRequest | null {
  const answers: RenderRequest['answers'] = {};
  const charts = request.spec.charts.filter((chart) => {
    const result = request.answers[chart.name];
    if (chart.type === 'PivotTable' && result && overflows(chart, result, onCards)) {
      answers[chart.name] = result;
      return true;
    }
    const table = tableOf(chart, request);
    if (!table || !(overflows(chart, table.result, onCards) || isSqueezed(table, request))) return false;
    const { rows, truncated, totalRows } = table.result;
    answers[chart.name] = {
      ...table.result,
      rows: rows.slice(0, APPENDIX_ROWS),
      truncated: truncated || rows.length > APPENDIX_ROWS,
      totalRows: truncated ? totalRows : rows.length,
    };
    return true;
  });
  if (charts.length === 0) return null;
  return { ...request, title: `${request.title}: tables`, flow: true, answers, spec: { charts, layout: [] } };
}

/** Returns a notice for the report's message if the document omits rows of the chart. */
function omission(chart: RenderSpec, request: RenderRequest, onCards: CardNotices): string[] {
  const { flow, paged, answers } = request;
  const result = answers[chart.name];
  if (!result) return [];
  const name = chart.title ?? chart.name;
  const total = result.truncated ? result.totalRows : result.rows.length;
  const of = total == null ? `more than ${exact(result.rows.length)}` : exact(total);
  const table = tableOf(chart, request);
  if (table && !flow && !paged && (overflows(chart, result, onCards) || isSqueezed(table, request)))
    return [`${name}: of ${of} rows, the image has only the rows and columns that fit.`];
  const room = paged ? (flow ? Infinity : APPENDIX_ROWS) : IMAGE_ROWS_MAX;
  const shown = table ? Math.min(rowsWithinLimit(table), room) : result.rows.length;
  return shown === total ? [] : [`${name}: first ${exact(shown)} of ${of} rows.`];
}

/** The pages of a report. Wide tables are split, and a dashboard's long tables continue on further pages. */
export function documentOf(given: RenderRequest): (Page & { notices: string[]; figures: Figure[] })[] {
  const onCards: CardNotices = new Map();
  const request: RenderRequest = {
    ...given,
    spec: { ...given.spec, charts: given.spec.charts.map((chart) => withGrain(chart, given.grain)) },
    answers: Object.fromEntries(
      Object.entries(given.answers).map(([name, rows]) => [name, withGroupLabels(rows)]),
    ),
    colors: newColorMemory(),
    onNotices: (chart, notices) => onCards.set(chart.name, notices),
  };
  const main = pagesOf(request.flow ? withSplitTables(request) : request);
  // A pivot table in the appendix replaces the notices of its card by its own.
  const appendix = request.paged && !request.flow ? appendixOf(request, onCards) : null;
  const pages = [...main, ...(appendix ? pagesOf(withSplitTables(appendix)) : [])];
  const notices = request.spec.charts.flatMap((chart) => {
    // Ignore the notices on a table's card, because the document shows more of the table on later pages.
    const shown = (chart.type === 'Table' ? chart.notices : onCards.get(chart.name)) ?? [];
    const own = shown.length > 0 ? [`${chart.title ?? chart.name}: ${shown.join(' ')}`] : [];
    return own.length > 0 && chart.type !== 'Table' ? own : [...own, ...omission(chart, request, onCards)];
  });
  const figures = figuresOf(request);
  return (request.paged ? numbered(pages) : pages).map((page, i) =>
    i === 0 ? { ...page, notices, figures } : { ...page, notices: [], figures: [] },
  );
}
