import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useRef } from 'react';
import { loadChartCsv, loadWorkbook } from '../../api/index.ts';
import type { ChartData, ChartSpec } from '../../api/types.ts';
import { isSet } from '../filters/choice.ts';
import { type ChartContext, chartQuery } from './chartQuery.ts';
import { isFiltered, missingFilters, requestOf, requiredFilters } from './view.ts';

/** All rows of a chart's query as a file, including those that the chart omits. */
export const loadRowsFile = (type: 'CSV' | 'Excel', chart: ChartSpec, context: ChartContext) =>
  (type === 'CSV' ? loadChartCsv : loadWorkbook)(context.slug, chart.name, requestOf(chart, context));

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
    enabled: missingFilters(chart, context).length === 0,
    placeholderData: keepPreviousData,
    ...(context.everySeconds > 0 && { refetchInterval: context.everySeconds * 1000 }),
  });
}

/** Whether a filtered chart can also show its data without filters. */
export const hasUnfiltered = (chart: ChartSpec, context: ChartContext) =>
  ['TimeSeries', 'Line', 'BigNumber'].includes(chart.type) &&
  !chart.encoding?.compare &&
  requiredFilters(chart, context).length === 0 &&
  isFiltered(requestOf(chart, context));

/** Loads a chart's data without the dashboard filters, for comparison. */
export function useUnfiltered(
  chart: ChartSpec,
  context: ChartContext,
  wanted: boolean,
): ChartData | undefined {
  const enabled = wanted && hasUnfiltered(chart, context);
  // The server applies the default of an absent filter, so those filters are sent empty.
  const defaults = (context.filters ?? []).filter((filter) => isSet(filter.default));
  const choices = Object.fromEntries(defaults.map(({ name }) => [name, {}]));
  const query = useQuery({
    ...chartQuery(chart, { ...context, choices, sources: {}, crossFilters: [] }),
    enabled,
  });
  return enabled ? query.data?.data : undefined;
}
