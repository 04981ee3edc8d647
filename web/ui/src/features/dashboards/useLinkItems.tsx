import { useQuery } from '@tanstack/react-query';
import { useLocation } from 'wouter';
import { resolveLinks } from '../../api/links.ts';
import type { ChartData, ChartSpec } from '../../api/types.ts';
import { LayoutDashboard } from '../../ui/icons.ts';
import type { SelectedMark } from '../charts/mark.ts';
import type { MarkMenuItem } from './MarkMenu.tsx';
import type { Mark } from './marks.ts';
import { requestOf, type View } from './view.ts';

/** The chart types in which a mark is one row of the result. */
const ROW_TYPES = ['Table', 'Scatter', 'PointMap'];

/** Unlike the mark of a cross-filter, it includes the columns that cannot be traced to a table. */
function markOf(chart: ChartSpec, data: ChartData, selected: SelectedMark): Mark {
  const row = data.rows[selected.row];
  const query = chart.structuredQuery;
  const cells =
    row && (!query || query.ungrouped) && ROW_TYPES.includes(chart.type)
      ? data.columns.map(({ name }, at) => ({ column: name, cell: row[at] }))
      : selected.dimensions;
  const scalars = cells.filter(({ cell }) => cell === null || typeof cell !== 'object');
  const values = Object.fromEntries(scalars.map(({ column, cell }) => [column, cell ?? null]));
  return { values: values as Mark['values'], other: selected.other };
}

/** Returns the menu items that open other dashboards with the values of a mark and the current filters. */
export function useLinkItems(
  slug: string,
  view: View,
  { chart, data, mark }: { chart: ChartSpec; data: ChartData; mark: SelectedMark },
  embedded: boolean,
): MarkMenuItem[] {
  const links = embedded ? [] : (chart.links ?? []);
  const request = { view: requestOf(chart, view), mark: markOf(chart, data, mark) };
  const resolved = useQuery({
    queryKey: ['links', slug, chart.name, request],
    queryFn: () => resolveLinks(slug, chart.name, request),
    enabled: links.length > 0,
    gcTime: 0,
  });
  const [, navigate] = useLocation();
  const combined =
    mark.row < 0 ? 'This mark combines several values. Select them in View as table.' : undefined;
  return links.map((link, i) => {
    const { title = link.title ?? link.dashboard, path, problem, omitted = [] } = resolved.data?.[i] ?? {};
    return {
      label: link.title ?? `Open ${title}`,
      icon: <LayoutDashboard size={14} aria-hidden="true" />,
      unavailable: combined ?? (path ? undefined : (problem ?? resolved.error?.message ?? 'Loading…')),
      hint: omitted.length > 0 ? `It has no filter for ${omitted.join(' or ')}.` : undefined,
      run: () => path && navigate(path),
    };
  });
}
