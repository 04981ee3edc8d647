import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useRef } from 'react';
import { loadChartCsv, loadChartData, loadWorkbook } from '../../api/index.ts';
import type { ChartData, ChartSpec } from '../../api/types.ts';
import { rowsToRender } from '../charts/data.ts';
import { type Choices, choicesFor, isSet } from './urlState.ts';

/** The dashboard state that determines the data of its charts. */
export interface Asked {
  slug: string;
  choices: Choices;
  asOf: string | null;
  /** Incremented each time the user requests a refresh that bypasses the cache. */
  refresh: number;
  everySeconds: number;
}

export interface ChartAnswer {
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
export function chartQuery(chart: ChartSpec, asked: Asked, refresh: () => boolean = () => false) {
  const choices = choicesFor(asked.choices, chart.ignoreFilters);
  return {
    queryKey: [...chartKey(asked.slug, chart.name, choices, asked.asOf), asked.refresh],
    queryFn: async ({ signal }: { signal: AbortSignal }): Promise<ChartAnswer> => {
      const started = performance.now();
      const body = {
        filters: choices,
        rowsMax: rowsToRender(chart),
        ...(asked.asOf && { asOf: asked.asOf }),
        ...(refresh() && { refresh: true }),
      };
      const data = await loadChartData(asked.slug, chart.name, body, signal);
      return { data, fetchMillis: performance.now() - started };
    },
    staleTime: Number.POSITIVE_INFINITY,
  };
}

/** All rows of a chart's query as a file, including those that the chart omits. */
export const loadRowsFile = (type: 'CSV' | 'Excel', chart: ChartSpec, { slug, choices, asOf }: Asked) =>
  (type === 'CSV' ? loadChartCsv : loadWorkbook)(slug, chart.name, {
    filters: choicesFor(choices, chart.ignoreFilters),
    ...(asOf && { asOf }),
  });

/** Loads the data of one chart. The previous result remains while a request with new filters is pending. */
export function useChartData(chart: ChartSpec, asked: Asked) {
  const refreshed = useRef(asked.refresh);
  const { queryFn, ...rest } = chartQuery(chart, asked, () => asked.refresh !== refreshed.current);
  return useQuery({
    ...rest,
    queryFn: async (context) => {
      const answer = await queryFn(context);
      refreshed.current = asked.refresh;
      return answer;
    },
    placeholderData: keepPreviousData,
    ...(asked.everySeconds > 0 && { refetchInterval: asked.everySeconds * 1000 }),
  });
}

/** Loads a chart's data without the dashboard filters, for comparison. Runs only if a filter applies. */
export function useUnfiltered(chart: ChartSpec, asked: Asked): ChartData | undefined {
  const comparable = ['TimeSeries', 'Line', 'BigNumber'].includes(chart.type) && !chart.encoding?.compare;
  const own = choicesFor(asked.choices, chart.ignoreFilters);
  const wanted = comparable && Object.values(own).some(isSet);
  // Send each filter as empty, because the server applies the default of an absent filter.
  const none = Object.fromEntries(Object.keys(own).map((name) => [name, {}]));
  const query = useQuery({
    queryKey: [...chartKey(asked.slug, chart.name, none, asked.asOf), asked.refresh],
    queryFn: async ({ signal }): Promise<ChartAnswer> => {
      const started = performance.now();
      const body = { filters: none, rowsMax: rowsToRender(chart), ...(asked.asOf && { asOf: asked.asOf }) };
      return {
        data: await loadChartData(asked.slug, chart.name, body, signal),
        fetchMillis: performance.now() - started,
      };
    },
    enabled: wanted,
    staleTime: Number.POSITIVE_INFINITY,
  });
  return wanted ? query.data?.data : undefined;
}
