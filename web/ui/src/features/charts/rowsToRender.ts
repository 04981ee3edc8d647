import type { ChartSpec } from '../../api/types.ts';

const ROWS_DEFAULT = 10_000;
/** The most rows that the server returns for a structured query with totals. */
const PIVOT_ROWS = 20_000;

/**
 * Returns how many rows to fetch for a chart; matches `ChartQuery.rowsToRender` on the server. This can
 * exceed the chart's `limit`, which `planChart` applies later.
 */
export const rowsToRender = (spec: ChartSpec) =>
  Math.max(
    spec.type === 'PivotTable' || spec.structuredQuery?.totals ? PIVOT_ROWS : ROWS_DEFAULT,
    spec.limit ?? 0,
  );
