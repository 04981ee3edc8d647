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
const SILENT_MILLIS = 15_000;

type Heard = Record<string, CellProgress & { heardAt: number }>;

const ownKey = (slug: string) => ['notebook-background', slug];
const heardKey = (slug: string) => ['notebook-heard', slug];

async function showResult(client: QueryClient, slug: string, { cell, query }: CellProgress) {
  if (isShown(client, slug, cell, query)) return;
  // If loading fails, the result appears when the notebook is reopened.
  const results = await loadNotebookResults(slug, cell).catch(() => []);
  showResults(client, slug, results);
}

/** Handles a progress event for a cell that any user is running. */
export function hearRun(client: QueryClient, slug: string, run: CellProgress) {
  const heardAt = Date.now();
  const forget = (isOld: (last: Heard[string]) => boolean) =>
    client.setQueryData<Heard>(heardKey(slug), (runs = {}) => {
      const { [run.cell]: last, ...others } = runs;
      return last && isOld(last) ? others : runs;
    });
  if (!isFinal(run.state)) {
    client.setQueryData<Heard>(heardKey(slug), (runs) => ({ ...runs, [run.cell]: { ...run, heardAt } }));
    setTimeout(() => forget((last) => last.heardAt === heardAt), SILENT_MILLIS);
    return;
  }
  forget((last) => last.query === run.query);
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
  const heard = useQuery<Heard>({ queryKey: heardKey(slug), enabled: false, gcTime: Infinity }).data;
  const [refused, setRefused] = useState<Record<string, unknown>>({});

  const before = useRef<CellProgress[]>([]);
  useEffect(() => {
    for (const run of before.current) {
      const ended = !isFinal(run.state) && !own?.some(({ query }) => query === run.query);
      if (ended) void showResult(client, slug, run);
    }
    before.current = own ?? [];
  }, [client, own, slug]);

  const runs: Record<string, CellProgress> = { ...heard };
  for (const run of own ?? []) {
    if (run.submittedEpochMillis > (runs[run.cell]?.submittedEpochMillis ?? 0)) runs[run.cell] = run;
  }
  const start = async (name: string) => {
    const failure = await startCell(slug, name, withCellsFor(slug, spec, name), { background: true }).then(
      () => null,
      (error: unknown) => error,
    );
    setRefused((others) => ({ ...others, [name]: failure }));
    await client.invalidateQueries({ queryKey: ownKey(slug) });
  };
  const cancel = async ({ query }: CellProgress) => {
    // Cancelling fails if the run has just finished; the refreshed list shows that.
    await cancelQuery(query).catch(() => {});
    await client.invalidateQueries({ queryKey: ownKey(slug) });
  };
  return { runs, refused, start, cancel };
}
