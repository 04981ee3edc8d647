import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { WeirError } from '../api/client.ts';
import { loadEngine } from '../features/charts/loadEngine.ts';
import type { Prefetch } from '../features/dashboards/prefetch.ts';
import { App } from './App.tsx';

/** Renders the app, and passes it the responses of the requests that the entry point has sent. */
export function start(prefetch: Prefetch | null) {
  const client = new QueryClient({
    defaultOptions: {
      queries: {
        staleTime: 30_000,
        refetchOnWindowFocus: false,
        // Retry only transient failures: network errors and 503.
        retry: (count, error) =>
          count < 2 && error instanceof WeirError && (error.status === 0 || error.status === 503),
      },
    },
  });
  if (prefetch) {
    void client.prefetchQuery(prefetch.dashboard);
    void prefetch.charts.then((charts) => charts.map((chart) => client.prefetchQuery(chart)));
    // A chart that needs the engine reports a failure to load it.
    loadEngine('Line').catch(() => {});
  }
  const root = document.getElementById('root');
  if (!root) return;
  createRoot(root).render(
    <StrictMode>
      <QueryClientProvider client={client}>
        <App />
      </QueryClientProvider>
    </StrictMode>,
  );
}
