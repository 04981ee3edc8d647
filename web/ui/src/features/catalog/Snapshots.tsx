import { useQuery } from '@tanstack/react-query';
import { Link } from 'wouter';
import { listSnapshots } from '../../api/index.ts';
import type { Snapshot } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime, exact, zone } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { tableName } from '../../ui/sql.ts';

const BRIEF_ROWS = 7;

interface SnapshotsProps {
  namespace: string;
  table: string;
  /** Shows only the latest snapshots, with their added rows as bars. */
  brief?: boolean;
}

/** Returns the commit time of a snapshot in UTC, for a SQL literal. */
const sqlTime = (snapshot: Snapshot) => new Date(snapshot.committedEpochMillis).toISOString();

/** Returns the console URL of a time travel query at a snapshot. */
export const asOfQuery = (namespace: string, table: string, snapshot: Snapshot) =>
  `/sql/new?sql=${encodeURIComponent(`SELECT *\nFROM ${tableName(namespace, table)} AS OF TIMESTAMP '${sqlTime(snapshot)}'\nLIMIT 100`)}`;

/** Lists the snapshots of a table, newest first, each with a link to a time travel query. */
export function Snapshots({ namespace, table, brief = false }: SnapshotsProps) {
  const snapshots = useQuery({
    queryKey: ['snapshots', namespace, table],
    queryFn: () => listSnapshots(namespace, table),
  });
  const list = [...(snapshots.data ?? [])].sort((a, b) => b.committedEpochMillis - a.committedEpochMillis);
  return (
    <section className="card scroll" aria-label="Snapshots">
      {brief && (
        <div className="card-head">
          <h2>Snapshots</h2>
          <span className="sub">rows added</span>
        </div>
      )}
      {snapshots.error && <ErrorNote error={snapshots.error} />}
      {snapshots.isPending && <Loading lines={2} />}
      {snapshots.data && list.length === 0 && (
        <p className="note mut">Nothing has been written to this table yet.</p>
      )}
      {list.length > 0 &&
        (brief ? (
          <Bars list={list.slice(0, BRIEF_ROWS)} />
        ) : (
          <SnapshotTable list={list} namespace={namespace} table={table} />
        ))}
    </section>
  );
}

function Bars({ list }: { list: Snapshot[] }) {
  const largest = Math.max(...list.map((s) => s.addedRows ?? 0), 1);
  return (
    <ul className="snapshot-bars">
      {list.map((s) => (
        <li key={s.id} className={s.current ? 'on' : ''}>
          <span className="tn">{dateTime(s.committedEpochMillis)}</span>
          <span>
            <i style={{ width: `${((s.addedRows ?? 0) / largest) * 100}%` }} />
          </span>
          <span className="tn">{signed(s.addedRows, '+', s.totalRows)}</span>
        </li>
      ))}
    </ul>
  );
}

/**
 * Formats a snapshot's count of added or deleted rows. Without a row total the count is unknown, because the
 * writer omitted the counts or a row filter hides them.
 */
const signed = (value: number | null | undefined, sign: string, total: number | null | undefined) =>
  value ? `${sign}${exact(value)}` : <span className="mut">{total == null ? 'unknown' : 'none'}</span>;

function SnapshotTable({ list, namespace, table }: { list: Snapshot[]; namespace: string; table: string }) {
  return (
    <table className="t roomy">
      <thead>
        <tr>
          <th title={`Times in ${zone()}`}>Committed</th>
          <th>Operation</th>
          <th className="r">Added</th>
          <th className="r">Deleted</th>
          <th className="r">Rows</th>
          <th className="r">Files</th>
          <th>Snapshot</th>
          <th>Time travel</th>
        </tr>
      </thead>
      <tbody>
        {list.map((s) => (
          <tr key={s.id} className={s.current ? 'on' : ''}>
            <td className="tn">
              {dateTime(s.committedEpochMillis)} {s.current && <span className="tag accent">current</span>}
            </td>
            <td>{s.operation}</td>
            <td className="r">{signed(s.addedRows, '+', s.totalRows)}</td>
            <td className="r">{signed(s.deletedRows, '−', s.totalRows)}</td>
            <td className="r">{s.totalRows == null ? '' : exact(s.totalRows)}</td>
            <td className="r">{s.totalFiles == null ? '' : exact(s.totalFiles)}</td>
            <td className="mono">{s.id}</td>
            <td>
              <Link href={asOfQuery(namespace, table, s)}>Query as of</Link>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
