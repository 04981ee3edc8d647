import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useSearch } from 'wouter';
import { loadHome } from '../../api/index.ts';
import type { Home } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { useSession } from '../session/session.ts';
import { AttentionCard, ItemsCard, ReportsCard } from './cards.tsx';
import { DataOffers } from './DataOffers.tsx';
import { SampleDataNote } from './SampleDataNote.tsx';
import { StartActions } from './StartActions.tsx';
import { Welcome } from './Welcome.tsx';
import './home.css';

const ROWS = 8;

/** The home page: ways to start, problems, and the user's own, shared and popular content. */
export function HomePage() {
  const home = useQuery({ queryKey: ['home'], queryFn: loadHome, staleTime: 0 });
  const session = useSession();
  useEffect(() => {
    document.title = 'Home · Weir';
  }, []);
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Home</h1>
        </div>
        <span className="grow" />
        <span className="sm mut">{session.data && `Weir ${session.data.version}`}</span>
      </header>
      <div className="page-body scroll">
        {home.error && <ErrorNote error={home.error} />}
        {home.isPending && <Loading />}
        {home.data && <HomeView home={home.data} />}
      </div>
    </>
  );
}

function HomeView({ home }: { home: Home }) {
  const admin = useSession().data?.admin;
  const hasTables = home.tables > 0;
  const offersData = new URLSearchParams(useSearch()).has('start') || !hasTables;
  // Without tables, the hints of empty cards would only distract from the first step.
  const hint = (text: string) => (hasTables ? text : undefined);
  return (
    <div className="home">
      {offersData ? <DataOffers /> : home.firstVisit && <Welcome tables={home.tables} />}
      {hasTables && <StartActions />}
      {admin && <SampleDataNote />}
      {home.attention.length > 0 && <AttentionCard items={home.attention} />}
      <div className="home-columns">
        <div>
          <ItemsCard
            title="Recent"
            items={home.recent.slice(0, ROWS)}
            empty={hint('Dashboards, notebooks and tables that you open or create appear here.')}
          />
          <ItemsCard title="Popular" items={home.popular.slice(0, ROWS)} />
        </div>
        <div>
          <ItemsCard
            title="Shared with me"
            items={home.shared.slice(0, ROWS)}
            empty={hint('Content that others share with you or your roles appears here.')}
          />
          <ItemsCard
            title="Favorites"
            items={home.favourites}
            empty={hint('Star a dashboard to list it here.')}
          />
          <ReportsCard
            reports={home.reports}
            empty={hint('Choose Subscribe on a dashboard to receive it on a schedule.')}
          />
        </div>
      </div>
    </div>
  );
}
