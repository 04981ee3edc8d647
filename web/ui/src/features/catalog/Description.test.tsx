import { QueryClient, QueryClientProvider, useQuery } from '@tanstack/react-query';
import { render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { loadTable } from '../../api/index.ts';
import type { TableInfo } from '../../api/types.ts';
import { Overview } from './Overview.tsx';

const COLUMN = { id: 1, name: 'delay', type: 'BIGINT', nullable: true, key: false };
const TABLE: TableInfo = {
  namespace: 'default',
  name: 'flights',
  kind: 'TABLE',
  doc: 'What flew.',
  docManaged: false,
  owner: null,
  tags: ['core'],
  editable: true,
  columns: [{ ...COLUMN, doc: 'In minutes.', docManaged: true, tags: [] }],
  primaryKey: [],
  sortOrder: [],
  partitioning: [],
  rows: 0,
  bytes: 0,
  files: 0,
  snapshots: 0,
  uuid: 'u',
  formatVersion: 2,
  updatedEpochMillis: 0,
  usedBy: [],
  properties: {},
};

let table: TableInfo;
let sent: unknown[];

/** Fakes the catalog API. It rejects the owner `Invalid`, and reports the column `delay` as in use. */
async function respond(url: string, init?: RequestInit): Promise<Response> {
  if (init?.method === 'DELETE') {
    sent.push(url);
    if (url.endsWith('force=true')) return new Response(null, { status: 204 });
    const error = { code: 'IN_USE', message: "Column delay is used by the dashboard 'On time'." };
    return new Response(JSON.stringify({ error }), { status: 409 });
  }
  if (url.includes('/snapshots')) return new Response('[]');
  if (init?.method === 'PATCH') {
    const reported = JSON.parse(String(init.body)) as Partial<TableInfo>;
    sent.push(reported);
    if (reported.owner === 'Invalid') {
      const error = { code: 'BAD_REQUEST', message: 'Invalid owns nothing.' };
      return new Response(JSON.stringify({ error }), { status: 400 });
    }
    if (!('columns' in reported)) table = { ...table, ...reported };
  }
  return new Response(JSON.stringify(table));
}

function Page() {
  const { data } = useQuery({
    queryKey: ['table', 'default', 'flights'],
    queryFn: () => loadTable('default', 'flights'),
  });
  return data ? <Overview namespace="default" info={data} /> : null;
}

const open = () =>
  render(
    <QueryClientProvider client={new QueryClient()}>
      <Page />
    </QueryClientProvider>,
  );

beforeEach(() => {
  table = TABLE;
  sent = [];
  vi.stubGlobal('fetch', respond);
});
afterEach(() => vi.unstubAllGlobals());

it('should edit a description in place, and send only the changed field', async () => {
  const user = userEvent.setup();
  open();
  await user.click(await screen.findByText('What flew.'));
  expect(document.activeElement).toBe(screen.getByLabelText('Description'));
  await user.keyboard('{Control>}a{/Control}Flights.{Shift>}{Enter}{/Shift}All.{Enter}');
  await screen.findByText(/^Flights\.\s+All\.$/);
  expect(sent).toEqual([{ doc: 'Flights.\nAll.' }]);
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Edit flights' }));
});

it('should discard changes on Escape, and show why a change was rejected', async () => {
  const user = userEvent.setup();
  open();
  await user.click(await screen.findByRole('button', { name: 'Edit flights' }));
  await user.type(screen.getByLabelText('Owner'), 'Invalid{Enter}');
  await screen.findByText('Invalid owns nothing.');
  expect(screen.getByLabelText<HTMLInputElement>('Owner').value).toBe('Invalid');
  await user.keyboard('{Escape}');
  await waitFor(() => expect(screen.queryByLabelText('Owner')).toBeNull());
  screen.getByText('What flew.');
});

it('should not offer to edit a description that a resource manages', async () => {
  const user = userEvent.setup();
  open();
  await user.click(await screen.findByRole('button', { name: 'Edit delay' }));
  screen.getByText(/is managed by a Table resource/);
  expect(screen.queryByLabelText('Description')).toBeNull();
  await user.type(screen.getByLabelText('Tags'), 'measure, measure, late');
  await user.click(screen.getByRole('button', { name: 'Save' }));
  await waitFor(() => expect(sent).toEqual([{ columns: { delay: { tags: ['measure', 'late'] } } }]));
});

it('should be read-only for users who cannot alter the table', async () => {
  table = { ...TABLE, editable: false };
  open();
  await screen.findByText('What flew.');
  expect(screen.queryByRole('button', { name: /Edit/ })).toBeNull();
});

it('should list the dependents of a column before it is dropped', async () => {
  const user = userEvent.setup();
  open();
  await user.click(await screen.findByRole('button', { name: 'Edit delay' }));
  await user.click(screen.getByRole('button', { name: 'Drop column…' }));
  await user.click(screen.getByRole('button', { name: 'Drop' }));
  await screen.findByText(/used by the dashboard 'On time'/);
  const path = '/api/v1/catalog/default/flights/columns/delay?force=';
  expect(sent).toEqual([`${path}false`]);
  await user.click(screen.getByRole('button', { name: 'Drop anyway' }));
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(sent).toEqual([`${path}false`, `${path}true`]);
});
