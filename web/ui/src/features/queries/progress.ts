import type { QueryStatus } from '../../api/types.ts';
import { bytes, duration, exact } from '../../ui/format.ts';

/** Below this progress, the remaining time is not estimated. */
const ESTIMATE_FROM_PERCENT = 5;

/** Returns what a queued query waits for, such as `The query is waiting for a free slot`; undefined if unknown. */
export function waitReason({ state, warnings }: QueryStatus): string | undefined {
  if (state !== 'QUEUED') return undefined;
  return warnings?.[0]?.replace(/\.$/, '');
}

/** Describes the progress of a query: percentage, rows, bytes and elapsed time. */
export function progressLabels(query: QueryStatus, elapsedMillis: number): string[] {
  const { state, stats } = query;
  if (state === 'QUEUED') return [waitReason(query) ?? 'Queued', `${duration(elapsedMillis)} elapsed`];
  if (state === 'PLANNING') return ['Planning', `${duration(elapsedMillis)} elapsed`];
  const known = stats.percent >= 0;
  const canEstimate = stats.percent >= ESTIMATE_FROM_PERCENT && stats.percent < 100;
  const left = canEstimate
    ? `, about ${duration((elapsedMillis * (100 - stats.percent)) / stats.percent)} left`
    : '';
  // Take the larger count: `bytesRead` is known only when the query ends, whereas `bytesReturned` grows while
  // it runs.
  const moved = Math.max(stats.bytesRead, stats.bytesReturned);
  return [
    known ? `${stats.percent.toFixed(0)}%` : 'Running',
    stats.rowsTotal > 0 ? `${exact(stats.rowsRead)} of ${exact(stats.rowsTotal)} rows` : '',
    moved > 0 ? bytes(moved) : '',
    `${duration(elapsedMillis)} elapsed${left}`,
  ].filter(Boolean);
}

/** Returns the progress for screen readers, in steps of 25%. */
export function progressAnnouncement({ state, stats }: QueryStatus): string {
  if (state !== 'RUNNING' || stats.percent < 0) return state.toLowerCase();
  return `${Math.floor(stats.percent / 25) * 25}% done`;
}
