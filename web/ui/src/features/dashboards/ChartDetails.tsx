import { useQuery } from '@tanstack/react-query';
import { structuredApi } from '../../api/structured.ts';
import type { ChartSpec, DashboardResponse, FilterSpec } from '../../api/types.ts';
import { sqlOfChart } from '../dashboard-model/spec.ts';
import { type Choices, filterTitle } from '../filters/choice.ts';
import type { CardStatus } from './ChartCard.tsx';
import { DetailsPanel } from './DetailsPanel.tsx';
import { filteredSql, isWritable } from './filteredSql.ts';
import type { ViewRequest } from './view.ts';

interface ChartDetailsProps {
  dashboard: DashboardResponse;
  chart: ChartSpec;
  /** The filters that restrict the chart, and the descriptions of the cross-filters that do. */
  applied: { filters: FilterSpec[]; choices: Choices; crossFilters: string[] };
  request: ViewRequest;
  status: CardStatus | undefined;
  onClose: () => void;
}

/** The details of a chart, with SQL that includes the dashboard's filters. */
export function ChartDetails({ dashboard, chart, applied, request, status, onClose }: ChartDetailsProps) {
  const { slug, resource } = dashboard;
  const structured = chart.structuredQuery != null;
  const compiled = useQuery({
    queryKey: ['chart-sql', slug, dashboard.version, chart.name, request],
    queryFn: () => structuredApi.drill(slug, chart.name, { view: request, steps: [] }),
    enabled: structured,
  });
  const written = sqlOfChart(resource.spec, chart);
  // A filter that applies after a join cannot be written by shadowing its table.
  const afterJoin = (filter: FilterSpec) => status?.result?.data.joinFilters?.includes(filter.name) === true;
  const sql = structured
    ? (compiled.data?.sql ?? '')
    : filteredSql(
        written,
        applied.filters.filter((filter) => !afterJoin(filter)),
        applied.choices,
        resource.spec.namespace,
      );
  const unwritten = applied.filters.filter(
    (filter) => afterJoin(filter) || !isWritable(filter, written, resource.spec.namespace),
  );
  const omitted = (
    structured
      ? (compiled.data?.omittedFilters ?? [])
      : [...applied.crossFilters, ...unwritten.map(filterTitle)]
  ).join(' and ');
  return <DetailsPanel chart={chart} sql={sql} omitted={omitted} status={status} onClose={onClose} />;
}
