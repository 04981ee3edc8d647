import { call } from './client.ts';
import type { ChartJoinsRequest, JoinedTable } from './schema.ts';
import type { ChartSpec } from './types.ts';

export type { JoinedTable };
export type FilterJoin = NonNullable<ChartSpec['filterJoins']>[number];

export const listChartJoins = (body: ChartJoinsRequest, signal?: AbortSignal) =>
  call('POST /chart-joins', { body, signal });
