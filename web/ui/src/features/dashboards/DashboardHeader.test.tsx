import { QueryClient, QueryClientProvider, useQuery } from '@tanstack/react-query';
import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { loadHome } from '../../api/index.ts';
import type { DashboardResponse } from '../../api/types.ts';
import { DashboardHeader } from './DashboardHeader.tsx';

const DASHBOARD: DashboardResponse = {
  slug: 'flights',
  favourite: false,
  version: 1,
  owner: 'ada',
  editable: true,
  calendar: { timeZone: 'UTC', weekStart: 'Monday', fiscalYearStartMonth: 1 },
  resource: {
    apiVersion: 'weir.dev/v1alpha1',
    kind: 'Dashboard',
    metadata: { name: 'flights' },
    spec: { title: 'Flights', warehouseRef: { name: 'local' }, charts: [] },
  },
};

function Favorites() {
  const home = useQuery({ queryKey: ['home'], queryFn: loadHome });
  return <p>{home.data?.favourites.map((item) => item.title).join()}</p>;
}

describe('DashboardHeader', () => {
  afterEach(() => vi.unstubAllGlobals());

  it('should show a new favorite even if the old list was still loading', async () => {
    let resolveFirst: (response: Response) => void = () => {};
    const first = new Promise<Response>((resolve) => {
      resolveFirst = resolve;
    });
    let favourites = '[]';
    let requested = 0;
    vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
      if (init.method !== 'PUT' && !url.includes('/home')) return new Response('[]');
      if (init.method === 'PUT') {
        favourites = '[{"title":"Flights"}]';
        return new Response(null, { status: 204 });
      }
      requested += 1;
      return requested === 1 ? first : new Response(`{"favourites":${favourites}}`);
    });
    render(
      <QueryClientProvider client={new QueryClient()}>
        <Favorites />
        <DashboardHeader
          dashboard={DASHBOARD}
          asOf={null}
          onAsOf={() => {}}
          onRefresh={() => {}}
          onSubscribe={() => {}}
        />
      </QueryClientProvider>,
    );

    await userEvent.click(screen.getByRole('button', { name: 'Add to favorites' }));
    resolveFirst(new Response('{"favourites":[]}'));

    expect(await screen.findByText('Flights', { selector: 'p' })).toBeTruthy();
  });
});
