import { useQueries, useQuery } from '@tanstack/react-query';
import { loadCatalog } from '../../api/index.ts';
import { structuredApi } from '../../api/structured.ts';
import type { DashboardSpec, FilterSpec } from '../../api/types.ts';
import { sqlOfChart } from '../dashboard-model/spec.ts';
import type { OptionsSource } from '../filters/options.ts';

export type FilterTarget = FilterSpec['targets'][number];

/** A field that a dashboard filter can restrict. */
export interface FilterField {
  target: FilterTarget;
  type: string;
  key?: boolean;
}

/** A table or model that the dashboard's charts read. */
export interface FilterSource {
  title: string;
  fields: FilterField[];
}

const OPTIONS_MAX = 200;

export const targetText = ({ table, model, column }: FilterTarget) => `${table ?? model}.${column}`;

/** Returns a test for the tables that the charts mention. A filter on any other table has no effect. */
function mentionsTable(spec: DashboardSpec): (name: string) => boolean {
  const text = spec.charts
    .map((chart) =>
      chart.structuredQuery ? `"${chart.structuredQuery.table?.split('.').at(-1)}"` : sqlOfChart(spec, chart),
    )
    .join('\n')
    .toLowerCase();
  const identifiers = new Set(text.split(/[^\p{L}\p{N}_]+/u));
  return (name) => identifiers.has(name.toLowerCase()) || text.includes(`"${name.toLowerCase()}"`);
}

/** Loads the fields of the models and tables that a dashboard's charts read. */
export function useFilterSources(spec: DashboardSpec) {
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog });
  const slugs = [...new Set(spec.charts.flatMap((chart) => chart.structuredQuery?.model ?? []))];
  const models = useQueries({
    queries: slugs.map((model) => ({
      queryKey: ['filter-fields', model],
      queryFn: () => structuredApi.fields({ query: { model } }),
      staleTime: 0,
    })),
  });
  const mentioned = mentionsTable(spec);
  const sources: FilterSource[] = [
    ...slugs.map((model, i) => ({
      title: `${model} (model)`,
      fields: (models[i]?.data?.fields ?? []).map(({ name, type }) => ({
        target: { model, column: name },
        type,
      })),
    })),
    ...(catalog.data?.namespaces ?? []).flatMap((namespace) =>
      namespace.tables
        .filter(({ name }) => mentioned(name))
        .map(({ name, columns }) => {
          const table = namespace.name === (spec.namespace ?? 'default') ? name : `${namespace.name}.${name}`;
          return {
            title: table,
            fields: columns.map(({ name: column, ...rest }) => ({ ...rest, target: { table, column } })),
          };
        }),
    ),
  ];
  const queries = [catalog, ...models];
  return {
    sources,
    pending: queries.some((query) => query.isPending),
    error: queries.find((query) => query.error)?.error,
  };
}

/** Returns the options of a filter that need not be saved. */
export function optionsOfDraft(spec: DashboardSpec, filter: FilterSpec): OptionsSource {
  const { column: field = '', ...source } = filter.targets[0] ?? {};
  const scope = {
    ...(spec.namespace && { namespace: spec.namespace }),
    ...(spec.computeClusterRef && { cluster: spec.computeClusterRef.name }),
  };
  return {
    key: ['draft-filter-options', scope, source, field, filter.type],
    load: async (search, signal) => {
      if (filter.type === 'Values')
        return structuredApi.values({ ...scope, query: source, field, search, limit: OPTIONS_MAX }, signal);
      const measures = (['Min', 'Max'] as const).map((aggregate) => ({ aggregate, field }));
      const { rows } = await structuredApi.data({ ...scope, query: { ...source, measures } }, signal);
      const [min = null, max = null] = (rows[0] ?? []).map((cell) => (cell === null ? null : String(cell)));
      return { type: filter.type, values: [], truncated: false, min, max };
    },
  };
}
