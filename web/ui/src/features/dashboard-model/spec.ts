import type { ChartSpec, Dashboard, DashboardSpec, LayoutItem } from '../../api/types.ts';
import { changesOf } from '../resources/changes.ts';
import { metadataOf, nameFrom, uniqueName } from '../resources/names.ts';
import { chartsOn } from './layout.ts';

/** Replaces the layout of one tab and leaves the other tabs unchanged. */
export function withLayout(spec: DashboardSpec, tab: string, items: LayoutItem[]): DashboardSpec {
  const here = new Set(chartsOn(spec, tab).map((chart) => chart.name));
  const rest = (spec.layout ?? []).filter((item) => !here.has(item.chart));
  return { ...spec, layout: [...rest, ...items] };
}

/** Whether a chart of a tab has a stored position, so that the tab is not arranged automatically. */
export const isArranged = (spec: DashboardSpec, tab: string) =>
  chartsOn(spec, tab).some(({ name }) => spec.layout?.some((item) => item.chart === name));

/** Adds a chart to a tab under a unique name. It has no stored position until the user moves a chart there. */
export function addChart(spec: DashboardSpec, given: ChartSpec, tab: string): DashboardSpec {
  const name = uniqueName(
    nameFrom(given.title ?? '', given.type === 'Text' ? 'text' : 'chart'),
    spec.charts.map((c) => c.name),
  );
  const chart = { ...given, name, ...(tab && { tab }) };
  const layout = spec.layout?.filter((item) => item.chart !== name);
  return { ...spec, charts: [...spec.charts, chart], ...(layout && { layout }) };
}

/** Moves a chart to a free position on another tab. */
export function moveToTab(spec: DashboardSpec, name: string, tab: string): DashboardSpec {
  const chart = spec.charts.find((item) => item.name === name);
  if (!chart) return spec;
  const charts = [...spec.charts.filter((item) => item !== chart), { ...chart, tab }];
  const layout = (spec.layout ?? []).filter((item) => item.chart !== name);
  return { ...spec, charts, layout };
}

export const changeChart = (spec: DashboardSpec, name: string, chart: ChartSpec): DashboardSpec => ({
  ...spec,
  charts: spec.charts.map((old) => (old.name === name ? { ...chart, name } : old)),
});

export function removeChart(spec: DashboardSpec, name: string): DashboardSpec {
  return dropUnused({
    ...spec,
    charts: spec.charts.filter((chart) => chart.name !== name),
    layout: (spec.layout ?? []).filter((item) => item.chart !== name),
  });
}

/** Removes the shared queries that no chart references. */
export const dropUnused = (spec: DashboardSpec): DashboardSpec => ({
  ...spec,
  queries: (spec.queries ?? []).filter((query) => spec.charts.some((chart) => chart.query === query.name)),
});

/** Removes a filter and the charts' references to it. */
export function removeFilter(spec: DashboardSpec, name: string): DashboardSpec {
  const charts = spec.charts.map(({ crossFilter, ignoreFilters, filterJoins, links, ...chart }) => ({
    ...chart,
    ...(crossFilter && crossFilter.filter !== name && { crossFilter }),
    ...(ignoreFilters && { ignoreFilters: ignoreFilters.filter((filter) => filter !== name) }),
    ...(filterJoins && { filterJoins: filterJoins.filter(({ filter }) => filter !== name) }),
    ...(links && {
      links: links.map((link) => ({
        ...link,
        filters: link.filters?.filter(({ fromFilter }) => fromFilter !== name),
      })),
    }),
  }));
  return { ...spec, charts, filters: (spec.filters ?? []).filter((filter) => filter.name !== name) };
}

/** Returns the SQL of a chart, either inline or from its shared query. */
export const sqlOfChart = (spec: DashboardSpec, chart: ChartSpec) =>
  chart.sql ?? spec.queries?.find((query) => query.name === chart.query)?.sql ?? '';

/** Removes empty and false properties, so that the YAML contains only explicit settings. */
function withoutEmpty<T extends object>(value: T): T {
  const entries = Object.entries(value).filter(
    ([, v]) =>
      v !== undefined &&
      v !== null &&
      v !== '' &&
      v !== false &&
      !(Array.isArray(v) && v.length === 0) &&
      !(typeof v === 'object' && !Array.isArray(v) && Object.keys(v).length === 0),
  );
  return Object.fromEntries(entries) as T;
}

/** Wraps a spec in a Dashboard resource, preserving the labels of `old`. */
export function resourceOf(slug: string, spec: DashboardSpec, old?: Dashboard): Dashboard {
  return {
    apiVersion: 'weir.dev/v1alpha1',
    kind: 'Dashboard',
    metadata: metadataOf(slug, old?.metadata.labels),
    spec: withoutEmpty({
      ...spec,
      charts: spec.charts.map(withoutEmpty),
      filters: spec.filters?.map(withoutEmpty),
    }) as DashboardSpec,
  };
}

export const emptySpec = (warehouse: string): DashboardSpec => ({
  warehouseRef: { name: warehouse },
  title: 'New dashboard',
  charts: [],
});

/** Describes the differences between two versions of a dashboard, one per line. */
export function changesBetween(old: DashboardSpec, now: DashboardSpec): string[] {
  const rows = (spec: DashboardSpec) =>
    spec.charts.map((chart) => ({ ...chart, rows: sqlOfChart(spec, chart) }));
  const rest = ({
    title: _,
    charts: __,
    filters: ___,
    tabs: ____,
    queries: _____,
    ...other
  }: DashboardSpec) => JSON.stringify(other);
  return [
    ...(old.title === now.title ? [] : [`The title was changed to “${now.title}”`]),
    ...changesOf('Chart', rows(old), rows(now)),
    ...changesOf('Filter', old.filters ?? [], now.filters ?? []),
    ...changesOf('Tab', old.tabs ?? [], now.tabs ?? []),
    ...(rest(old) === rest(now) ? [] : ['The layout or settings were changed']),
  ];
}
