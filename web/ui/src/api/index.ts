import { apiUrl, call, callForFile, parse, WeirError } from './client.ts';
import type {
  CommentRequest,
  ConsoleTabRequest,
  ContentKind,
  Dashboard,
  ExportRequest,
  FilterChoice,
  GuestRequest,
  Job,
  Notebook,
  QueryStatus,
  Report,
  SavedQueryRequest,
  SubmitRequest,
  TableDescription,
} from './types.ts';

export const loadSession = () => call('GET /session', {});
export const signIn = (token: string) => call('POST /session', { body: { token } });
export const loadOidcStatus = () => call('GET /oidc', {});
/** Returns the URL that sends the browser to the identity provider and afterwards to `next`. */
export const oidcStartUrl = (next: string) => apiUrl('/oidc/start', {}, { next });
export const loadSignInLinkSettings = () => call('GET /sign-in-links', {});
export const requestSignInLink = (email: string) => call('POST /sign-in-links', { body: { email } });
export const previewSignInLink = (secret: string) =>
  call('POST /sign-in-links/preview', { body: { secret } });
export const acceptSignInLink = (secret: string) => call('POST /sign-in-links/accept', { body: { secret } });
export const signOut = () => call('DELETE /session', {});

export const loadSampleData = () => call('GET /sample-data', {});
export const createSampleData = () => call('PUT /sample-data', {});
export const removeSampleData = () => call('DELETE /sample-data', {});

export const loadHome = () => call('GET /home', {});
export const search = (q: string, signal?: AbortSignal) => call('GET /search', { query: { q }, signal });
export const setFavourite = (kind: ContentKind, slug: string, on: boolean) =>
  call(on ? 'PUT /favourites/{kind}/{slug}' : 'DELETE /favourites/{kind}/{slug}', { path: { kind, slug } });

export const listDashboards = () => call('GET /dashboards', {});
export const loadDashboard = (slug: string) => call('GET /dashboards/{slug}', { path: { slug } });

export const saveDashboard = (slug: string, body: Dashboard, version?: number) =>
  call('PUT /dashboards/{slug}', { path: { slug }, body, version });
export const checkDashboard = (slug: string, body: Dashboard) =>
  call('POST /dashboards/{slug}/check', { path: { slug }, body });
export const listDashboardVersions = (slug: string) =>
  call('GET /dashboards/{slug}/versions', { path: { slug } });
export const loadDashboardVersion = (slug: string, version: number) =>
  call('GET /dashboards/{slug}/versions/{version}', { path: { slug, version } });
export const addGuest = (slug: string, body: GuestRequest) =>
  call('POST /dashboards/{slug}/guests', { path: { slug }, body });
export const removeGuests = (slug: string) => call('DELETE /dashboards/{slug}/guests', { path: { slug } });
export const listRoles = () => call('GET /roles', {});
export const deleteDashboard = (slug: string) => call('DELETE /dashboards/{slug}', { path: { slug } });

export interface ChartRequest {
  filters: Record<string, FilterChoice>;
  asOf?: string | null;
  refresh?: boolean;
  rowsMax?: number;
}
export const loadChartData = (slug: string, chart: string, body: ChartRequest, signal?: AbortSignal) =>
  call('POST /dashboards/{slug}/charts/{chart}/data', { path: { slug, chart }, body, signal });

type ChartRequests = Record<string, ChartRequest>;

export const warmDashboard = (slug: string, shown: ChartRequests, hidden: ChartRequests) =>
  call('POST /dashboards/{slug}/warm', { path: { slug }, body: { shown, hidden } });

/** Downloads the rows of a chart as an Excel file. */
export const loadWorkbook = (slug: string, chart: string, body: ChartRequest) =>
  callForFile('POST /dashboards/{slug}/charts/{chart}/excel', { path: { slug, chart }, body });
export const loadChartCsv = (slug: string, chart: string, body: ChartRequest) =>
  callForFile('POST /dashboards/{slug}/charts/{chart}/csv', { path: { slug, chart }, body });
export const loadDashboardPdf = (slug: string, body: Pick<ChartRequest, 'filters' | 'asOf'>) =>
  callForFile('POST /dashboards/{slug}/pdf', { path: { slug }, body });

const OPTIONS_MAX = 200;
export const loadFilterOptions = (slug: string, filter: string, q: string, signal?: AbortSignal) =>
  call('GET /dashboards/{slug}/filters/{filter}/options', {
    path: { slug, filter },
    query: { limit: OPTIONS_MAX, ...(q && { q }) },
    signal,
  });

export const listNotebooks = () => call('GET /notebooks', {});
export const loadNotebook = (slug: string) => call('GET /notebooks/{slug}', { path: { slug } });
export const saveNotebook = (slug: string, body: Notebook, version?: number) =>
  call('PUT /notebooks/{slug}', { path: { slug }, body, version });
export const checkNotebook = (slug: string, body: Notebook) =>
  call('POST /notebooks/{slug}/check', { path: { slug }, body });
export const listNotebookVersions = (slug: string) =>
  call('GET /notebooks/{slug}/versions', { path: { slug } });
export const loadNotebookVersion = (slug: string, version: number) =>
  call('GET /notebooks/{slug}/versions/{version}', { path: { slug, version } });
/** Loads the latest results of all cells of a notebook, or of one cell. */
export const loadNotebookResults = (slug: string, cell?: string) =>
  call('GET /notebooks/{slug}/results', { path: { slug }, query: cell === undefined ? {} : { cell } });
export const listBackgroundCells = (slug: string) =>
  call('GET /notebooks/{slug}/background', { path: { slug } });
/** Runs a cell using the notebook in `body`, which need not be saved. */
export const startCell = (
  slug: string,
  cell: string,
  body: Notebook,
  { signal, background = false }: { signal?: AbortSignal; background?: boolean } = {},
) =>
  call('POST /notebooks/{slug}/cells/{cell}/run', {
    path: { slug, cell },
    query: { background },
    body,
    signal,
  });

export const listNotebookComments = (slug: string) =>
  call('GET /notebooks/{slug}/comments', { path: { slug } });
export const addNotebookComment = (slug: string, body: CommentRequest) =>
  call('POST /notebooks/{slug}/comments', { path: { slug }, body });
export const resolveNotebookComment = (slug: string, id: string, resolved: boolean) =>
  call('PUT /notebooks/{slug}/comments/{id}/resolved', { path: { slug, id }, body: { resolved } });
export const deleteNotebookComment = (slug: string, id: string) =>
  call('DELETE /notebooks/{slug}/comments/{id}', { path: { slug, id } });
/** Searches by name among the users who can view a notebook. */
export const findNotebookUsers = (slug: string, q: string) =>
  call('GET /notebooks/{slug}/people', { path: { slug }, query: { q } });

export const listReports = () => call('GET /reports', {});
export const loadReport = (slug: string) => call('GET /reports/{slug}', { path: { slug } });
export const saveReport = (slug: string, body: Report, version?: number) =>
  call('PUT /reports/{slug}', { path: { slug }, body, version });
export const runReport = (slug: string) => call('POST /reports/{slug}/run', { path: { slug } });

export const loadCatalog = () => call('GET /catalog', {});
export const loadTable = (namespace: string, table: string) =>
  call('GET /catalog/{namespace}/{table}', { path: { namespace, table } });
export const describeTable = (namespace: string, table: string, body: TableDescription) =>
  call('PATCH /catalog/{namespace}/{table}', { path: { namespace, table }, body });
/** Drops a table or one of its columns. Fails with IN_USE if it has dependents, unless forced. */
export const dropTableOrColumn = (
  namespace: string,
  table: string,
  column: string | undefined,
  force: boolean,
) =>
  column === undefined
    ? call('DELETE /catalog/{namespace}/{table}', { path: { namespace, table }, query: { force } })
    : call('DELETE /catalog/{namespace}/{table}/columns/{column}', {
        path: { namespace, table, column },
        query: { force },
      });
export const loadLineage = (namespace: string, table: string) =>
  call('GET /catalog/{namespace}/{table}/lineage', { path: { namespace, table } });
export const loadReaders = (namespace: string, table: string) =>
  call('GET /catalog/{namespace}/{table}/readers', { path: { namespace, table } });
export const listSnapshots = (namespace: string, table: string) =>
  call('GET /catalog/{namespace}/{table}/snapshots', { path: { namespace, table } });
export const listFiles = (namespace: string, table: string, limit: number) =>
  call('GET /catalog/{namespace}/{table}/files', { path: { namespace, table }, query: { limit } });
export const loadSample = (namespace: string, table: string, limit: number) =>
  call('GET /catalog/{namespace}/{table}/sample', { path: { namespace, table }, query: { limit } });

export const submitQuery = (body: SubmitRequest) =>
  call('POST /queries', { body: { origin: 'CONSOLE', ...body } });
/** Submits a statement with a request that outlives the page, and ignores the response. */
export const submitOnUnload = (body: SubmitRequest) =>
  void call('POST /queries', { body: { origin: 'CONSOLE', ...body }, keepalive: true }).catch(
    () => undefined,
  );
export const listQueries = (limit: number) => call('GET /queries', { query: { limit } });
export const loadQuery = (id: string) => call('GET /queries/{id}', { path: { id } });
export const cancelQuery = (id: string) => call('DELETE /queries/{id}', { path: { id } });
export const loadRows = (id: string, offset: number, limit: number, signal?: AbortSignal) =>
  call('GET /queries/{id}/rows', { path: { id }, query: { offset, limit }, signal });
export const describeStatement = (
  sql: string,
  signal?: AbortSignal,
  session?: Pick<SubmitRequest, 'session' | 'transaction' | 'cluster'>,
) => call('POST /queries/describe', { body: { sql, ...session }, signal });

export const listSavedQueries = () => call('GET /saved-queries', {});
export const loadSavedQuery = (id: string) => call('GET /saved-queries/{id}', { path: { id } });
export const addSavedQuery = (body: SavedQueryRequest) => call('POST /saved-queries', { body });
export const putSavedQuery = (id: string, body: SavedQueryRequest) =>
  call('PUT /saved-queries/{id}', { path: { id }, body });
export const deleteSavedQuery = (id: string) => call('DELETE /saved-queries/{id}', { path: { id } });
export const listClusters = () => call('GET /clusters', {});
export const wakeCluster = (name: string) => call('POST /clusters/{name}/wake', { path: { name } });
export const listConsoleTabs = () => call('GET /console/tabs', {});
export const putConsoleTab = (id: string, body: ConsoleTabRequest) =>
  call('PUT /console/tabs/{id}', { path: { id }, body });
export const deleteConsoleTab = (id: string) => call('DELETE /console/tabs/{id}', { path: { id } });

export const listJobs = (limit: number) => call('GET /jobs', { query: { limit } });
export const cancelJob = (id: string) => call('DELETE /jobs/{id}', { path: { id } });
export const loadJob = (id: string) => call('GET /jobs/{id}', { path: { id } });
export const retryJob = (id: string) => call('POST /jobs/{id}/retry', { path: { id } });

export const isFinal = (state: QueryStatus['state']) =>
  state === 'SUCCEEDED' || state === 'FAILED' || state === 'CANCELLED';

/** Returns the error of a failed or cancelled query. */
export const failureOf = ({ error, id, state }: QueryStatus) =>
  new WeirError(400, {
    ...error,
    code: error?.code ?? (state === 'CANCELLED' ? state : 'INTERNAL'),
    message: error?.message ?? (state === 'CANCELLED' ? 'The query was cancelled.' : 'The query failed.'),
    queryId: error?.queryId ?? id,
  });

/** Polling interval for exports, and for queries whose event stream is unavailable. */
const POLL_MILLIS = 500;

/**
 * Returns the URL of a dashboard's thumbnail. `version` is in the URL only so that the browser does not reuse
 * an outdated cached image.
 */
export const thumbnailUrl = (slug: string, version: string) =>
  apiUrl('/dashboards/{slug}/thumbnail', { slug }, { of: version });

/** Opens the WebSocket for collaborative notebook editing. */
export const openLiveSocket = () =>
  new WebSocket(window.location.origin.replace(/^http/, 'ws') + apiUrl('/live'));

/** Returns the download URL of an export. */
export const exportFileUrl = (id: string) => apiUrl('/exports/{id}/file', { id });

/** Exports the full result of a query to a file on a worker. Resolves with the job once it succeeds. */
export async function exportQuery(body: ExportRequest): Promise<Job> {
  let job = await call('POST /exports', { body });
  while (job.state === 'QUEUED' || job.state === 'RUNNING') {
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    job = await loadJob(job.id);
  }
  if (job.state === 'SUCCEEDED') return job;
  throw new WeirError(400, { ...job.error, message: job.error?.message ?? 'The export was cancelled.' });
}

/**
 * Calls `listener` with every status up to the final one, and falls back to polling if the event stream
 * breaks. Returns a function that stops listening without cancelling the query.
 */
export function followQuery(
  id: string,
  listener: (status: QueryStatus) => void,
  onError: (error: unknown) => void,
) {
  const source = new EventSource(apiUrl('/queries/{id}/events', { id }));
  let timer: ReturnType<typeof setTimeout> | undefined;
  let ended = false;
  const end = () => {
    ended = true;
    source.close();
    clearTimeout(timer);
  };
  const handleStatus = (status: QueryStatus) => {
    if (ended) return;
    if (isFinal(status.state)) end();
    listener(status);
  };
  const poll = async () => {
    try {
      handleStatus(await loadQuery(id));
      if (!ended) timer = setTimeout(poll, POLL_MILLIS);
    } catch (error) {
      if (!ended) onError(error);
      end();
    }
  };
  source.addEventListener('status', (event) =>
    handleStatus(parse((event as MessageEvent<string>).data) as QueryStatus),
  );
  source.onerror = () => {
    source.close();
    if (!ended && timer === undefined) void poll();
  };
  return end;
}
