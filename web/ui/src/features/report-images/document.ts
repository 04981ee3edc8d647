import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import { newColorMemory } from '../charts/colors.ts';
import { withGroupLabels } from '../charts/grouping.ts';
import { withFormats } from '../charts/measures.ts';
import { textWidth } from '../charts/svgText.ts';
import { tableColumns } from '../charts/tableColumns.ts';
import { layoutOn } from '../dashboard-model/layout.ts';
import { type ChartRows, rowsIn } from './card.ts';
import {
  APPENDIX_ROWS,
  CONTENT,
  cardSize,
  IMAGE_ROWS_MAX,
  type Page,
  pagesOf,
  type RenderRequest,
} from './pages.ts';
import { columnsOf } from './table.ts';

/** The width that a table cell needs besides its text: left and right padding, plus a margin for rounding. */
const CELL_PX = 24;
const BAR_PX = 66;
const COLUMN_PX_MAX = 420;
/** The number of table rows that a notice can displace in a card. */
const NOTICE_ROWS = 2;

interface Table {
  chart: ChartSpec;
  result: ChartRows;
}

const count = (value: number) => value.toLocaleString('en-GB');

/** Indexes of the table's columns in groups that fit `width`. Later groups repeat the first column. */
function columnGroups({ chart, result }: Table, width: number): number[][] {
  const widths = columnsOf(withFormats(chart, result), result).map((column) => {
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

function tableOf(chart: ChartSpec, { answers }: RenderRequest): Table | null {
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

/** Whether the card of a dashboard may be too small for the table. */
function overflows(table: Table, { spec }: RenderRequest): boolean {
  const item = (spec.tabs?.length ? spec.tabs : [{ name: '' }])
    .flatMap(({ name }) => layoutOn(spec as DashboardSpec, name))
    .find(({ chart }) => chart === table.chart.name);
  if (!item) return true;
  const { w, h } = cardSize(item);
  const room = rowsIn(h) - (table.result.truncated ? NOTICE_ROWS : 0);
  return rowsWithinLimit(table) > room || columnGroups(table, w).length > 1;
}

/** Returns an appendix with the tables that overflow their cards, and the pivot tables with notices; null if there are none. */
function appendixOf(request: RenderRequest, onCards: Map<string, string[]>): RenderRequest | null {
  const answers: RenderRequest['answers'] = {};
  const charts = request.spec.charts.filter((chart) => {
    const result = request.answers[chart.name];
    if (chart.type === 'PivotTable' && result && onCards.get(chart.name)?.length) {
      answers[chart.name] = result;
      return true;
    }
    const table = tableOf(chart, request);
    if (!table || !overflows(table, request)) return false;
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
function omission(chart: ChartSpec, request: RenderRequest): string[] {
  const { flow, paged, answers } = request;
  const result = answers[chart.name];
  if (!result) return [];
  const name = chart.title ?? chart.name;
  const total = result.truncated ? result.totalRows : result.rows.length;
  const of = total == null ? `more than ${count(result.rows.length)}` : count(total);
  const table = tableOf(chart, request);
  if (table && !flow && !paged && overflows(table, request))
    return [`${name}: of ${of} rows, the image has only the rows and columns that fit.`];
  const room = paged ? (flow ? Infinity : APPENDIX_ROWS) : IMAGE_ROWS_MAX;
  const shown = table ? Math.min(rowsWithinLimit(table), room) : result.rows.length;
  return shown === total ? [] : [`${name}: first ${count(shown)} of ${of} rows.`];
}

/** The pages of a report. Wide tables are split, and a dashboard's long tables continue on further pages. */
export function documentOf(given: RenderRequest): (Page & { notices: string[] })[] {
  const onCards = new Map<string, string[]>();
  const request: RenderRequest = {
    ...given,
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
    const shown = chart.type === 'Table' ? [] : (onCards.get(chart.name) ?? []);
    return shown.length > 0 ? [`${chart.title ?? chart.name}: ${shown.join(' ')}`] : omission(chart, request);
  });
  return pages.map((page, i) => ({ ...page, notices: i === 0 ? notices : [] }));
}
