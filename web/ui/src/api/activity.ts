/** Queries, their usage and cost, and the state of clusters. */
import { apiUrl, call } from './client.ts';
import type { Operations, PriceRequest } from './schema.ts';

export type {
  ActivityResponse as Activity,
  ClusterNode,
  ClusterOverview,
  ClusterQuery,
  ColumnProfileResponse as ColumnProfile,
  ComputeResponse as Compute,
  LineageConsumer,
  StreamOverview,
  UsageGroup,
  UsageMeasures,
  UsagePrice,
  UsageResponse as Usage,
} from './schema.ts';

export type UsageQuery = Operations['GET /usage']['query'];
export type ActivityQuery = Operations['GET /activity']['query'];

export const searchActivity = (query: ActivityQuery, signal?: AbortSignal) =>
  call('GET /activity', { query, signal });

export const loadUsage = (query: UsageQuery) => call('GET /usage', { query });
export const usageCsvUrl = (query: UsageQuery) => apiUrl('/usage/csv', {}, { ...query });
export const savePrice = (body: PriceRequest) => call('PUT /usage/price', { body });
export const deletePrice = () => call('DELETE /usage/price', {});

export const loadHealth = () => call('GET /status', {});
export const loadCompute = (cluster: string | undefined) =>
  call('GET /compute', { query: cluster ? { cluster } : {} });
export const listStreams = () => call('GET /compute/streams', {});

export const profileColumn = (namespace: string, table: string, column: string) =>
  call('GET /catalog/{namespace}/{table}/columns/{column}/profile', { path: { namespace, table, column } });
