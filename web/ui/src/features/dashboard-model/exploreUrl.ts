import type { ChartSpec } from '../../api/types.ts';

/** Servers and proxies limit the request line to about 4 kB. Longer parameters go into the fragment. */
const SEARCH_MAX = 2000;

/**
 * Returns the URL that opens a chart in the chart builder. The builder chooses the type and encoding if they
 * are absent. `namespace` resolves unqualified table names.
 */
export function exploreUrl(chart: Partial<ChartSpec>, namespace?: string): string {
  const parameters = new URLSearchParams({ chart: JSON.stringify(chart), ...(namespace && { namespace }) });
  const text = parameters.toString();
  return `/explore${text.length > SEARCH_MAX ? '#' : '?'}${text}`;
}
