import { loadChartData } from '../../api/index.ts';
import type { ChartData, ChartSpec } from '../../api/types.ts';
import { rowsToRender } from '../charts/rowsToRender.ts';
import { requestOf, type View } from './view.ts';

/** The dashboard state that determines the data of its charts. */
export interface ChartContext extends View {
  slug: string;
  /** Incremented each time the user requests a refresh that bypasses the cache. */
  refresh: number;
  everySeconds: number;
}

export interface ChartResult {
  data: ChartData;
  /** The request latency, as measured in the browser. */
  fetchMillis: number;
}

/** Returns the fields of a request for rows that are rendered. */
export const renderOptions = (chart: ChartSpec) => ({ rowsMax: rowsToRender(chart) });

/** Returns the query options (cache key and fetch function) for the data of one chart. */
export function chartQuery(chart: ChartSpec, context: ChartContext, refresh: () => boolean = () => false) {
  const request = requestOf(chart, context);
  return {
    queryKey: ['chart', context.slug, chart.name, request, context.refresh],
    queryFn: async ({ signal }: { signal: AbortSignal }): Promise<ChartResult> => {
      const started = performance.now();
      const body = { ...request, ...renderOptions(chart), ...(refresh() && { refresh: true }) };
      const data = await loadChartData(context.slug, chart.name, body, signal);
      return { data, fetchMillis: performance.now() - started };
    },
    staleTime: Number.POSITIVE_INFINITY,
  };
}
