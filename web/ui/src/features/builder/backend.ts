import type { QueryClient } from '@tanstack/react-query';
import { type CompiledChart, type StructuredQuery, structuredApi } from '../../api/structured.ts';
import type { QueryStatus } from '../../api/types.ts';
import type { ResultData } from '../charts/data.ts';
import type { ValueLoader } from '../structured-query/ValuePicker.tsx';
import { type SourceFields, sourceRequest } from './source.ts';

export type ChartRows = ResultData & { status: Pick<QueryStatus, 'stats'> };

/** Runs the structured queries of the chart builder, against the warehouse or another source of rows. */
export interface QueryBackend {
  /** Part of every cache key. It must be JSON, and differ whenever the same query may return other rows. */
  key: unknown;
  /** Lists the fields of the query's `table` or `model`. */
  loadFields: (reference: StructuredQuery) => Promise<SourceFields>;
  loadRows: (query: StructuredQuery, rowsMax: number, signal: AbortSignal) => Promise<ChartRows>;
  compile: (query: StructuredQuery, signal: AbortSignal) => Promise<CompiledChart>;
  loadValues: ValueLoader;
}

/** Returns the backend for tables and models. `namespace` resolves unqualified table names. */
export const warehouseBackend = (client: QueryClient, namespace: string | undefined): QueryBackend => ({
  key: [namespace],
  loadFields: (reference) => client.fetchQuery(sourceRequest(client, reference, namespace)),
  loadRows: async (query, rowsMax, signal) => {
    const response = await structuredApi.data({ query, namespace, rowsMax }, signal);
    return { ...response, status: response };
  },
  compile: (query, signal) => structuredApi.compile({ query, namespace }, signal),
  loadValues: (request, signal) => structuredApi.values({ ...request, namespace }, signal),
});
