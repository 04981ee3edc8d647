import type { QueryClient } from '@tanstack/react-query';
import { loadCatalog, loadTable } from '../../api/index.ts';
import { modelApi, type StructuredQuery, structuredApi } from '../../api/structured.ts';
import type { Titles } from '../../ui/labels.ts';
import type { Field, NamedMeasure } from '../structured-query/fields.ts';
import { findRelation, qualified, relationsOf } from '../structured-query/tables.ts';
import type { QueryContext } from './context.ts';

/** The fields and named measures of a table or model. */
export interface SourceFields {
  fields: Field[];
  measures: NamedMeasure[];
  titles?: Titles | undefined;
}

export const NO_FIELDS: SourceFields = { fields: [], measures: [] };

/** Returns the columns of a table with their value bounds; none if these cannot be loaded. */
async function loadStatistics(client: QueryClient, { table, model }: StructuredQuery, namespace?: string) {
  try {
    const spec = model ? (await modelApi.load(model)).resource.spec : { table: table ?? '', namespace };
    const catalog = await client.fetchQuery({ queryKey: ['catalog'], queryFn: loadCatalog });
    const found = findRelation(relationsOf(catalog), qualified(spec.table, spec.namespace));
    if (!found) return [];
    const info = await client.fetchQuery({
      queryKey: ['table', found.namespace, found.name],
      queryFn: () => loadTable(found.namespace, found.name),
    });
    return info.columns;
  } catch {
    // The bounds only improve the default grain and bin width.
    return [];
  }
}

/** The cached request for the fields of a query's source. */
export const sourceRequest = (
  client: QueryClient,
  { table, model }: StructuredQuery,
  context: QueryContext,
) => ({
  queryKey: ['structured', 'fields', table, model, context],
  queryFn: async (): Promise<SourceFields> => {
    const query = { table, model };
    const [{ fields, measures, titles }, statistics] = await Promise.all([
      structuredApi.fields({ ...context, query }),
      context.sourceSql === undefined ? loadStatistics(client, query, context.namespace) : [],
    ]);
    const withBounds = (field: Field) => {
      const { key, min, max } = statistics.find((column) => column.name === field.name) ?? {};
      return { ...field, key, min, max };
    };
    return { fields: fields.map(withBounds), measures, titles: titles ?? undefined };
  },
  retry: false,
});
