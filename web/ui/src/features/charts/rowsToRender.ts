import type { ChartSpec } from '../../api/types.ts';

const ROWS_DEFAULT = 10_000;
/** The most rows that the server returns for a structured query with totals. */
const PIVOT_ROWS = 20_000;
/** The most combinations of periods and series that the server generates. */
const GRID_ROWS = 100_000;

/** Whether a chart has a row for every period of several series, however few have data. */
const drawsGrid = ({ type, structuredQuery }: ChartSpec) =>
  ['TimeSeries', 'Line', 'Area', 'Bar'].includes(type) &&
  (structuredQuery?.dimensions?.length ?? 0) > 1 &&
  (structuredQuery?.measures ?? []).some(
    ({ calculation }) => calculation === 'RunningTotal' || calculation === 'MovingAverage',
  );

/**
 * Returns how many rows to fetch for a chart; matches `ChartQuery.rowsToRender` on the server. This can
 * exceed the chart's `limit`, which `planChart` applies later.
 */
export const rowsToRender = (spec: ChartSpec) =>
  Math.max(
    spec.type === 'PivotTable' || spec.structuredQuery?.totals ? PIVOT_ROWS : ROWS_DEFAULT,
    drawsGrid(spec) ? GRID_ROWS : 0,
    spec.limit ?? 0,
  );
