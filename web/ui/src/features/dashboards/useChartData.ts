import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useRef } from 'react';
import { loadChartCsv, loadChartData, loadWorkbook } from '../../api/index.ts';
import type { ChartData, ChartSpec } from '../../api/types.ts';
import { rowsToRender } from '../charts/data.ts';
import { type Choices, choicesFor, isSet } from './urlState.ts';

/** What a page asks its charts for. */
export interface Asked {
  slug: string;
  choices: Choices;
  asOf: string | null;
  /** Grows when the reader asks for a run past the cache. */
  refresh: number;
  everySeconds: number;
}

export interface ChartAnswer {
  data: ChartData;
  /** From asking to having it, as the browser saw it. */
  fetchMillis: number;
}

/** The key of a chart's data; the same for every page that asks the same. */
export const chartKey = (slug: string, chart: string, choices: Choices, asOf: string | null) => [
  'chart',
  slug,
  chart,
  choices,
  asOf,
];

/** How the data of one chart is asked for, and under which key it is kept. */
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

/** The data of one chart. While other filters are being asked for, the last good answer stays. */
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

/** The chart without the page's filters, to compare with; asked for only when there are filters that matter. */
export function useUnfiltered(chart: ChartSpec, asked: Asked): ChartData | undefined {
  const comparable = ['TimeSeries', 'Line', 'BigNumber'].includes(chart.type) && !chart.encoding?.compare;
  const own = choicesFor(asked.choices, chart.ignoreFilters);
  const wanted = comparable && Object.values(own).some(isSet);
  // Named and empty, because the server would put the default of an absent one.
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
