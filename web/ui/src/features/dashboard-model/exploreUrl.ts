import type { ChartSpec, DashboardSpec } from '../../api/types.ts';

/** Servers and proxies limit the request line to about 4 kB. Longer parameters go into the fragment. */
const SEARCH_MAX = 2000;

/**
 * Returns the URL that opens a chart in the chart builder. The builder chooses the type and encoding if they
 * are absent. `namespace` resolves unqualified table names, and `calendar` overrides the warehouse's.
 */
export function exploreUrl(
  chart: Partial<ChartSpec>,
  namespace?: string,
  calendar?: DashboardSpec['calendar'],
): string {
  const parameters = new URLSearchParams({
    chart: JSON.stringify(chart),
    ...(namespace && { namespace }),
    ...(calendar && { calendar: JSON.stringify(calendar) }),
  });
  const text = parameters.toString();
  return `/explore${text.length > SEARCH_MAX ? '#' : '?'}${text}`;
}
