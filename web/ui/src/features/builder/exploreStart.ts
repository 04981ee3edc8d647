import type { QueryClient } from '@tanstack/react-query';
import type { StructuredQuery } from '../../api/structured.ts';
import type { ChartSpec } from '../../api/types.ts';
import { plainName, qualified } from '../structured-query/tables.ts';
import type { QueryContext } from './context.ts';
import { completedDraft, type Draft, draftOf, isDrawable } from './draft.ts';
import { sourceRequest } from './source.ts';

const BLANK: ChartSpec = { name: 'chart', type: 'Table' };

const isObject = (value: unknown) => typeof value === 'object' && value !== null && !Array.isArray(value);

/** Checks the structure that the controls rely on. The server validates the query itself. */
function parseChart(text: string): Partial<ChartSpec> {
  try {
    const chart = JSON.parse(text) as Partial<ChartSpec>;
    const { dimensions = [], measures = [], filters = [], sort = [] } = chart.structuredQuery ?? {};
    const hasLists = [dimensions, measures, filters, sort].every((list) => list.every(isObject));
    const hasFields = dimensions.every(({ field }) => typeof field === 'string');
    const hasTexts = [chart.sql, chart.title].every((value) => typeof (value ?? '') === 'string');
    if (isObject(chart) && hasLists && hasFields && hasTexts) return chart;
  } catch {
    // Reported below.
  }
  throw new Error('The link does not contain a valid chart. It may have been cut off; copy it again.');
}

/** Returns the context that the parameters `namespace` and `calendar` of the URL describe. */
export function requestedContext(parameters: URLSearchParams): QueryContext {
  const namespace = parameters.get('namespace') ?? undefined;
  try {
    const calendar = JSON.parse(parameters.get('calendar') ?? 'null');
    if (calendar === null || isObject(calendar)) return { namespace, calendar: calendar ?? undefined };
  } catch {
    // Reported below.
  }
  throw new Error('The link does not contain a valid calendar. It may have been cut off; copy it again.');
}

/** Returns the chart that the parameters `chart`, `sql`, `table` or `model` of the URL describe. */
function requestedChart(parameters: URLSearchParams): Partial<ChartSpec> {
  const [chart, sql, table, model] = ['chart', 'sql', 'table', 'model'].map((name) => parameters.get(name));
  if (chart) return parseChart(chart);
  if (sql) return { sql };
  if (table) return { structuredQuery: { table: plainName(table) ?? table } };
  return model ? { structuredQuery: { model } } : {};
}

/** Returns the draft with which the explore page starts. It completes the type, encoding and query. */
export async function loadStart(
  client: QueryClient,
  parameters: URLSearchParams,
  context: QueryContext,
): Promise<Draft> {
  const requested = requestedChart(parameters);
  const opened = draftOf({ ...BLANK, ...requested, name: BLANK.name }, !requested.type);
  const given = opened.chart.structuredQuery;
  if (!given) return opened;
  // The chart may be saved to a dashboard with another namespace.
  const { namespace } = context;
  const query: StructuredQuery = given.table ? { ...given, table: qualified(given.table, namespace) } : given;
  if (isDrawable(requested)) return { ...opened, chart: { ...opened.chart, structuredQuery: query } };
  const source = await client.fetchQuery(sourceRequest(client, query, context));
  return completedDraft({ ...opened.chart, type: requested.type, structuredQuery: query }, source);
}
