import type { DynamicTableInfo } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime, duration } from '../../ui/format.ts';

const STATES = {
  ACTIVE: { title: 'Active', tone: 'ok' },
  SUSPENDED: { title: 'Suspended', tone: 'warn' },
  FAILED: { title: 'Failed', tone: 'bad' },
  UPSTREAM_FAILED: { title: 'Upstream failed', tone: 'bad' },
} as const;

const UNITS = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
  ['second', 1],
] as const;

/** The lag, last refresh and failure of a dynamic table. */
export function Refresh({ info }: { info: DynamicTableInfo }) {
  const state = STATES[info.state];
  const late = info.lagSeconds > info.targetLagSeconds;
  return (
    <section className="card" aria-label="Dynamic table">
      <div className="card-head">
        <h2 className="grow">Dynamic table</h2>
        <span className={`tag ${state.tone}`}>{state.title}</span>
      </div>
      {info.error && <ErrorNote error={info.error} />}
      <dl className="facts note">
        <dt>Lag</dt>
        <dd className={late ? 'warn' : undefined}>
          {info.lagSeconds === 0 ? 'Up to date' : duration(info.lagSeconds * 1000)}
          {late && ', above the target'}
        </dd>
        <dt>Target lag</dt>
        <dd>{interval(info.targetLagSeconds)}</dd>
        {info.lastRefreshEpochMillis != null && (
          <>
            <dt>Last refresh</dt>
            <dd>
              {dateTime(info.lastRefreshEpochMillis)}, in {duration(info.refreshMillis ?? 0)}
            </dd>
            <dt>Mode</dt>
            <dd>
              {info.refreshMode === 'INCREMENTAL' ? 'Incremental' : 'Full'}: {info.refreshReason}
            </dd>
          </>
        )}
        <dt>Runs as</dt>
        <dd>
          {info.author}
          {info.cluster && ` on ${info.cluster}`}
        </dd>
      </dl>
    </section>
  );
}

/** Formats seconds in the longest unit that divides them, as SQL shows a target lag. */
function interval(seconds: number): string {
  const [unit, length] = UNITS.find(([, each]) => seconds % each === 0) ?? UNITS[3];
  return `${seconds / length} ${unit}${seconds === length ? '' : 's'}`;
}
