import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useRef } from 'react';
import { loadChartCsv, loadChartData, loadWorkbook } from '../../api/index.ts';
import type { ChartData, ChartSpec } from '../../api/types.ts';
import { rowsToRender } from '../charts/rowsToRender.ts';
import { isSet } from '../filters/choice.ts';
import { type ChartContext, type ChartResult, chartKey, chartQuery } from './chartQuery.ts';
import { choicesFor } from './urlState.ts';

/** All rows of a chart's query as a file, including those that the chart omits. */
export const loadRowsFile = (
  type: 'CSV' | 'Excel',
  chart: ChartSpec,
  { slug, choices, asOf }: ChartContext,
) =>
  (type === 'CSV' ? loadChartCsv : loadWorkbook)(slug, chart.name, {
    filters: choicesFor(choices, chart.ignoreFilters),
    ...(asOf && { asOf }),
  });

/** Loads the data of one chart. The previous result remains while a request with new filters is pending. */
export function useChartData(chart: ChartSpec, context: ChartContext) {
  const refreshed = useRef(context.refresh);
  const { queryFn, ...rest } = chartQuery(chart, context, () => context.refresh !== refreshed.current);
  return useQuery({
    ...rest,
    queryFn: async (queryContext) => {
      const result = await queryFn(queryContext);
      refreshed.current = context.refresh;
      return result;
    },
    placeholderData: keepPreviousData,
    ...(context.everySeconds > 0 && { refetchInterval: context.everySeconds * 1000 }),
  });
}

/** Loads a chart's data without the dashboard filters, for comparison. Runs only if a filter applies. */
export function useUnfiltered(chart: ChartSpec, context: ChartContext): ChartData | undefined {
  const comparable = ['TimeSeries', 'Line', 'BigNumber'].includes(chart.type) && !chart.encoding?.compare;
  const own = choicesFor(context.choices, chart.ignoreFilters);
  const wanted = comparable && Object.values(own).some(isSet);
  // Send each filter as empty, because the server applies the default of an absent filter.
  const none = Object.fromEntries(Object.keys(own).map((name) => [name, {}]));
  const query = useQuery({
    queryKey: [...chartKey(context.slug, chart.name, none, context.asOf), context.refresh],
    queryFn: async ({ signal }): Promise<ChartResult> => {
      const started = performance.now();
      const body = {
        filters: none,
        rowsMax: rowsToRender(chart),
        ...(context.asOf && { asOf: context.asOf }),
      };
      return {
        data: await loadChartData(context.slug, chart.name, body, signal),
        fetchMillis: performance.now() - started,
      };
    },
    enabled: wanted,
    staleTime: Number.POSITIVE_INFINITY,
  });
  return wanted ? query.data?.data : undefined;
}
