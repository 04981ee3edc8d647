import { useQuery } from '@tanstack/react-query';
import { call } from '../../api/client.ts';
import type { DashboardResponse } from '../../api/types.ts';
import { useLoadedSession } from '../session/session.ts';

const IN_SQL = /\bmodel\s*\(\s*'([^']+)'/gi;

/**
 * Returns why the user cannot build on a dashboard's models: on that of one chart, or without `chart` on all
 * of them. Undefined if nothing prevents it.
 */
export function useModelAccess({ slug, resource: { spec } }: DashboardResponse, chart?: string) {
  const { charts = [], queries = [], filters = [] } = spec;
  const names = [
    ...charts.filter(({ name }) => (chart ?? name) === name).map((one) => one.structuredQuery?.model),
    ...(chart
      ? []
      : [
          ...filters.flatMap(({ targets }) => targets.map(({ model }) => model)),
          ...[...charts, ...queries].flatMap(({ sql = '' }) =>
            [...sql.matchAll(IN_SQL)].map(([, name]) => name),
          ),
        ]),
  ].filter((name) => name !== undefined);
  const isRestricted = useLoadedSession()?.admin === false;
  const { data } = useQuery({
    queryKey: ['models'],
    queryFn: () => call('GET /models', {}),
    enabled: isRestricted && names.length > 0,
  });
  // A dashboard in another Kubernetes namespace omits that namespace in the names of its models.
  const prefix = slug.slice(0, slug.indexOf('~') + 1);
  const closed = names.find((name) =>
    data?.every((model) => model.slug !== name && model.slug !== prefix + name),
  );
  return isRestricted && closed !== undefined
    ? `The model “${closed}” is not shared with you. Ask the dashboard's owner to share it.`
    : undefined;
}
