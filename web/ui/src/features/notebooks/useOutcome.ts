import { failureOfRun } from './background.ts';
import type { CellProps } from './cellProps.ts';
import { useResult } from './results.ts';

/** Returns a cell's result, and the error of its last run, whether that was here, in the background or scheduled. */
export function useOutcome({ slug, failure, run, submitError }: CellProps, name: string) {
  const query = useResult(slug, name);
  const backgroundError = submitError ?? failureOfRun(run, query.data?.status.submittedEpochMillis);
  const error = query.isFetching
    ? null
    : (query.error ?? backgroundError ?? (query.data ? null : (failure ?? null)));
  return { query, error };
}
