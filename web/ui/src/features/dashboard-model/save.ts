import { type QueryClient, useQuery, useQueryClient } from '@tanstack/react-query';
import { WeirError } from '../../api/client.ts';
import { listDashboards, loadDashboard, saveDashboard } from '../../api/index.ts';
import type { ChartSpec, DashboardResponse, DashboardSpec } from '../../api/types.ts';
import { createPrivate, warehouseName } from '../resources/create.ts';
import { nameFrom } from '../resources/names.ts';
import { outsideSharedFolder } from '../sharing/folders.ts';
import { withSharingOf } from '../sharing/visibility.ts';
import { dashboardKey } from './keys.ts';
import { tabOf } from './layout.ts';
import { addChart, emptySpec, resourceOf } from './spec.ts';

/** Creates a private dashboard under a name derived from its title. */
export async function createDashboard(spec: DashboardSpec): Promise<DashboardResponse> {
  const taken = (await listDashboards()).map((dashboard) => dashboard.slug);
  return createPrivate(spec, nameFrom(spec.title, 'dashboard'), taken, (slug, own) =>
    saveDashboard(slug, resourceOf(slug, own), 0),
  );
}

/** Updates the query cache after a save. Chart data is cached by chart name, and the SQL may have changed. */
export function cacheSavedDashboard(client: QueryClient, response: DashboardResponse) {
  client.removeQueries({ queryKey: ['chart', response.slug] });
  client.removeQueries({ queryKey: ['filter-options', response.slug] });
  client.setQueryData(dashboardKey(response.slug), response);
  void client.invalidateQueries({ queryKey: ['dashboards'] });
  void client.invalidateQueries({ queryKey: ['home'] });
}

/** Returns a function that adds a chart to an existing dashboard, or to a new one with the given title. */
export function useAddToDashboard() {
  const client = useQueryClient();
  return async (chart: ChartSpec, target: { slug: string } | { title: string }): Promise<string> => {
    let response: DashboardResponse;
    if ('slug' in target) {
      const old = await loadDashboard(target.slug);
      if (old.editable === false)
        throw new WeirError(403, {
          code: 'PERMISSION_DENIED',
          message: 'This dashboard is managed by a file, Git or kubectl and cannot be edited here.',
          hint: 'Choose another dashboard, or save a copy of this one first.',
        });
      const { spec } = old.resource;
      const next = addChart(spec, chart, tabOf(spec, undefined));
      response = await saveDashboard(old.slug, resourceOf(old.slug, next, old.resource), old.version);
    } else {
      const spec = { ...emptySpec(await warehouseName()), title: target.title };
      response = await createDashboard(addChart(spec, chart, ''));
    }
    cacheSavedDashboard(client, response);
    return response.slug;
  };
}

export const useDashboards = () => useQuery({ queryKey: ['dashboards'], queryFn: listDashboards });

/**
 * Imports a dashboard from YAML as a private dashboard, and returns its slug. If the user can see a dashboard
 * of that name, it is replaced only if `overwrite`, and retains its sharing.
 */
export async function importDashboard(
  client: QueryClient,
  text: string,
  overwrite: boolean,
): Promise<string> {
  const { fromYaml } = await import('../resources/yaml.ts');
  const { metadata, spec } = fromYaml(text);
  const namespace = metadata.namespace ?? 'default';
  const slug = namespace === 'default' ? metadata.name : `${namespace}~${metadata.name}`;
  const create = (name: string, own: DashboardSpec) => saveDashboard(name, resourceOf(name, own), 0);
  let response: DashboardResponse;
  if (!(await listDashboards()).some((dashboard) => dashboard.slug === slug)) {
    response = await createPrivate(await outsideSharedFolder(spec), slug, [], create);
  } else {
    const old = await loadDashboard(slug);
    const next = resourceOf(slug, withSharingOf(spec, old.resource.spec));
    response = await saveDashboard(slug, next, overwrite ? old.version : 0);
  }
  cacheSavedDashboard(client, response);
  return response.slug;
}
