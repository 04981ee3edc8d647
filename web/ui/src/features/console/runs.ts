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
import { type Parameter, type ParameterValue, parameterValues } from './parameters.ts';
import { statementsOf } from './statements.ts';
import { hasPrivateData, sessionFields, sessionOf, trackStatement } from './tabSession.ts';

/** Results up to this size are held in memory and sortable; larger results are paged from the server. */
export const HELD_ROWS_MAX = 10_000;

/** A run of a tab's SQL. The last successful result is retained until the next one arrives. */
export interface Run {
  /** The text that was run: the whole tab or the selection. */
  sql: string;
  /** The 1-based position of the current statement in a script. */
  part?: { at: number; of: number };
  startedAt: number;
  status?: QueryStatus;
  error?: unknown;
  /** The warnings of all statements of the run that have succeeded. */
  warnings?: string[];
  /** The last successful result. */
  result?: RunResult;
}

export interface RunResult {
  status: QueryStatus;
  /** The text that was run; `statement` is the part of it that produced this result. */
  sql: string;
  statement: string;
  /** The values that were bound to the statement. */
  parameters: ParameterValue[];
  columns: ResultColumn[];
  rowCount: number;
  /** All rows of a small result, or the first rows of a large one. */
  rows: unknown[][];
  /** Whether the statement ran in a transaction or with temporary tables, so a job cannot repeat it. */
  sessionOnly?: boolean;
}

// Module state, so that a query is still tracked after its tab or page unmounts.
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

/** One statement of a run, with its values. */
type BoundStatement = Pick<RunResult, 'statement' | 'parameters'>;

async function loadResult(status: QueryStatus, sql: string, bound: BoundStatement): Promise<RunResult> {
  const first = await loadRows(status.id, 0, HELD_ROWS_MAX);
  const rows = first.rows;
  while (first.rowCount <= HELD_ROWS_MAX && rows.length < first.rowCount) {
    const page = await loadRows(status.id, rows.length, HELD_ROWS_MAX);
    if (page.rows.length === 0) break;
    rows.push(...page.rows);
  }
  return { status, sql, ...bound, columns: first.columns, rowCount: first.rowCount, rows };
}

/**
 * Runs the statements of a script in order until one fails, and shows the last result. Responses to a
 * superseded run are ignored. With `job`, a started statement keeps running after the user leaves the page.
 */
export async function startRun(
  tab: string,
  sql: string,
  inputs: Parameter[] | undefined,
  rowsMax: number,
  job = false,
) {
  const runId = Symbol('run');
  latest.set(tab, runId);
  let statements: BoundStatement[];
  try {
    // Bind all statements first, so that a missing value does not stop a script halfway.
    statements = statementsOf(sql).map((statement) => ({
      statement,
      parameters: parameterValues(statement, inputs),
    }));
  } catch (error) {
    const result = runs.get(tab)?.result;
    set(tab, { sql, startedAt: Date.now(), error, ...(result && { result }) });
    return;
  }
  // Read the selected cluster once, so that selecting another one in a different tab does not affect the rest
  // of this script.
  let cluster = selectedCluster();
  for (const [i, bound] of statements.entries()) {
    const part = statements.length > 1 ? { at: i + 1, of: statements.length } : undefined;
    const submit = () =>
      submitQuery({
        sql: bound.statement,
        ...(bound.parameters.length > 0 && { parameters: bound.parameters }),
        rowsMax,
        ...(cluster && { cluster }),
        ...(job ? { async: true } : sessionFields(sessionOf(tab))),
      });
    const warnings = (i > 0 && runs.get(tab)?.warnings) || [];
    await runOne(tab, { sql, startedAt: Date.now(), warnings, ...(part && { part }) }, bound, submit);
    if (latest.get(tab) !== runId || runs.get(tab)?.error !== undefined) return;
    const result = runs.get(tab)?.result;
    if (result?.status.statementKind === 'USE CLUSTER') {
      cluster = String(result.rows[0]?.[0]);
      selectCluster(cluster);
    }
  }
}

const latest = new Map<string, symbol>();

/** Shows a query that was started elsewhere, such as a background job, in the given console tab. */
export function openRun(tab: string, sql: string, id: string) {
  latest.set(tab, Symbol('run'));
  return runOne(tab, { sql, startedAt: Date.now() }, { statement: sql, parameters: [] }, () => loadQuery(id));
}

/** Runs one statement. Resolves once its rows have loaded or it has failed. */
async function runOne(tab: string, initial: Run, bound: BoundStatement, start: () => Promise<QueryStatus>) {
  const previous = runs.get(tab)?.result;
  const run: Run = { ...initial, ...(previous && { result: previous }) };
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
    await trackStatement(tab, bound.statement, status);
    if (status.state !== 'SUCCEEDED') fail(failureOf(status));
    else {
      const warnings = [...new Set([...(run.warnings ?? []), ...(status.warnings ?? [])])];
      const result = await loadResult(status, run.sql, bound);
      update({ result: { ...result, sessionOnly: hasPrivateData(sessionOf(tab)) }, warnings });
    }
  } catch (error) {
    fail(error);
  }
}

/** Requests cancellation of a tab's running query. */
export async function cancelRun(tab: string) {
  const run = runs.get(tab);
  if (run?.status && !isFinal(run.status.state)) await cancelQuery(run.status.id);
}
