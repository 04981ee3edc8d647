import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ConnectionsPage } from './ConnectionsPage.tsx';

let works = false;

/** Fakes the query API: submitting a statement, then fetching its rows. */
async function respond(url: string, init?: RequestInit): Promise<Response> {
  const json = (value: unknown) => new Response(JSON.stringify(value));
  const done = { state: 'SUCCEEDED', stats: {}, origin: {} };
  if (init?.method === 'POST') {
    const { sql } = JSON.parse(String(init.body)) as { sql: string };
    if (sql === 'SHOW CONNECTIONS') return json({ ...done, id: 'list' });
    expect(sql).toBe('TEST CONNECTION crm');
    if (works) return json({ ...done, id: 'test' });
    const error = { code: 'UNAVAILABLE', message: 'the password is refused', hint: 'Correct the secret.' };
    return json({ ...done, id: 'test', state: 'FAILED', error });
  }
  const rows = url.includes('list')
    ? [['crm', 'PostgreSQL', 'db.example.com', 'crm', 'crm-reader']]
    : [['PostgreSQL 18.4', 3]];
  return json({ columns: [], rows, total: rows.length });
}

beforeEach(() => {
  works = false;
  vi.stubGlobal('fetch', respond);
});
afterEach(() => vi.unstubAllGlobals());

it('should show why a connection fails, and its recovery', async () => {
  render(
    <QueryClientProvider client={new QueryClient()}>
      <ConnectionsPage />
    </QueryClientProvider>,
  );
  expect((await screen.findByText(/the password is refused/)).textContent).toContain('Correct the secret.');
  works = true;
  await userEvent.click(screen.getByRole('button', { name: 'Test crm' }));
  await screen.findByText(/PostgreSQL 18.4, tables: 3/);
});
