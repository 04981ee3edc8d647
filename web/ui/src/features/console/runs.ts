import { useSyncExternalStore } from 'react';
import {
  cancelQuery,
  failureOf,
  followQuery,
  isFinal,
  loadQuery,
  loadRows,
  submitQuery,
} from '../../api/index.ts';
import type { QueryStatus, ResultColumn } from '../../api/types.ts';
import { selectCluster, selectedCluster } from './cluster.ts';
import { statementsOf } from './statements.ts';

/** Up to so many rows are held here and can be sorted; more are paged from the server. */
export const HELD_ROWS_MAX = 10_000;

/** A run of a tab's statement. The last good result stays until the next one is there. */
export interface Run {
  /** What was run: the text of the tab, or what was selected in it. */
  sql: string;
  /** Which of several statements this is, from 1. */
  part?: { at: number; of: number };
  startedAt: number;
  status?: QueryStatus;
  error?: unknown;
  /** Of all statements of the run that have succeeded. */
  warnings?: string[];
  /** The last result that came whole. */
  result?: RunResult;
}

export interface RunResult {
  status: QueryStatus;
  /** The text that was run, and the statement of it that gave this result. */
  sql: string;
  statement: string;
  columns: ResultColumn[];
  rowCount: number;
  /** Every row when there are few; the first ones otherwise. */
  rows: unknown[][];
}

// Outside the components, so that a query goes on being followed while its tab or page is left.
const runs = new Map<string, Run>();
const listeners = new Set<() => void>();

function set(tab: string, run: Run) {
  runs.set(tab, run);
  for (const listener of listeners) listener();
}

export const useRun = (tab: string): Run | undefined =>
  useSyncExternalStore(
    (listener) => {
      listeners.add(listener);
      return () => {
        listeners.delete(listener);
      };
    },
    () => runs.get(tab),
  );

export const isRunning = (run: Run | undefined) =>
  run !== undefined &&
  run.error === undefined &&
  (run.status === undefined || !isFinal(run.status.state) || run.result?.status.id !== run.status.id);

async function loadResult(status: QueryStatus, sql: string, statement: string): Promise<RunResult> {
  const first = await loadRows(status.id, 0, HELD_ROWS_MAX);
  const rows = first.rows;
  while (first.rowCount <= HELD_ROWS_MAX && rows.length < first.rowCount) {
    const page = await loadRows(status.id, rows.length, HELD_ROWS_MAX);
    if (page.rows.length === 0) break;
    rows.push(...page.rows);
  }
  return { status, sql, statement, columns: first.columns, rowCount: first.rowCount, rows };
}

/**
 * Runs the statements of a text for a tab, one after another until one fails; the last result is shown. An answer that
 * comes after a newer run was started is dropped. As a job, a statement that has begun goes on when the page is left.
 */
export async function startRun(tab: string, sql: string, rowsMax: number, job = false) {
  const statements = statementsOf(sql);
  const began = Symbol('run');
  latest.set(tab, began);
  // A change of the selection in another tab must not move the rest of this script.
  let cluster = selectedCluster();
  for (const [i, statement] of statements.entries()) {
    const part = statements.length > 1 ? { at: i + 1, of: statements.length } : undefined;
    const submit = () =>
      submitQuery({ sql: statement, rowsMax, ...(cluster && { cluster }), ...(job && { async: true }) });
    const warnings = (i > 0 && runs.get(tab)?.warnings) || [];
    await runOne(tab, { sql, startedAt: Date.now(), warnings, ...(part && { part }) }, statement, submit);
    if (latest.get(tab) !== began || runs.get(tab)?.error !== undefined) return;
    const result = runs.get(tab)?.result;
    if (result?.status.statementKind === 'USE CLUSTER') {
      cluster = String(result.rows[0]?.[0]);
      selectCluster(cluster);
    }
  }
}

const latest = new Map<string, symbol>();

/** Shows a query in a tab that was started elsewhere. */
export function openRun(tab: string, sql: string, id: string) {
  latest.set(tab, Symbol('run'));
  return runOne(tab, { sql, startedAt: Date.now() }, sql, () => loadQuery(id));
}

/** Ends when the rows are there, or why not. */
async function runOne(tab: string, begun: Run, statement: string, start: () => Promise<QueryStatus>) {
  const previous = runs.get(tab)?.result;
  const run: Run = { ...begun, ...(previous && { result: previous }) };
  set(tab, run);
  const current = () => runs.get(tab)?.startedAt === run.startedAt;
  const update = (change: Partial<Run>) => current() && set(tab, { ...(runs.get(tab) ?? run), ...change });
  const fail = (error: unknown) => update({ error });
  try {
    const started = await start();
    update({ status: started });
    const status = isFinal(started.state)
      ? started
      : await new Promise<QueryStatus>((resolve, reject) =>
          followQuery(
            started.id,
            (now) => {
              update({ status: now });
              if (isFinal(now.state)) resolve(now);
            },
            reject,
          ),
        );
    if (status.state !== 'SUCCEEDED') fail(failureOf(status));
    else {
      const warnings = [...new Set([...(run.warnings ?? []), ...(status.warnings ?? [])])];
      update({ result: await loadResult(status, run.sql, statement), warnings });
    }
  } catch (error) {
    fail(error);
  }
}

/** Asks the running query of a tab to stop. */
export async function cancelRun(tab: string) {
  const run = runs.get(tab);
  if (run?.status && !isFinal(run.status.state)) await cancelQuery(run.status.id);
}
