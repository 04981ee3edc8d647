import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { profileColumn } from '../../api/activity.ts';
import type { TableInfo } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { ProfileDetails } from './ProfileDetails.tsx';
import './profile.css';

/** Each profile scans its column, so those of a wide table are computed on request. */
const AUTOMATIC_COLUMNS = 12;
const STALE_MILLIS = 60_000;

/** Shows the distribution of each column's values. */
export function ColumnProfiles({ namespace, info }: { namespace: string; info: TableInfo }) {
  return (
    <>
      <p className="sm t2 profile-scope">Computed from the rows and values that you may read.</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: lets the keyboard scroll the page, which has no controls. */}
      <section className="column-profiles" aria-label="Column profiles" tabIndex={0}>
        {info.columns.map((column, i) => (
          <ProfileCard
            key={`${namespace}.${info.name}.${column.name}`}
            namespace={namespace}
            table={info.name}
            column={column}
            automatic={i < AUTOMATIC_COLUMNS}
          />
        ))}
      </section>
    </>
  );
}

/** The requests run one after another, so that they occupy one slot of the cluster. */
let previous: Promise<unknown> = Promise.resolve();

function enqueue<T>(signal: AbortSignal, request: () => Promise<T>): Promise<T> {
  const result = previous.then(() => {
    signal.throwIfAborted();
    return request();
  });
  previous = result.catch(() => undefined);
  return result;
}

interface ProfileCardProps {
  namespace: string;
  table: string;
  column: TableInfo['columns'][number];
  automatic: boolean;
}

function ProfileCard({ namespace, table, column, automatic }: ProfileCardProps) {
  const [enabled, setEnabled] = useState(automatic);
  const { data, error, isLoading } = useQuery({
    queryKey: ['column-profile', namespace, table, column.name],
    queryFn: ({ signal }) => enqueue(signal, () => profileColumn(namespace, table, column.name)),
    staleTime: STALE_MILLIS,
    enabled,
  });
  return (
    <section className="card" aria-label={`Profile of ${column.name}`} aria-busy={isLoading}>
      <div className="card-head">
        <h2 className="mono">{column.name}</h2>
        <span className="sub mono">{column.type}</span>
        <span className="grow" />
        {data?.sampled && <span className="tag warn">Sampled</span>}
        {!enabled && !data && (
          <button type="button" className="btn small" onClick={() => setEnabled(true)}>
            Compute profile
          </button>
        )}
      </div>
      {error && <ErrorNote error={error} />}
      {isLoading && <Loading lines={5} label={`Profiling ${column.name}`} />}
      {data && <ProfileDetails profile={data} />}
    </section>
  );
}
