import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { render, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { dateTime } from '../../ui/format.ts';
import { SignInWarning } from './SignInWarning.tsx';

afterEach(() => vi.unstubAllGlobals());

it('should warn once for each author and the editor, in local time', async () => {
  const time = '2026-03-01T20:00:00Z';
  const warning = (name: string, at = time) => `The schedules of ${name} stop at ${at}, when roles expire.`;
  vi.stubGlobal('fetch', async (url: string) =>
    Response.json(url.endsWith('?notebook=daily') ? [warning('bob'), warning('ann')] : [warning('ann')]),
  );

  render(
    <QueryClientProvider client={new QueryClient()}>
      <SignInWarning of={{ notebook: 'daily' }} editing />
    </QueryClientProvider>,
  );

  expect((await screen.findAllByRole('status')).map((note) => note.textContent)).toEqual(
    ['bob', 'ann'].map((name) => warning(name, dateTime(Date.parse(time)))),
  );
});
