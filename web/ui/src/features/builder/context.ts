import type { StructuredQueryRequest } from '../../api/structured.ts';
import type { DashboardSpec } from '../../api/types.ts';

/** The settings under which the queries of an unsaved chart run. They are part of every request and cache key. */
export interface QueryContext {
  /** Resolves unqualified table names. */
  namespace?: string | undefined;
  cluster?: string | undefined;
  /** Replaces these fields of the warehouse's calendar. */
  calendar?: DashboardSpec['calendar'];
  /** A query whose result is the source, instead of a table or model. The chart's `table` is its alias. */
  sourceSql?: string | undefined;
}

export const contextOf = ({ namespace, computeClusterRef, calendar }: DashboardSpec): QueryContext => ({
  namespace,
  cluster: computeClusterRef?.name,
  calendar,
});

/** Returns the request for the rows of a chart, which has a structured query or SQL. */
export const requestOf = (
  { structuredQuery: query, sql }: Pick<DashboardSpec['charts'][number], 'structuredQuery' | 'sql'>,
  context: QueryContext,
): StructuredQueryRequest => (query ? { ...context, query } : { ...context, sourceSql: sql });
