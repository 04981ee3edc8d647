import { call } from './client.ts';
import { cancelQuery, failureOf, isFinal, loadRows, submitQuery } from './index.ts';
import type { QueryStatus, ResultColumn, SubmitRequest } from './types.ts';

export interface StatementResult {
  status: QueryStatus;
  columns: ResultColumn[];
  rows: unknown[][];
}

/** Long-poll duration of one status request. */
const WAIT_SECONDS = 20;

/** Runs one statement and returns its first rows. Aborting `signal` cancels the query. */
export async function runStatement(request: SubmitRequest, signal?: AbortSignal): Promise<StatementResult> {
  let status = await submitQuery(request);
  const cancel = () => void cancelQuery(status.id).catch(() => {});
  if (signal?.aborted) cancel();
  signal?.addEventListener('abort', cancel, { once: true });
  try {
    while (!isFinal(status.state)) {
      signal?.throwIfAborted();
      status = await call('GET /queries/{id}', {
        path: { id: status.id },
        query: { wait: WAIT_SECONDS },
        signal,
      });
    }
  } finally {
    signal?.removeEventListener('abort', cancel);
  }
  if (status.state !== 'SUCCEEDED') throw failureOf(status);
  const { columns, rows } = await loadRows(status.id, 0, request.rowsMax ?? 1000, signal);
  return { status, columns, rows };
}

/**
 * The timeout for counting the total rows of a chart's query. The chart is correct without the total, so a
 * slow count is abandoned.
 */
const COUNT_TIMEOUT_MILLIS = 5000;

/** The number of rows of a query without its row limit; null if counting fails or times out. */
export async function countRows(request: SubmitRequest, signal?: AbortSignal): Promise<number | null> {
  const sql = `SELECT count(*) FROM (\n${request.sql.trimEnd().replace(/;$/, '')}\n)`;
  try {
    const { rows } = await runStatement(
      { ...request, sql, rowsMax: 1, timeoutMillis: COUNT_TIMEOUT_MILLIS },
      signal,
    );
    return Number(rows[0]?.[0]);
  } catch {
    signal?.throwIfAborted();
    return null;
  }
}
