import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { act, renderHook, waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { selectCluster } from './cluster.ts';
import { useWakeCluster } from './useWakeCluster.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  act(() => selectCluster(''));
});

it('should wake the default cluster and then each selected cluster that exists', async () => {
  const woken: string[] = [];
  vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
    if (init.method !== 'POST') return Response.json([{ name: 'etl' }, { name: 'main', isDefault: true }]);
    woken.push(url);
    return new Response(null, { status: 204 });
  });
  selectCluster('');
  const client = new QueryClient();
  renderHook(useWakeCluster, {
    wrapper: ({ children }) => <QueryClientProvider client={client}>{children}</QueryClientProvider>,
  });
  await waitFor(() => expect(woken).toHaveLength(1));

  act(() => selectCluster('gone'));
  act(() => selectCluster('etl'));

  expect(woken).toEqual(['/api/v1/clusters/main/wake', '/api/v1/clusters/etl/wake']);
});
