import type { ComponentType } from 'react';
import { Redirect, Route, Switch } from 'wouter';
import { DashboardPage } from '../features/dashboards/DashboardPage.tsx';
import { LoginPage } from '../features/session/LoginPage.tsx';
import { SessionGate } from '../features/session/SessionGate.tsx';
import { ViewAsGate } from '../features/session/ViewAsGate.tsx';
import { Shell } from '../features/shell/Shell.tsx';
import { TrashToast } from '../features/trash/TrashToast.tsx';
import { Loading } from '../ui/Loading.tsx';
import { lazyComponent } from '../ui/lazyComponent.tsx';
import { NotFound } from './NotFound.tsx';
import { PageBoundary } from './PageBoundary.tsx';

const PageLoading = () => <Loading />;
const page = <Props extends object>(load: () => Promise<ComponentType<Props>>) =>
  lazyComponent(load, PageLoading);

const HomePage = page(() => import('../features/home/HomePage.tsx').then((m) => m.HomePage));
const TrashPage = page(() => import('../features/trash/TrashPage.tsx').then((m) => m.TrashPage));
const ListsPage = page(() => import('../features/library/ListsPage.tsx').then((m) => m.ListsPage));
const ListPage = page(() => import('../features/library/ListPage.tsx').then((m) => m.ListPage));
const FilePage = page(() => import('../features/upload/FilePage.tsx').then((m) => m.FilePage));
const DashboardsPage = page(() =>
  import('../features/dashboards/DashboardsPage.tsx').then((m) => m.DashboardsPage),
);
const DashboardEditor = page(() =>
  import('../features/builder/DashboardEditor.tsx').then((m) => m.DashboardEditor),
);
const ExplorePage = page(() => import('../features/builder/ExplorePage.tsx').then((m) => m.ExplorePage));
const NotebooksPage = page(() =>
  import('../features/notebooks/NotebooksPage.tsx').then((m) => m.NotebooksPage),
);
const NotebookPage = page(() => import('../features/notebooks/NotebookPage.tsx').then((m) => m.NotebookPage));
const ReportsPage = page(() => import('../features/reports/ReportsPage.tsx').then((m) => m.ReportsPage));
const ReportPage = page(() => import('../features/reports/ReportPage.tsx').then((m) => m.ReportPage));
const ConsolePage = page(() => import('../features/console/ConsolePage.tsx').then((m) => m.ConsolePage));
const CatalogPage = page(() => import('../features/catalog/CatalogPage.tsx').then((m) => m.CatalogPage));
const AdminPages = page(() => import('../features/admin/AdminPages.tsx').then((m) => m.AdminPages));
const SettingsPage = page(() => import('../features/admin/SettingsPage.tsx').then((m) => m.SettingsPage));
const InvitePage = page(() => import('../features/session/InvitePage.tsx').then((m) => m.InvitePage));
const SignInLinkPage = page(() =>
  import('../features/session/SignInLinkPage.tsx').then((m) => m.SignInLinkPage),
);
const ModelsPage = page(() => import('../features/models/ModelsPage.tsx').then((m) => m.ModelsPage));
const ModelPage = page(() => import('../features/models/ModelPage.tsx').then((m) => m.ModelPage));
const ActivityPage = page(() => import('../features/activity/ActivityPage.tsx').then((m) => m.ActivityPage));
const ComputePage = page(() => import('../features/compute/ComputePage.tsx').then((m) => m.ComputePage));
const UsagePage = page(() => import('../features/usage/UsagePage.tsx').then((m) => m.UsagePage));
const JobsPage = page(() => import('../features/activity/JobsPage.tsx').then((m) => m.JobsPage));

const EmbedPage = page(() => import('../features/embed/EmbedPage.tsx').then((m) => m.EmbedPage));

function Pages() {
  return (
    <PageBoundary>
      <Switch>
        <Route path="/" component={HomePage} />
        <Route path="/trash" component={TrashPage} />
        <Route path="/lists" component={ListsPage} />
        <Route path="/lists/:id">{({ id }) => <ListPage key={id} id={id} />}</Route>
        <Route path="/upload" component={FilePage} />
        <Route path="/d" component={DashboardsPage} />
        <Route path="/d/:slug">{({ slug }) => <DashboardPage key={slug} slug={slug} />}</Route>
        <Route path="/d/:slug/edit">{({ slug }) => <DashboardEditor key={slug} slug={slug} />}</Route>
        <Route path="/new">
          <DashboardEditor key="new" />
        </Route>
        <Route path="/explore" component={ExplorePage} />
        <Route path="/models" component={ModelsPage} />
        <Route path="/models/:slug">{({ slug }) => <ModelPage key={slug} slug={slug} />}</Route>
        <Route path="/new-model">
          <ModelPage key="new" />
        </Route>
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
        <Route path="/compute/:cluster?">{({ cluster }) => <ComputePage cluster={cluster} />}</Route>
        <Route path="/usage" component={UsagePage} />
        <Route path="/connections">
          <Redirect to="/admin/connections" replace />
        </Route>
        <Route path="/admin/*?" component={AdminPages} />
        <Route path="/settings" component={SettingsPage} />
        <Route path="/activity">
          <Redirect to="/activity/queries" replace />
        </Route>
        <Route path="/activity/jobs" component={JobsPage} />
        <Route path="/activity/queries/:id?">{({ id }) => <ActivityPage id={id} />}</Route>
        <Route component={NotFound} />
      </Switch>
    </PageBoundary>
  );
}

/** The root component. All routes except sign-in and embeds require a session and render in the shell. */
export function App() {
  return (
    <Switch>
      <Route path="/login" component={LoginPage} />
      <Route path="/sign-in" component={SignInLinkPage} />
      <Route path="/invite" component={InvitePage} />
      <Route path="/embed/:slug/:token">
        {(guest) => (
          <PageBoundary>
            <EmbedPage {...guest} />
          </PageBoundary>
        )}
      </Route>
      <Route>
        <SessionGate>
          <Shell>
            <ViewAsGate>
              <Pages />
            </ViewAsGate>
            <TrashToast />
          </Shell>
        </SessionGate>
      </Route>
    </Switch>
  );
}
