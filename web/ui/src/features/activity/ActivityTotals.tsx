import type { Activity } from '../../api/activity.ts';
import { bytes, dateTime, duration, exact } from '../../ui/format.ts';
import { Warnings } from '../../ui/Warnings.tsx';
import { cpuText } from '../usage/cost.ts';
import { PAGE_ROWS } from './activityQuery.ts';

interface ActivityTotalsProps {
  activity: Activity;
  offset: number;
  onPage: (offset: number) => void;
}

/** The totals of all matching queries, and the controls that page through them. */
export function ActivityTotals({ activity, offset, onPage }: ActivityTotalsProps) {
  const { totals, queries, completeSinceEpochMillis: since } = activity;
  const values = [
    [exact(totals.queries), totals.queries === 1 ? 'query' : 'queries'],
    [exact(totals.failedQueries), 'failed'],
    [exact(totals.cacheHits), 'from the cache'],
    [duration(totals.totalMicros / 1000), 'duration'],
    [cpuText(totals.cpuMicros / 1e6), 'CPU'],
    [bytes(totals.bytesRead), 'read by successful queries'],
  ];
  const cut =
    since == null
      ? []
      : [
          `The history is full, so queries before ${dateTime(since)} may be missing. The usage page still counts them.`,
        ];
  return (
    <>
      <Warnings warnings={[...activity.warnings, ...cut]} />
      <div className="activity-totals">
        <ul aria-label="Totals">
          {values.map(([value, label]) => (
            <li key={label}>
              <b className="tn">{value}</b> {label}
            </li>
          ))}
        </ul>
        {(offset > 0 || totals.queries > PAGE_ROWS) && (
          <nav className="row" aria-label="Pages">
            {queries.length > 0 && (
              <span className="tn">
                {exact(offset + 1)}–{exact(offset + queries.length)}
              </span>
            )}
            <button
              type="button"
              className="btn small"
              disabled={offset === 0}
              onClick={() => onPage(Math.max(0, offset - PAGE_ROWS))}
            >
              Previous
            </button>
            <button
              type="button"
              className="btn small"
              disabled={offset + PAGE_ROWS >= totals.queries}
              onClick={() => onPage(offset + PAGE_ROWS)}
            >
              Next
            </button>
          </nav>
        )}
      </div>
    </>
  );
}
