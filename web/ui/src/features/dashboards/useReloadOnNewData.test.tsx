import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { renderHook } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import type { ChartData } from '../../api/types.ts';
import { useReloadOnNewData } from './useReloadOnNewData.ts';

afterEach(() => vi.useRealTimers());

it.each([
  [{ hiddenSources: true }, true],
  [{}, false],
])('should reload on a timer only under a policy with a subquery: %o', (freshness, reloads) => {
  vi.useFakeTimers();
  const client = new QueryClient();
  client.setQueryData(['chart', 'sales'], {});
  const results = [{ freshness, stats: { tables: [] } } as unknown as ChartData];
  renderHook(() => useReloadOnNewData('sales', results, true), {
    wrapper: ({ children }) => <QueryClientProvider client={client}>{children}</QueryClientProvider>,
  });

  vi.advanceTimersByTime(30_000);

  expect(client.getQueryState(['chart', 'sales'])?.isInvalidated).toBe(reloads);
});
