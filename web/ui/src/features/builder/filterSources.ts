import { useQueries, useQuery } from '@tanstack/react-query';
import { loadCatalog } from '../../api/index.ts';
import { structuredApi } from '../../api/structured.ts';
import type { DashboardSpec, FilterSpec } from '../../api/types.ts';
import type { Titles } from '../../ui/labels.ts';
import { sqlOfChart } from '../dashboard-model/spec.ts';
import type { OptionsSource } from '../filters/options.ts';
import { type Pickable, pickablesOf } from '../structured-query/FieldPicker.tsx';
import type { Field } from '../structured-query/fields.ts';
import { contextOf } from './context.ts';
import { nounOf } from './titles.ts';

export type FilterTarget = FilterSpec['targets'][number];

/** A field that a dashboard filter can restrict. */
export interface FilterField {
  target: FilterTarget;
  type: string;
  key?: boolean;
  /** The title of a new filter on the field. */
  title: string;
  /** Its entry in a list of fields; undefined if it is hidden. */
  entry: Pickable | undefined;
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

/** A table or model that the dashboard's charts read. */
interface FilterSource {
  from: Omit<FilterTarget, 'column'>;
  fields: Field[];
  titles?: Titles | undefined;
}

/** Lists the fields of a source. The groups of its joins name the source if it is one of `several`. */
function filterFieldsOf({ from, fields, titles }: FilterSource, several: boolean): FilterField[] {
  const source = from.table ?? `${from.model} (model)`;
  const entries = pickablesOf(fields, titles);
  return fields.map(({ name, type, key, joined }) => {
    const entry = entries.find((other) => other.name === name);
    const group = !joined ? source : several ? `${source}: ${entry?.group}` : (entry?.group ?? '');
    return {
      target: { ...from, column: name },
      type,
      key,
      title: nounOf(name, { fields, titles }),
      entry: entry && { ...entry, group },
    };
  });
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
  const sources = [
    ...slugs.map((model, i) => ({
      from: { model },
      fields: models[i]?.data?.fields ?? [],
      titles: models[i]?.data?.titles ?? undefined,
    })),
    ...(catalog.data?.namespaces ?? []).flatMap((namespace) =>
      namespace.tables
        .filter(({ name }) => mentioned(name))
        .map(({ name, columns }) => ({
          from: {
            table: namespace.name === (spec.namespace ?? 'default') ? name : `${namespace.name}.${name}`,
          },
          fields: columns,
        })),
    ),
  ];
  const queries = [catalog, ...models];
  return {
    fields: sources.flatMap((source) => filterFieldsOf(source, sources.length > 1)),
    pending: queries.some((query) => query.isPending),
    error: queries.find((query) => query.error)?.error,
  };
}

/** Returns the options of a filter that need not be saved. */
export function optionsOfDraft(spec: DashboardSpec, filter: FilterSpec): OptionsSource {
  const { column: field = '', ...source } = filter.targets[0] ?? {};
  const scope = contextOf(spec);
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
