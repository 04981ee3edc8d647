import { type QueryClient, useQuery, useQueryClient } from '@tanstack/react-query';
import { WeirError } from '../../api/client.ts';
import { listDashboards, loadDashboard, saveDashboard } from '../../api/index.ts';
import type { ChartSpec, DashboardResponse, DashboardSpec } from '../../api/types.ts';
import { createUnique, warehouseName } from '../resources/create.ts';
import { nameFrom } from '../resources/names.ts';
import { dashboardKey } from './keys.ts';
import { tabOf } from './layout.ts';
import { addChart, emptySpec, resourceOf } from './spec.ts';

/** Creates a dashboard under a name derived from its title. */
export async function createDashboard(spec: DashboardSpec): Promise<DashboardResponse> {
  const taken = (await listDashboards()).map((dashboard) => dashboard.slug);
  return createUnique(nameFrom(spec.title, 'dashboard'), taken, (slug) =>
    saveDashboard(slug, resourceOf(slug, spec), 0),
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

/** Imports a dashboard from YAML and returns its slug. Replaces an existing dashboard only if `overwrite`. */
export async function importDashboard(
  client: QueryClient,
  text: string,
  overwrite: boolean,
): Promise<string> {
  const { fromYaml } = await import('../resources/yaml.ts');
  const { metadata, spec } = fromYaml(text);
  const namespace = metadata.namespace ?? 'default';
  const slug = namespace === 'default' ? metadata.name : `${namespace}~${metadata.name}`;
  const response = await saveDashboard(slug, resourceOf(slug, spec), overwrite ? undefined : 0);
  cacheSavedDashboard(client, response);
  return response.slug;
}
