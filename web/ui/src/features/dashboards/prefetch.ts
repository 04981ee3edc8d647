import type { QueryClient } from '@tanstack/react-query';
import { loadDashboard } from '../../api/index.ts';
import { dashboardKey } from '../dashboard-model/keys.ts';
import { chartsOn, tabOf } from '../dashboard-model/layout.ts';
import { readUrlState } from './urlState.ts';
import { chartQuery } from './useChartData.ts';

/**
 * Prefetches a dashboard and its chart data while the page's code is still loading, so that cards render
 * once, with data. The page repeats any request that fails.
 */
export async function prefetchDashboard(
  client: QueryClient,
  slug: string,
  search: URLSearchParams,
): Promise<void> {
  const dashboard = await client
    .fetchQuery({ queryKey: dashboardKey(slug), queryFn: () => loadDashboard(slug) })
    .catch(() => undefined);
  if (!dashboard) return;
  const { spec } = dashboard.resource;
  const { choices, asOf } = readUrlState(spec.filters ?? [], search);
  const context = {
    slug,
    choices,
    asOf,
    refresh: 0,
    everySeconds: 0,
  };
  const tab = search.get('tab') ?? tabOf(spec, undefined);
  const charts = chartsOn(spec, tab).filter((chart) => chart.type !== 'Text');
  await Promise.all(charts.map((chart) => client.prefetchQuery(chartQuery(chart, context))));
}
