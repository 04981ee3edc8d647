import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ClusterSelect } from './ClusterSelect.tsx';
import { selectCluster } from './cluster.ts';
import { startRun } from './runs.ts';

let names: string[];
let submitted: { sql: string; cluster?: string }[];

async function respond(url: string, init?: RequestInit): Promise<Response> {
  const json = (value: unknown) => new Response(JSON.stringify(value));
  if (url.endsWith('/clusters')) return json(names.map((name) => ({ name, isDefault: name === 'main' })));
  if (init?.method !== 'POST') return json({ columns: [], rows: [['etl']], rowCount: 1 });
  const request = JSON.parse(String(init.body)) as { sql: string };
  submitted.push(request);
  const statementKind = request.sql.startsWith('USE') ? 'USE CLUSTER' : 'SELECT';
  return json({ id: `q${submitted.length}`, state: 'SUCCEEDED', statementKind, stats: {}, origin: {} });
}

async function show() {
  render(
    <QueryClientProvider client={new QueryClient()}>
      <ClusterSelect />
    </QueryClientProvider>,
  );
  await screen.findByRole('option', { name: 'main (default)' });
  return screen.getByRole<HTMLSelectElement>('combobox', { name: 'Cluster' });
}

const run = (sql: string) => act(() => startRun('tab', sql, [], 100));

beforeEach(() => {
  names = ['etl', 'main'];
  submitted = [];
  selectCluster('');
  vi.stubGlobal('fetch', respond);
});
afterEach(() => vi.unstubAllGlobals());

it('should run statements on the selected cluster, which may have been created just now', async () => {
  const select = await show();
  await run('SELECT 1');

  names.push('new');
  await userEvent.click(select);
  await userEvent.selectOptions(select, await screen.findByRole('option', { name: 'new' }));
  await run('SELECT 2');

  expect(submitted.map((request) => request.cluster)).toEqual([undefined, 'new']);
});

it('should follow USE CLUSTER within a script', async () => {
  const select = await show();

  await run('USE CLUSTER etl; SELECT 1');

  expect(submitted.map((request) => request.cluster)).toEqual([undefined, 'etl']);
  expect(select.value).toBe('etl');
});

it('should mark a deleted cluster instead of switching silently', async () => {
  selectCluster('gone');

  const select = await show();

  expect(select.selectedOptions[0]?.textContent).toBe('gone (not available)');
});
