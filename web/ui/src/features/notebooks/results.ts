import {
  isCancelledError,
  type QueryClient,
  useQueries,
  useQuery,
  useQueryClient,
} from '@tanstack/react-query';
import { useEffect, useMemo, useState } from 'react';
import { WeirError } from '../../api/client.ts';
import {
  cancelQuery,
  failureOf,
  followQuery,
  isFinal,
  loadNotebookResults,
  loadRows,
  startCell,
} from '../../api/index.ts';
import type { CellRun, Notebook, NotebookCell, NotebookSpec, QueryStatus } from '../../api/types.ts';
import { leadingTrivia } from '../../ui/sqlLexer.ts';
import { CALENDAR_QUERY, useWarehouseCalendar } from '../calendar/useWarehouseCalendar.ts';
import type { ResultData } from '../charts/data.ts';
import { rowsToRender } from '../charts/rowsToRender.ts';
import { chartSpecOf } from './cellChart.ts';
import { cellKey } from './cellKeys.ts';
import { modifiesData } from './dependencies.ts';
import { hasResult, resourceOf } from './notebook.ts';
import { definitionOf, isDefinedBy, staleCells } from './staleness.ts';

/** Matches the number of rows that the server stores per query cell. */
const ROWS_MAX = 2000;

/** The result of a cell, with the SQL, upstream cells and parameter values that produced it. */
export interface CellResult extends ResultData {
  status: QueryStatus;
  /** See `definitionOf`. */
  sql: string;
  reads: Record<string, string>;
  values: Record<string, string | null>;
}

const resultKey = (client: QueryClient, slug: string, cell: string) => [
  'notebook-result',
  slug,
  cellKey(client, slug, cell),
];
const progressKey = (client: QueryClient, slug: string, cell: string) => [
  'notebook-progress',
  slug,
  cellKey(client, slug, cell),
];

/** The options for observing a result, which only `runCell` and `showResults` set. */
const NEVER_FETCHED = { enabled: false, staleTime: Infinity, gcTime: Infinity };

/** Returns the latest result of a cell. It is retained while the cell is edited or rerun. */
export const useResult = (slug: string, cell: string) =>
  useQuery<CellResult>({ queryKey: resultKey(useQueryClient(), slug, cell), ...NEVER_FETCHED });

/** Returns the progress of a running cell. */
export const useProgress = (slug: string, cell: string) =>
  useQuery<QueryStatus>({ queryKey: progressKey(useQueryClient(), slug, cell), enabled: false });

export const resultOf = (client: QueryClient, slug: string, cell: string) =>
  client.getQueryData<CellResult>(resultKey(client, slug, cell));

/** Returns the reason for each cell whose result is out of date. */
export function useStaleCells(slug: string, spec: NotebookSpec): Map<string, string> {
  const client = useQueryClient();
  const calendar = useWarehouseCalendar().data?.calendar;
  const cells = spec.cells.filter(hasResult);
  const queries = useQueries({
    queries: cells.map(({ name }) => ({ queryKey: resultKey(client, slug, name), ...NEVER_FETCHED })),
  });
  const results = cells.flatMap(({ name }, i) => {
    const result = queries[i]?.data as CellResult | undefined;
    return result ? [[name, result] as const] : [];
  });
  return staleCells(spec, new Map(results), calendar);
}

/** Hides the error of a cell's last run, and retains its result. */
export const clearError = (client: QueryClient, slug: string, name: string) =>
  client
    .getQueryCache()
    .find({ queryKey: resultKey(client, slug, name) })
    ?.setState({ error: null });

/**
 * Converts the position of a query error to a position in the cell's SQL. They differ because the executed
 * query starts with the SQL of the cells that this cell reads.
 */
export function relocateError(error: WeirError, sql: string, lettersAhead: number): WeirError {
  const firstLine = leadingTrivia(sql).split('\n').length;
  if (lettersAhead === 0 || error.line !== firstLine || error.column === null) return error;
  const column = error.column - lettersAhead;
  const { status, code, hint, queryId, line, length } = error;
  return column > 0
    ? new WeirError(status, { code, message: error.message, hint, queryId, line, column, length })
    : new WeirError(status, {
        code,
        message: `In a cell that this one reads: ${error.message}`,
        hint,
        queryId,
      });
}

const awaitCompletion = (
  started: QueryStatus,
  signal: AbortSignal,
  onStatus: (status: QueryStatus) => void,
) =>
  new Promise<QueryStatus>((resolve, reject) => {
    if (isFinal(started.state)) {
      resolve(started);
      return;
    }
    const stop = followQuery(
      started.id,
      (status) => {
        onStatus(status);
        if (isFinal(status.state)) resolve(status);
      },
      reject,
    );
    const cancel = () => {
      stop();
      void cancelQuery(started.id).catch(() => {});
      reject(signal.reason);
    };
    if (signal.aborted) cancel();
    else signal.addEventListener('abort', cancel, { once: true });
  });

/** Returns the notebook reduced to a cell and the query cells above it. */
export function withCellsFor(slug: string, spec: NotebookSpec, name: string): Notebook {
  const at = spec.cells.findIndex((cell) => cell.name === name);
  const cells = spec.cells.slice(0, at + 1).filter((cell) => cell.type === 'Query' || cell.name === name);
  return resourceOf(slug, { ...spec, cells });
}

/** Runs a cell, using the current text of the cells above it, and returns its first rows. */
export function runCell(
  client: QueryClient,
  slug: string,
  spec: NotebookSpec,
  name: string,
): Promise<CellResult> {
  const progress = progressKey(client, slug, name);
  return client.fetchQuery({
    queryKey: resultKey(client, slug, name),
    queryFn: async ({ signal }) => {
      const cell = spec.cells.find((each) => each.name === name);
      // The server groups by its current calendar, which may be newer than the cached one.
      const current = cell?.chart ? await client.fetchQuery({ ...CALENDAR_QUERY, staleTime: 0 }) : null;
      const sql = cell ? definitionOf(cell, spec.cells, current?.calendar) : '';
      const started = await startCell(slug, name, withCellsFor(slug, spec, name), { signal });
      const status = await awaitCompletion(started.query, signal, (now) =>
        client.setQueryData(progress, now),
      );
      if (status.state !== 'SUCCEEDED') {
        const error = failureOf(status);
        // The user has not written the statement of a chart, so a position in it means nothing.
        if (cell?.chart) throw new WeirError(error.status, { ...error, message: error.message, line: null });
        throw relocateError(error, sql, started.lettersAhead);
      }
      const rowsMax = cell?.chart ? rowsToRender(chartSpecOf(name, cell.chart)) : ROWS_MAX;
      const { columns, rows } = await loadRows(status.id, 0, rowsMax, signal);
      if (cell && modifiesData(cell)) void client.invalidateQueries({ queryKey: ['catalog'] });
      return { status, columns, rows, sql, reads: started.reads, values: started.values };
    },
    staleTime: 0,
    gcTime: Infinity,
    retry: false,
  });
}

export const cancelCell = (client: QueryClient, slug: string, name: string) =>
  client.cancelQueries({ queryKey: resultKey(client, slug, name) });

/**
 * Runs cells in order. A failure is shown in its cell and the run continues without that cell's charts;
 * cancelling stops the run.
 */
export function useRunner(slug: string, spec: NotebookSpec) {
  const client = useQueryClient();
  const [running, setRunning] = useState(false);
  const run = async (cells: NotebookCell[]) => {
    setRunning(true);
    const failed = new Set<string>();
    for (const cell of cells) {
      if (!hasResult(cell) || failed.has(cell.chart?.query ?? '')) continue;
      const failure = await runCell(client, slug, spec, cell.name).then(
        () => null,
        (error: unknown) => error,
      );
      if (isCancelledError(failure)) break;
      if (failure) failed.add(cell.name);
    }
    setRunning(false);
  };
  return { running, run };
}

/** Whether the cell already shows the result of `query`, or is loading a newer one. */
export const isShown = (client: QueryClient, slug: string, cell: string, query: string) =>
  client.isFetching({ queryKey: resultKey(client, slug, cell) }) > 0 ||
  resultOf(client, slug, cell)?.status.id === query;

/** Shows stored results in the cells that have no newer result. */
export function showResults(client: QueryClient, slug: string, runs: CellRun[]) {
  for (const { name, sql, reads, values, status, rows } of runs) {
    if (!rows) continue;
    // A scheduled run records the names that the cells had when it ran. After a rename, such a name may belong
    // to another cell.
    const cached = client.getQueriesData<CellResult>({ queryKey: ['notebook-result', slug] });
    if (cached.some(([, shown]) => shown?.status.id === status.id && shown.sql === sql)) continue;
    const stored = { status, columns: status.columns, rows, sql, reads: reads ?? {}, values: values ?? {} };
    client.setQueryData(resultKey(client, slug, name), (shown: CellResult | undefined) =>
      shown && shown.status.submittedEpochMillis >= status.submittedEpochMillis ? shown : stored,
    );
  }
}

/** Reassigns a stored result to the cell that has its SQL, if the cell was renamed. */
export function followRenames(runs: CellRun[], cells: NotebookCell[]): CellRun[] {
  const isCurrent = (cell: NotebookCell) =>
    runs.some(({ name, sql }) => name === cell.name && isDefinedBy(sql, cell, cells));
  return runs.map((run) => {
    const same = cells.filter((cell) => isDefinedBy(run.sql, cell, cells));
    if (same.some((cell) => cell.name === run.name)) return run;
    return { ...run, name: same.find((cell) => !isCurrent(cell))?.name ?? run.name };
  });
}

export const storedResultsKey = (slug: string) => ['notebook-results', slug];

/**
 * Shows the stored results of the latest manual or scheduled runs until a cell is run on this page. Returns
 * the errors of failed cells by name.
 */
export function useStoredResults(
  slug: string,
  lastRunTime: string | undefined,
  cells: NotebookCell[],
): Record<string, WeirError> {
  const client = useQueryClient();
  const { data } = useQuery({
    queryKey: [...storedResultsKey(slug), lastRunTime],
    queryFn: async () => followRenames(await loadNotebookResults(slug), cells),
    placeholderData: (previous) => previous,
  });
  useEffect(() => showResults(client, slug, data ?? []), [client, data, slug]);
  return useMemo(() => {
    const failed = (data ?? []).filter(({ status }) => status.error);
    return Object.fromEntries(failed.map(({ name, status }) => [name, failureOf(status)]));
  }, [data]);
}
