import type { QueryClient } from '@tanstack/react-query';
import { listSavedQueries } from '../../api/index.ts';
import { modelApi, type SourceFields } from '../../api/structured.ts';
import type { Catalog } from '../../api/types.ts';
import type { ResultData } from '../charts/data.ts';

/** The environment in which an editor's statement will run. */
export interface EditorScope {
  client: QueryClient;
  catalog: Catalog | undefined;
  /** Resolves unqualified table names. */
  namespace: string;
  /** Null for the default cluster. */
  cluster: string | null;
  /** Returns the loaded result of the notebook cell that a table name means. */
  cellResult?: (table: string) => ResultData | undefined;
}

/** How long completion reuses values, fields and lists. */
export const CACHE_MILLIS = 60_000;

export const savedQueriesRequest = { queryKey: ['saved-queries'], queryFn: listSavedQueries };

export const modelsRequest = { queryKey: ['models'], queryFn: () => modelApi.list() };

const isShown = ({ hidden }: { hidden?: boolean | null }) => !hidden;

/** The request for the fields and measures of a model, without the hidden ones. */
export const modelFieldsRequest = (slug: string) => ({
  queryKey: ['models', 'shown-fields', slug],
  queryFn: async (): Promise<SourceFields> => {
    const { fields, measures } = await modelApi.fields(slug);
    return { fields: fields.filter(isShown), measures: measures.filter(isShown) };
  },
  staleTime: CACHE_MILLIS,
  retry: false,
});

/** Loads the fields of a model; none if it does not exist or is not shared with the user. */
export async function loadModelFields({ client }: EditorScope, slug: string): Promise<SourceFields> {
  try {
    const models = await client.fetchQuery({ ...modelsRequest, staleTime: CACHE_MILLIS });
    if (models.some((model) => model.slug === slug)) return await client.fetchQuery(modelFieldsRequest(slug));
  } catch {
    // Running the statement reports the error.
  }
  return { fields: [], measures: [] };
}
