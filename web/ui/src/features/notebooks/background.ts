import { type QueryClient, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { WeirError } from '../../api/client.ts';
import {
  cancelQuery,
  isFinal,
  listBackgroundCells,
  loadNotebookResults,
  startCell,
} from '../../api/index.ts';
import type { CellProgress, NotebookSpec } from '../../api/types.ts';
import { isShown, showResults, withCellsFor } from './results.ts';

const REFETCH_MILLIS = 2000;
/** Workers report progress every second. A run without a report for this long is no longer shown. */
const REPORT_TIMEOUT_MILLIS = 15_000;

type ReportedRuns = Record<string, CellProgress & { reportedAt: number }>;

const ownKey = (slug: string) => ['notebook-background', slug];
const reportedKey = (slug: string) => ['notebook-heard', slug];

async function showResult(client: QueryClient, slug: string, { cell, query }: CellProgress) {
  if (isShown(client, slug, cell, query)) return;
  // If loading fails, the result appears when the notebook is reopened.
  const results = await loadNotebookResults(slug, cell).catch(() => []);
  showResults(client, slug, results);
}

/** Handles a progress event for a cell that any user is running. */
export function onRunProgress(client: QueryClient, slug: string, run: CellProgress) {
  const reportedAt = Date.now();
  const removeIf = (isOld: (last: ReportedRuns[string]) => boolean) =>
    client.setQueryData<ReportedRuns>(reportedKey(slug), (runs = {}) => {
      const { [run.cell]: last, ...others } = runs;
      return last && isOld(last) ? others : runs;
    });
  if (!isFinal(run.state)) {
    client.setQueryData<ReportedRuns>(reportedKey(slug), (runs) => ({
      ...runs,
      [run.cell]: { ...run, reportedAt },
    }));
    setTimeout(() => removeIf((last) => last.reportedAt === reportedAt), REPORT_TIMEOUT_MILLIS);
    return;
  }
  removeIf((last) => last.query === run.query);
  void client.invalidateQueries({ queryKey: ownKey(slug) });
  if (run.state === 'SUCCEEDED') void showResult(client, slug, run);
}

/** Returns the error of a failed background run, unless the cell has a newer result. */
export function failureOfRun(run: CellProgress | undefined, resultFrom: number | undefined) {
  return run?.state === 'FAILED' && run.error && run.submittedEpochMillis > (resultFrom ?? 0)
    ? new WeirError(400, { ...run.error, queryId: run.error.queryId ?? run.query })
    : null;
}

/** Tracks background runs by cell name: the user's own and those of the notebook's other editors. */
export function useBackground(slug: string, spec: NotebookSpec) {
  const client = useQueryClient();
  const own = useQuery({
    queryKey: ownKey(slug),
    queryFn: () => listBackgroundCells(slug),
    refetchInterval: ({ state }) => (state.data?.some((run) => !isFinal(run.state)) ? REFETCH_MILLIS : false),
  }).data;
  const reported = useQuery<ReportedRuns>({
    queryKey: reportedKey(slug),
    enabled: false,
    gcTime: Infinity,
  }).data;
  const [submitErrors, setSubmitErrors] = useState<Record<string, unknown>>({});

  const before = useRef<CellProgress[]>([]);
  useEffect(() => {
    for (const run of before.current) {
      const ended = !isFinal(run.state) && !own?.some(({ query }) => query === run.query);
      if (ended) void showResult(client, slug, run);
    }
    before.current = own ?? [];
  }, [client, own, slug]);

  const runs: Record<string, CellProgress> = { ...reported };
  for (const run of own ?? []) {
    if (run.submittedEpochMillis > (runs[run.cell]?.submittedEpochMillis ?? 0)) runs[run.cell] = run;
  }
  const start = async (name: string) => {
    const failure = await startCell(slug, name, withCellsFor(slug, spec, name), { background: true }).then(
      () => null,
      (error: unknown) => error,
    );
    setSubmitErrors((others) => ({ ...others, [name]: failure }));
    await client.invalidateQueries({ queryKey: ownKey(slug) });
  };
  const cancel = async ({ query }: CellProgress) => {
    // Cancelling fails if the run has just finished; the refreshed list shows that.
    await cancelQuery(query).catch(() => {});
    await client.invalidateQueries({ queryKey: ownKey(slug) });
  };
  return { runs, refused: submitErrors, start, cancel };
}
