import { useQuery } from '@tanstack/react-query';
import type { EffectiveCalendar } from '../../api/calendar.ts';
import { loadDashboard, loadNotebook } from '../../api/index.ts';
import type { ReportSpec } from '../../api/reports.ts';
import type { DashboardSpec, FilterSpec, NotebookSpec } from '../../api/types.ts';
import type { Period } from '../../ui/periods.ts';
import { grainsOf } from '../dashboard-model/grainSwitch.ts';

/** Identifies the dashboard or notebook that a report sends. */
export interface SourceRef {
  kind: 'dashboard' | 'notebook';
  slug: string;
}

/** The parts of a dashboard or notebook that a report can refer to. */
export interface Source extends SourceRef {
  title: string;
  warehouse: string;
  /** The charts and tables that have rows. */
  charts: { name: string; title: string }[];
  filters: FilterSpec[];
  notebook?: NotebookSpec;
  /** The calendar of a dashboard's page. */
  calendar?: EffectiveCalendar;
  /** The grains that a dashboard's switch offers. */
  grains?: Period[];
}

export const slugOf = (namespace: string, name: string) =>
  namespace === 'default' ? name : `${namespace}~${name}`;

/** Returns the source of a report in a Kubernetes namespace; null if it sends a query. */
export function sourceRefOf(namespace: string, content: ReportSpec['content']): SourceRef | null {
  const ref = content.dashboardRef ?? content.notebookRef;
  return ref
    ? { kind: content.dashboardRef ? 'dashboard' : 'notebook', slug: slugOf(namespace, ref.name) }
    : null;
}

export const pathOf = ({ kind, slug }: SourceRef) =>
  `/${kind === 'dashboard' ? 'd' : 'n'}/${encodeURIComponent(slug)}`;

const partsOfDashboard = ({ charts, filters = [] }: DashboardSpec) => ({
  filters,
  grains: grainsOf(charts),
  charts: charts
    .filter(({ type }) => type !== 'Text')
    .map(({ name, title }) => ({ name, title: title || name })),
});

/** As in the report itself, a query cell counts as a table only if no chart uses it. */
const partsOfNotebook = (notebook: NotebookSpec) => ({
  notebook,
  filters: [],
  charts: notebook.cells
    .filter(
      ({ name, chart, sql }) =>
        chart || (sql?.trim() && !notebook.cells.some((other) => other.chart?.query === name)),
    )
    .map(({ name, chart }) => ({ name, title: chart?.title || name })),
});

export async function loadSource(ref: SourceRef): Promise<Source> {
  const loaded = await (ref.kind === 'dashboard' ? loadDashboard : loadNotebook)(ref.slug);
  const { spec } = loaded.resource;
  const parts = 'cells' in spec ? partsOfNotebook(spec) : partsOfDashboard(spec);
  return {
    kind: ref.kind,
    slug: ref.slug,
    title: spec.title,
    warehouse: spec.warehouseRef.name,
    ...parts,
    ...('calendar' in loaded && { calendar: loaded.calendar }),
  };
}

/** Loads the stored version of a dashboard or notebook, which is the version that a report sends. */
export const useSource = (ref: SourceRef | null) =>
  useQuery({
    queryKey: ['report-source', ref?.kind, ref?.slug],
    queryFn: () => loadSource(ref as SourceRef),
    enabled: ref !== null,
    staleTime: 10_000,
    gcTime: 0,
  });

export const chartTitle = (source: Source | undefined, name: string) =>
  source?.charts.find((chart) => chart.name === name)?.title ?? name;
