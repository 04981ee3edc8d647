import { useEffect } from 'react';
import { warmDashboard } from '../../api/index.ts';
import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import { tabOf } from '../dashboard-model/layout.ts';
import { renderOptions } from './chartQuery.ts';
import { missingFilters, requestOf, type View } from './view.ts';

/**
 * Has the data of the other tabs prefetched when a dashboard opens. The charts of the open tab need no such
 * request, because their own requests resume the cluster.
 */
export function useWarmCluster(slug: string, spec: DashboardSpec, tab: string, view: View, enabled: boolean) {
  // biome-ignore lint/correctness/useExhaustiveDependencies: only the view with which the dashboard opens counts.
  useEffect(() => {
    const charts = spec.charts.filter(
      (chart) => chart.type !== 'Text' && missingFilters(chart, view).length === 0,
    );
    const shown = charts.filter((chart) => tabOf(spec, chart) === tab);
    const hidden = charts.filter((chart) => !shown.includes(chart));
    const requests = (some: ChartSpec[]) =>
      Object.fromEntries(
        some.map((chart) => [chart.name, { ...requestOf(chart, view), ...renderOptions(chart) }]),
      );
    // After a failure, each chart fetches its data when it is shown.
    if (enabled && hidden.length > 0) warmDashboard(slug, requests(shown), requests(hidden)).catch(() => {});
  }, [slug]);
}
