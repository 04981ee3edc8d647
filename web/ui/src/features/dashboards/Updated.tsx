import { type ReactNode, useEffect, useState } from 'react';
import { ago, dateTime, duration, zone } from '../../ui/format.ts';
import { TriangleAlert } from '../../ui/icons.ts';
import { Popover } from '../../ui/Popover.tsx';
import type { Freshness } from './freshness.ts';

const TICK_MILLIS = 30_000;

/** The age of the dashboard's data. A click shows the exact time, the cache hits and the cost. */
export function Updated({ freshness, cost }: { freshness: Freshness; cost?: ReactNode }) {
  const [, setTick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTick((tick) => tick + 1), TICK_MILLIS);
    return () => clearInterval(timer);
  }, []);
  const { snapshotEpochMillis: at, charts, cached, differs, coreSeconds } = freshness;
  if (charts === 0) return null;
  return (
    <Popover
      title="Data freshness"
      {...(at !== null && { hint: `${dateTime(at)} (${zone()})` })}
      align="right"
      width={320}
      buttonClass={`fresh updated ${differs ? 'differs' : ''}`}
      button={
        <>
          {differs && <TriangleAlert size={12} role="img" aria-label="Charts show different snapshots." />}
          {at === null ? 'Data details' : `Updated ${ago(at)}`}
        </>
      }
    >
      {() => (
        <div className="note">
          <dl className="facts">
            <dt>Last change</dt>
            <dd>{at === null ? 'Unknown' : `${dateTime(at)} (${zone()})`}</dd>
            <dt>From cache</dt>
            <dd>
              {cached} of {charts} charts
            </dd>
            {coreSeconds > 0 && (
              <>
                <dt>CPU time</dt>
                <dd>{duration(coreSeconds * 1000)}</dd>
              </>
            )}
            {cost && (
              <>
                <dt>Cost</dt>
                <dd>{cost}</dd>
              </>
            )}
          </dl>
          {differs && (
            <p className="warn">The charts show different snapshots of a table. Refresh to align them.</p>
          )}
        </div>
      )}
    </Popover>
  );
}
