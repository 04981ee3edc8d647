import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { lazy, Suspense } from 'react';
import { Redirect, Route, Switch } from 'wouter';
import { WeirError } from '../api/client.ts';
import { prefetchDashboard } from '../features/dashboards/prefetch.ts';
import { LoginPage } from '../features/session/LoginPage.tsx';
import { SessionGate } from '../features/session/SessionGate.tsx';
import { Shell } from '../features/shell/Shell.tsx';
import { Loading } from '../ui/Loading.tsx';
import { NotFound } from './NotFound.tsx';
import { PageBoundary } from './PageBoundary.tsx';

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

const initialSlug = /^\/d\/([^/]+)$/.exec(window.location.pathname)?.[1];
if (initialSlug)
  void prefetchDashboard(
    client,
    decodeURIComponent(initialSlug),
    new URLSearchParams(window.location.search),
  );

const HomePage = lazy(() => import('../features/home/HomePage.tsx').then((m) => ({ default: m.HomePage })));
const DashboardsPage = lazy(() =>
  import('../features/dashboards/DashboardsPage.tsx').then((m) => ({ default: m.DashboardsPage })),
);
const DashboardPage = lazy(() =>
  import('../features/dashboards/DashboardPage.tsx').then((m) => ({ default: m.DashboardPage })),
);
const DashboardEditor = lazy(() =>
  import('../features/builder/DashboardEditor.tsx').then((m) => ({ default: m.DashboardEditor })),
);
const ExplorePage = lazy(() =>
  import('../features/builder/ExplorePage.tsx').then((m) => ({ default: m.ExplorePage })),
);
const NotebooksPage = lazy(() =>
  import('../features/notebooks/NotebooksPage.tsx').then((m) => ({ default: m.NotebooksPage })),
);
const NotebookPage = lazy(() =>
  import('../features/notebooks/NotebookPage.tsx').then((m) => ({ default: m.NotebookPage })),
);
const ReportsPage = lazy(() =>
  import('../features/reports/ReportsPage.tsx').then((m) => ({ default: m.ReportsPage })),
);
const ReportPage = lazy(() =>
  import('../features/reports/ReportPage.tsx').then((m) => ({ default: m.ReportPage })),
);
const ConsolePage = lazy(() =>
  import('../features/console/ConsolePage.tsx').then((m) => ({ default: m.ConsolePage })),
);
const CatalogPage = lazy(() =>
  import('../features/catalog/CatalogPage.tsx').then((m) => ({ default: m.CatalogPage })),
);
const ConnectionsPage = lazy(() =>
  import('../features/catalog/ConnectionsPage.tsx').then((m) => ({ default: m.ConnectionsPage })),
);
const ActivityPage = lazy(() =>
  import('../features/activity/ActivityPage.tsx').then((m) => ({ default: m.ActivityPage })),
);
const JobsPage = lazy(() =>
  import('../features/activity/JobsPage.tsx').then((m) => ({ default: m.JobsPage })),
);

const EmbedPage = lazy(() =>
  import('../features/embed/EmbedPage.tsx').then((m) => ({ default: m.EmbedPage })),
);

function Pages() {
  return (
    <PageBoundary>
      <Suspense fallback={<Loading />}>
        <Switch>
          <Route path="/" component={HomePage} />
          <Route path="/d" component={DashboardsPage} />
          <Route path="/d/:slug">{({ slug }) => <DashboardPage key={slug} slug={slug} />}</Route>
          <Route path="/d/:slug/edit">{({ slug }) => <DashboardEditor key={slug} slug={slug} />}</Route>
          <Route path="/new">
            <DashboardEditor key="new" />
          </Route>
          <Route path="/explore" component={ExplorePage} />
          <Route path="/dashboards">
            <Redirect to="/d" replace />
          </Route>
          <Route path="/notebooks">
            <Redirect to="/n" replace />
          </Route>
          <Route path="/n" component={NotebooksPage} />
          <Route path="/n/:slug">{({ slug }) => <NotebookPage key={slug} slug={slug} />}</Route>
          <Route path="/reports" component={ReportsPage} />
          <Route path="/reports/:slug">{({ slug }) => <ReportPage key={slug} slug={slug} />}</Route>
          <Route path="/sql/saved/:id">{({ id }) => <ConsolePage saved={id} />}</Route>
          <Route path="/sql/:tab?">{({ tab }) => <ConsolePage tab={tab} />}</Route>
          <Route path="/catalog/:namespace?/:table?/:tab?">{(params) => <CatalogPage {...params} />}</Route>
          <Route path="/connections" component={ConnectionsPage} />
          <Route path="/activity">
            <Redirect to="/activity/queries" replace />
          </Route>
          <Route path="/activity/jobs" component={JobsPage} />
          <Route path="/activity/queries/:id?">{({ id }) => <ActivityPage id={id} />}</Route>
          <Route component={NotFound} />
        </Switch>
      </Suspense>
    </PageBoundary>
  );
}

/** The root component. All routes except sign-in and embeds require a session and render in the shell. */
export function App() {
  return (
    <QueryClientProvider client={client}>
      <Switch>
        <Route path="/login" component={LoginPage} />
        <Route path="/embed/:slug/:token">
          {(guest) => (
            <PageBoundary>
              <Suspense fallback={<Loading />}>
                <EmbedPage {...guest} />
              </Suspense>
            </PageBoundary>
          )}
        </Route>
        <Route>
          <SessionGate>
            <Shell>
              <Pages />
            </Shell>
          </SessionGate>
        </Route>
      </Switch>
    </QueryClientProvider>
  );
}
