import { useQuery } from '@tanstack/react-query';
import { Link } from 'wouter';
import { loadReaders } from '../../api/index.ts';
import type { TableReaders } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ago, exact } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Sql } from '../../ui/Sql.tsx';
import { objectPath } from '../shell/sections.ts';

const times = (count: number) => (count === 1 ? 'once' : `${exact(count)} times`);

/** Shows the users and content that read a table, and its most frequent queries. */
export function Usage({ namespace, table }: { namespace: string; table: string }) {
  const readers = useQuery({
    queryKey: ['readers', namespace, table],
    queryFn: () => loadReaders(namespace, table),
  });
  if (readers.error) return <ErrorNote error={readers.error} />;
  if (!readers.data) return <Loading label="Loading usage" />;
  const { days, reads, objects, users, queries } = readers.data;
  return (
    <div className="usage">
      <p className="t2">
        Read {reads === 0 ? '0 times' : <b>{times(reads)}</b>} in the last {days} days.
      </p>
      <div className="usage-readers">
        <Objects objects={objects} />
        <Users users={users} />
      </div>
      <Queries queries={queries} />
    </div>
  );
}

function Objects({ objects }: { objects: TableReaders['objects'] }) {
  return (
    <section className="card scroll" aria-label="Content that reads this table">
      <div className="card-head">
        <h2>Dashboards, notebooks, reports and queries</h2>
      </div>
      {objects.length === 0 && <p className="note mut">None read this table.</p>}
      {objects.length > 0 && (
        <table className="t roomy">
          <tbody>
            {objects.map((item) => (
              <tr key={`${item.kind}/${item.slug}`}>
                <td>
                  <Link href={objectPath(item.kind, item.slug)}>{item.title}</Link>
                </td>
                <td className="mut">{item.kind}</td>
                <td className="r">{item.reads ? times(item.reads) : ''}</td>
                <td className="r mut">{item.lastEpochMillis ? ago(item.lastEpochMillis) : ''}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

function Users({ users }: { users: TableReaders['users'] }) {
  return (
    <section className="card scroll" aria-label="Users">
      <div className="card-head">
        <h2>Users</h2>
      </div>
      {users.length === 0 && <p className="note mut">No user has read this table.</p>}
      {users.length > 0 && (
        <table className="t roomy">
          <tbody>
            {users.map((item) => (
              <tr key={item.user}>
                <td>{item.user}</td>
                <td className="r">{times(item.reads)}</td>
                <td className="r mut">{ago(item.lastEpochMillis)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

function Queries({ queries }: { queries: TableReaders['queries'] }) {
  if (queries.length === 0) return null;
  return (
    <section className="card" aria-label="Queries">
      <div className="card-head">
        <h2>Most frequent queries</h2>
      </div>
      <ol className="usage-queries">
        {queries.map((item, i) => (
          <li key={item.sql}>
            <Sql text={item.sql} label={`Query ${i + 1}`} />
            <p className="row mut">
              <span>
                {times(item.reads)}, last {ago(item.lastEpochMillis)}, by {item.users.join(', ')}
              </span>
              <span className="grow" />
              <Link href={`/sql/new?sql=${encodeURIComponent(item.sql)}`}>Open in the console</Link>
            </p>
          </li>
        ))}
      </ol>
    </section>
  );
}
