import { useQuery } from '@tanstack/react-query';
import { countRows, runStatement } from '../../api/run.ts';
import { type StructuredQuery, structuredApi } from '../../api/structured.ts';
import type { ChartSpec, QueryStatus } from '../../api/types.ts';
import type { ResultData } from '../charts/data.ts';
import { rowsToRender } from '../charts/rowsToRender.ts';

export type ChartRows = ResultData & { status: Pick<QueryStatus, 'stats'> };

const CACHE_MILLIS = 60_000;

async function runSql(statement: { sql: string; rowsMax: number; namespace?: string }, signal: AbortSignal) {
  const request = { ...statement, origin: 'PREVIEW' } as const;
  const response = await runStatement(request, signal);
  const { truncated } = response.status.stats;
  return { ...response, truncated, totalRows: truncated ? await countRows(request, signal) : null };
}

/** Runs the query of an unsaved chart whenever it changes. The previous rows remain until new rows arrive. */
export function useChartRows(chart: ChartSpec, namespace: string | undefined) {
  const { structuredQuery: query, sql = '' } = chart;
  const rowsMax = rowsToRender(chart);
  return useQuery<ChartRows>({
    queryKey: ['structured', 'rows', namespace, query ?? sql, rowsMax],
    queryFn: async ({ signal }) => {
      if (!query) return runSql({ sql, rowsMax, namespace }, signal);
      const response = await structuredApi.data({ query, namespace, rowsMax }, signal);
      return { ...response, status: response };
    },
    enabled: query !== undefined || sql.trim() !== '',
    placeholderData: (old) => old,
    staleTime: CACHE_MILLIS,
    retry: false,
  });
}

/** Returns the SQL of a structured query and the default formats of its columns. */
export const useCompiled = (query: StructuredQuery | undefined, namespace: string | undefined) =>
  useQuery({
    queryKey: ['structured', 'compiled', namespace, query],
    queryFn: ({ signal }) => structuredApi.compile({ query: query ?? {}, namespace }, signal),
    enabled: query !== undefined,
    placeholderData: (old) => (query ? old : undefined),
    staleTime: CACHE_MILLIS,
    retry: false,
  });
