import { loadChartData } from '../../api/index.ts';
import type { ChartData, ChartSpec } from '../../api/types.ts';
import { rowsToRender } from '../charts/rowsToRender.ts';
import type { Choices } from '../filters/choice.ts';
import { choicesFor } from './urlState.ts';

/** The dashboard state that determines the data of its charts. */
export interface ChartContext {
  slug: string;
  choices: Choices;
  asOf: string | null;
  /** Incremented each time the user requests a refresh that bypasses the cache. */
  refresh: number;
  everySeconds: number;
}

export interface ChartResult {
  data: ChartData;
  /** The request latency, as measured in the browser. */
  fetchMillis: number;
}

/** The cache key of a chart's data, shared by all pages that make the same request. */
export const chartKey = (slug: string, chart: string, choices: Choices, asOf: string | null) => [
  'chart',
  slug,
  chart,
  choices,
  asOf,
];

/** Returns the query options (cache key and fetch function) for the data of one chart. */
export function chartQuery(chart: ChartSpec, context: ChartContext, refresh: () => boolean = () => false) {
  const choices = choicesFor(context.choices, chart.ignoreFilters);
  return {
    queryKey: [...chartKey(context.slug, chart.name, choices, context.asOf), context.refresh],
    queryFn: async ({ signal }: { signal: AbortSignal }): Promise<ChartResult> => {
      const started = performance.now();
      const body = {
        filters: choices,
        rowsMax: rowsToRender(chart),
        ...(context.asOf && { asOf: context.asOf }),
        ...(refresh() && { refresh: true }),
      };
      const data = await loadChartData(context.slug, chart.name, body, signal);
      return { data, fetchMillis: performance.now() - started };
    },
    staleTime: Number.POSITIVE_INFINITY,
  };
}
