import { Link } from 'wouter';
import { WeirError } from '../../api/client.ts';
import { isFinal } from '../../api/index.ts';
import type { QueryStatus } from '../../api/types.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { bytes, dateTime, duration, exact } from '../../ui/format.ts';
import { X } from '../../ui/icons.ts';
import { Sql } from '../../ui/Sql.tsx';
import { Warnings } from '../../ui/Warnings.tsx';
import { CancelButton } from './CancelButton.tsx';
import { originText } from './origin.ts';
import { RollupFact } from './RollupFact.tsx';
import { Stages } from './Stages.tsx';
import { StateTag } from './StateTag.tsx';
import './queries.css';

interface QueryProfileProps {
  query: QueryStatus;
  cluster?: string | null | undefined;
  onClose?: (() => void) | undefined;
  /** Omits the SQL, its source and the controls, for pages that already show them. */
  brief?: boolean;
}

const millis = (micros: number) => duration(micros / 1000);

/** Whether the engine reported the CPU time and the bytes read, which it does only for successful queries. */
export const isMeasured = ({ state, statementKind }: QueryStatus) =>
  state === 'SUCCEEDED' && (statementKind === 'SELECT' || statementKind === 'EXPLAIN');

/** Shows the timings, I/O statistics and tables of a query. */
export function QueryProfile({ query, cluster, onClose, brief = false }: QueryProfileProps) {
  const { stats } = query;
  // Trino also reports CPU time and bytes while a query runs.
  const measured = isMeasured(query) || stats.cpuMicros > 0;
  const times = [
    { name: 'Queue', micros: stats.queuedMicros },
    { name: 'Plan', micros: stats.planMicros },
    { name: 'Run', micros: stats.runMicros },
  ];
  const longest = Math.max(...times.map((t) => t.micros), 1);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <aside className="profile scroll" aria-label="Query profile" tabIndex={0}>
      <div className="row">
        <h2 className="grow">Profile</h2>
        {!brief && !isFinal(query.state) && <CancelButton key={query.id} id={query.id} />}
        <StateTag query={query} />
        {onClose && (
          <button type="button" className="btn ghost small icon" aria-label="Close profile" onClick={onClose}>
            <X size={14} aria-hidden="true" />
          </button>
        )}
      </div>
      {query.error && <ErrorNote error={new WeirError(400, { ...query.error, queryId: query.id })} />}
      {!brief && <Warnings warnings={query.warnings} />}
      <div className="key-facts">
        <div>
          <b>{millis(stats.totalMicros)}</b>
          {isFinal(query.state) ? 'total' : 'so far'}
          {measured && `, ${millis(stats.cpuMicros)} CPU`}
        </div>
        <div>
          <b>{measured ? bytes(stats.bytesRead) : 'Not measured'}</b>
          {measured ? 'read' : 'CPU time and bytes read'}
          {stats.bytesFetched > 0 && `, ${bytes(stats.bytesFetched)} fetched`}
        </div>
        <div>
          <b>{exact(stats.rowsReturned)}</b>
          {stats.rowsReturned === 1 ? 'row' : 'rows'}, {bytes(stats.bytesReturned)}
        </div>
        <div>
          <b>{stats.cacheHit ? 'cache' : millis(stats.planMicros)}</b>
          {stats.cacheHit ? 'not executed' : 'to plan'}
        </div>
      </div>
      <Pruning query={query} />
      {!stats.cacheHit && (
        <dl className="waterfall">
          {times.map((time) => (
            <div key={time.name}>
              <dt>{time.name}</dt>
              <dd aria-hidden="true">
                <i
                  style={{
                    width: `${(time.micros / longest) * 100}%`,
                    background: time.micros === longest ? 'var(--cat-2)' : 'var(--seq-4)',
                  }}
                />
              </dd>
              <dd className="tn">{millis(time.micros)}</dd>
            </div>
          ))}
        </dl>
      )}
      <Stages stages={stats.stages ?? []} />
      <dl className="facts">
        <RollupFact rollup={stats.rollup} />
        {stats.tables.map((table) => (
          <div key={table.name} className="profile-table">
            <dt className="mono">{table.name}</dt>
            <dd>
              {table.committedEpochMillis == null ? 'no snapshot' : dateTime(table.committedEpochMillis)}
              <br />
              <span className="mut mono xs">snapshot {String(table.snapshotId ?? 'none')}</span>
            </dd>
          </div>
        ))}
        {!brief && (
          <>
            <dt>User</dt>
            <dd>{query.principal}</dd>
            <dt>Origin</dt>
            <dd>{originText(query)}</dd>
          </>
        )}
        {cluster && (
          <>
            <dt>Cluster</dt>
            <dd>
              <Link href={`/compute/${encodeURIComponent(cluster)}`}>{cluster}</Link>
            </dd>
          </>
        )}
        <dt>Submitted</dt>
        <dd>{dateTime(query.submittedEpochMillis)}</dd>
        <dt>ID</dt>
        <dd className="row profile-id">
          <span className="mono ell">{query.id}</span>
          <CopyButton text={query.id} label="Copy query ID" />
        </dd>
      </dl>
      {!brief && (
        <>
          <div className="sql-well">
            <Sql text={query.sql.trim()} label="Statement" />
          </div>
          <Link className="btn small" href={`/sql/new?sql=${encodeURIComponent(query.sql.trim())}`}>
            Open in SQL console
          </Link>
        </>
      )}
    </aside>
  );
}

/** The most boxes in the file pruning bar; more would be too thin to see. */
const BOXES_MAX = 40;

function Pruning({ query: { stats } }: { query: QueryStatus }) {
  if (stats.filesTotal === 0 || stats.cacheHit) return null;
  const boxes = Math.min(stats.filesTotal, BOXES_MAX);
  const read = Math.ceil((stats.filesRead / stats.filesTotal) * boxes);
  return (
    <div>
      <p className="sm t2">
        {exact(stats.filesRead)} of {exact(stats.filesTotal)} {stats.filesTotal === 1 ? 'file' : 'files'}
        {/* A row filter hides the row counts. */}
        {stats.rowsTotal > 0 && `, ${exact(stats.rowsRead)} of ${exact(stats.rowsTotal)} rows`} read
      </p>
      <div className="boxes" aria-hidden="true">
        {Array.from({ length: boxes }, (_, i) => (
          <i key={`file-${i + 1}`} className={i < read ? 'on' : ''} />
        ))}
      </div>
      {stats.filesStreamed ? (
        <p className="sm t2 streamed">
          {stats.filesStreamed === 1 ? '1 file was' : `${exact(stats.filesStreamed)} files were`} streamed
          from the object store, because the table does not fit in the node's cache.
        </p>
      ) : null}
    </div>
  );
}
