import type { ChartSpec, NotebookSpec } from '../../api/types.ts';
import type { CellChart } from './notebook.ts';
import type { CellResult } from './results.ts';

/** Returns the name of a cell in the builder, whose titles count “rows” rather than the default name “query”. */
export const aliasOf = (cell: string) => (/^query(-\d+)?$/.test(cell) ? 'rows' : cell);

/** Converts a cell's chart for the builder and the renderer, whose structured queries name their source. */
export function chartSpecOf(name: string, { query, structuredQuery, ...appearance }: CellChart): ChartSpec {
  return {
    ...appearance,
    name,
    ...(structuredQuery && { structuredQuery: { ...structuredQuery, table: aliasOf(query) } }),
  };
}

/** The inverse of `chartSpecOf`. It omits the properties that only the charts of a dashboard have. */
export function cellChartOf(chart: ChartSpec, query: string): CellChart {
  const { title, subtitle, type, encoding, columns, format, stacked, horizontal, limit, threshold, display } =
    chart;
  const structuredQuery = chart.structuredQuery && { ...chart.structuredQuery, table: undefined };
  const all = {
    query,
    structuredQuery,
    title,
    subtitle,
    type,
    encoding,
    columns,
    format,
    stacked,
    horizontal,
    limit,
    threshold,
    display,
  };
  // The round trip removes the undefined properties at every level.
  return JSON.parse(JSON.stringify(all)) as CellChart;
}

/** Returns the context in which a structured query reads the result of `sourceSql`. */
export const queryContextOf = (spec: NotebookSpec, sourceSql?: string) => ({
  namespace: spec.namespace,
  cluster: spec.computeClusterRef?.name,
  sourceSql,
});

/** A chart of more rows than this is hard to read, unless the query has already grouped them. */
const READABLE_ROWS = 100;

/** Whether a new chart of a result should start by aggregating it. */
export const needsSummary = ({ rows, sql, status }: CellResult) =>
  status.stats.truncated ||
  status.stats.rowsReturned > rows.length ||
  (rows.length > READABLE_ROWS && !/\bGROUP\s+BY\b/i.test(sql));
