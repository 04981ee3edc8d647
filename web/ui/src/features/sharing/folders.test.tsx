import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { ReactNode } from 'react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { FolderAccess } from './FolderAccess.tsx';
import { folderOf } from './folders.ts';
import { ShareButton } from './ShareButton.tsx';

let changes: string[];

async function respond(url: string, init?: RequestInit): Promise<Response> {
  if (init?.method === 'PUT' || init?.method === 'DELETE') changes.push(init.method);
  if (url.includes('/folders/sharing')) {
    return Response.json({
      path: 'Ops',
      restricted: true,
      editable: true,
      lists: [{ path: 'Ops', recipients: [] }],
    });
  }
  return Response.json(url.includes('/folders') ? [] : { users: [], roles: [{ name: 'sales' }] });
}

const show = (node: ReactNode) =>
  render(<QueryClientProvider client={new QueryClient()}>{node}</QueryClientProvider>);
const click = async (text: string) => userEvent.click(await screen.findByText(text));

beforeEach(() => {
  changes = [];
  vi.stubGlobal('fetch', respond);
});
afterEach(() => vi.unstubAllGlobals());

it('should not label an object in a shared folder as private', async () => {
  show(<ShareButton spec={{ visibility: 'Private' }} folder="Ops" onClick={() => {}} />);

  expect(screen.queryByTitle('Private')).toBeNull();
  await screen.findByTitle(/those of its folder/);
});

it('should place a draft in no folder', () => {
  const spec = { folder: 'Ops' };

  expect(folderOf({ metadata: {}, spec })).toBe('Ops');
  expect(folderOf({ metadata: { annotations: { 'weir.dev/draft-of': 'a' } }, spec })).toBe('');
});

it('should add a recipient or remove a list only after confirmation', async () => {
  show(<FolderAccess folder="Ops" />);
  await click('Folder access');
  await click('Remove grant list');
  await click('Cancel');
  await userEvent.click(screen.getByLabelText('Add people or roles'));
  await click('sales');
  await screen.findByText(/the role sales, including the private ones of other users/);
  expect(changes).toEqual([]);

  await click('Confirm');

  await screen.findByText('Saved');
  expect(changes).toEqual(['PUT']);
});
