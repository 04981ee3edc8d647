import { renderHook } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { DashboardSpec } from '../../api/types.ts';
import { chartQuery } from './chartQuery.ts';
import { useWarmCluster } from './useWarmCluster.ts';

const spec = {
  tabs: [{ name: 'first' }, { name: 'second' }],
  charts: [
    { name: 'total', type: 'BigNumber' },
    { name: 'note', type: 'Text', tab: 'second' },
    { name: 'rows', type: 'Table', tab: 'second' },
  ],
} as DashboardSpec;
const view = { choices: {}, asOf: '2026-01-31T00:00:00Z' };
let bodies: unknown[];

beforeEach(() => {
  bodies = [];
  vi.stubGlobal('fetch', async (_: string, init: RequestInit) => {
    bodies.push(JSON.parse(String(init.body)));
    return new Response(null, { status: 204 });
  });
});
afterEach(() => vi.unstubAllGlobals());

it('should send the requests that the charts of all tabs would send, once', async () => {
  const context = { ...view, slug: 'sales', refresh: 0, everySeconds: 0 };
  for (const chart of spec.charts) await chartQuery(chart, context).queryFn(new AbortController());
  const [total, , rows] = bodies.splice(0);

  const hook = renderHook((tab: string) => useWarmCluster('sales', spec, tab, view, true), {
    initialProps: 'first',
  });
  hook.rerender('second');

  expect(bodies).toEqual([{ shown: { total }, hidden: { rows } }]);
});

it('should send nothing for a guest or without hidden charts', () => {
  renderHook(() => useWarmCluster('sales', spec, 'first', view, false));
  renderHook(() =>
    useWarmCluster('sales', { ...spec, charts: spec.charts.slice(0, 2) }, 'first', view, true),
  );

  expect(bodies).toEqual([]);
});
