import { loadDashboard } from '../../api/index.ts';
import { dashboardKey } from '../dashboard-model/keys.ts';
import { chartsOn, layoutOn, tabOf } from '../dashboard-model/layout.ts';
import { chartQuery } from './chartQuery.ts';
import { missingFilters, readView } from './view.ts';

// This module runs before React has loaded, so it must not import it.

/** The cache key and fetch function of a request. */
export interface Query<T = unknown> {
  queryKey: unknown[];
  queryFn: (context: { signal: AbortSignal }) => Promise<T>;
}

/**
 * Sends a query's request now. The first call of the returned query's function gets that response; later
 * calls, such as retries, send a new request.
 */
export function startNow<T>({ queryKey, queryFn }: Query<T>): Query<T> & { response: Promise<T> } {
  const abort = new AbortController();
  const response = queryFn({ signal: abort.signal });
  // The caller of the query's function handles a failure.
  response.catch(() => {});
  let used = false;
  return {
    queryKey,
    response,
    queryFn: (context) => {
      if (used) return queryFn(context);
      used = true;
      context.signal.addEventListener('abort', () => abort.abort());
      return response;
    },
  };
}

/** The requests of a dashboard page that are sent while the app's code is still loading. */
export interface Prefetch {
  dashboard: Query;
  /** The queries of the charts, from top to bottom; none if the dashboard cannot be loaded. */
  charts: Promise<Query[]>;
}

/** Requests a dashboard and then the data of its charts, so that cards render once, with data. */
export function prefetchDashboard(slug: string, search: URLSearchParams): Prefetch {
  const dashboard = startNow({ queryKey: dashboardKey(slug), queryFn: () => loadDashboard(slug) });
  const charts = dashboard.response.then(
    (response) => {
      const { spec } = response.resource;
      const context = { ...readView(response, search), slug, refresh: 0, everySeconds: 0 };
      const tab = search.get('tab') ?? tabOf(spec, undefined);
      const byName = new Map(chartsOn(spec, tab).map((chart) => [chart.name, chart]));
      // A browser sends six requests at a time over HTTP/1.1, so the visible charts go first.
      return layoutOn(spec, tab)
        .flatMap((item) => byName.get(item.chart) ?? [])
        .filter((chart) => chart.type !== 'Text' && missingFilters(chart, context).length === 0)
        .map((chart) => startNow(chartQuery(chart, context)));
    },
    () => [],
  );
  return { dashboard, charts };
}
