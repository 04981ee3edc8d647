import { useQuery } from '@tanstack/react-query';
import { countRows, runStatement } from '../../api/run.ts';
import type { StructuredQuery } from '../../api/structured.ts';
import type { ChartSpec } from '../../api/types.ts';
import { rowsToRender } from '../charts/rowsToRender.ts';
import type { ChartRows, QueryBackend } from './backend.ts';

const CACHE_MILLIS = 60_000;

async function runSql(statement: { sql: string; rowsMax: number; namespace?: string }, signal: AbortSignal) {
  const request = { ...statement, origin: 'PREVIEW' } as const;
  const response = await runStatement(request, signal);
  const { truncated } = response.status.stats;
  return { ...response, truncated, totalRows: truncated ? await countRows(request, signal) : null };
}

/** Runs the query of an unsaved chart whenever it changes. The previous rows remain until new rows arrive. */
export function useChartRows(chart: ChartSpec, backend: QueryBackend, namespace: string | undefined) {
  const { structuredQuery: query, sql = '' } = chart;
  const rowsMax = rowsToRender(chart);
  return useQuery<ChartRows>({
    queryKey: ['structured', 'rows', backend.key, query ?? sql, rowsMax],
    queryFn: ({ signal }) =>
      query ? backend.loadRows(query, rowsMax, signal) : runSql({ sql, rowsMax, namespace }, signal),
    enabled: query !== undefined || sql.trim() !== '',
    placeholderData: (old) => old,
    staleTime: CACHE_MILLIS,
    retry: false,
  });
}

/** Returns the SQL of a structured query and the default formats of its columns. */
export const useCompiled = (query: StructuredQuery | undefined, backend: QueryBackend) =>
  useQuery({
    queryKey: ['structured', 'compiled', backend.key, query],
    queryFn: ({ signal }) => backend.compile(query ?? {}, signal),
    enabled: query !== undefined,
    placeholderData: (old) => (query ? old : undefined),
    staleTime: CACHE_MILLIS,
    retry: false,
  });
