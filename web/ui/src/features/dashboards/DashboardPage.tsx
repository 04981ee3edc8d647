import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { loadDashboard, loadSession } from '../../api/index.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { dashboardKey } from '../dashboard-model/keys.ts';
import { SESSION_KEY } from '../session/session.ts';
import { DashboardView } from './DashboardView.tsx';
import './dashboards.css';

interface DashboardPageProps {
  slug: string;
  /** Whether the page is embedded in another site. An embedded page shows only the charts and filters. */
  embedded?: boolean;
}

/** Loads and renders a dashboard. */
export function DashboardPage({ slug, embedded = false }: DashboardPageProps) {
  const dashboard = useQuery({ queryKey: dashboardKey(slug), queryFn: () => loadDashboard(slug) });
  // A guest has no session.
  const session = useQuery({
    queryKey: SESSION_KEY,
    queryFn: loadSession,
    staleTime: Infinity,
    enabled: !embedded,
  });
  const title = dashboard.data?.resource.spec.title;
  useEffect(() => {
    document.title = `${title ?? 'Dashboard'} · Weir`;
  }, [title]);
  if (dashboard.error) {
    return (
      <div className="page-body">
        <h1 className="sr">Dashboard</h1>
        <ErrorNote error={dashboard.error} />
      </div>
    );
  }
  if (!dashboard.data) return <Loading label="Loading the dashboard" />;
  return (
    <DashboardView
      key={slug}
      dashboard={dashboard.data}
      embedded={embedded}
      admin={!embedded && session.data?.admin === true}
    />
  );
}
