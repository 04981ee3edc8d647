import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { Link } from 'wouter';
import { WeirError } from '../../api/client.ts';
import { runStatement } from '../../api/run.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { quoteIdentifier } from '../../ui/sql.ts';
import './catalog.css';

const KEY = ['connections'];

/** Above this count, connections are tested only on request, because each test connects to a database. */
const AUTO_TEST_MAX = 20;

/** Lists the connections to external databases and tests whether each is reachable. */
export function ConnectionsPage() {
  const connections = useQuery({
    queryKey: KEY,
    queryFn: async ({ signal }) => {
      const { rows } = await runStatement({ sql: 'SHOW CONNECTIONS' }, signal);
      return rows.map((row) => row.map((value) => String(value ?? '')));
    },
  });
  useEffect(() => {
    document.title = 'Connections · Weir';
  }, []);
  const rows = connections.data ?? [];
  return (
    <>
      <header className="page-head">
        <nav className="crumb" aria-label="Breadcrumb">
          <Link href="/catalog">Catalog</Link>
          <span className="sep">/</span>
          <h1>Connections</h1>
        </nav>
      </header>
      <div className="page-body scroll">
        {connections.error && <ErrorNote error={connections.error} />}
        {connections.isPending && <Loading />}
        {connections.data && rows.length === 0 && (
          <p className="mut">
            No connections yet. A <code>Connection</code> adds the tables of an external database to the
            catalog. For an example, run <code>./weir apply -f examples/outside</code>.
          </p>
        )}
        {rows.length > 0 && (
          <section className="card scroll" aria-label="Connections">
            <table className="t roomy">
              <thead>
                <tr>
                  <th>Connection</th>
                  <th>State</th>
                  <th>
                    <span className="sr">Actions</span>
                  </th>
                </tr>
              </thead>
              <tbody>
                {rows.map(([name = '', type, host, database, secret]) => (
                  <tr key={name}>
                    <td className="connection-name">
                      <b>{name}</b>
                      <span className="t2">
                        {type}: {database} at {host}
                      </span>
                      {secret && <span className="t2">secret {secret}</span>}
                    </td>
                    <TestCells name={name} autoTest={rows.length <= AUTO_TEST_MAX} />
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
        )}
      </div>
    </>
  );
}

/** Shows the latest test result of a connection, and a button that tests it again. */
function TestCells({ name, autoTest }: { name: string; autoTest: boolean }) {
  const test = useQuery({
    queryKey: [...KEY, name],
    queryFn: async ({ signal }) => {
      const { rows } = await runStatement({ sql: `TEST CONNECTION ${quoteIdentifier(name)}` }, signal);
      return `${rows[0]?.[0]}, tables: ${rows[0]?.[1]}`;
    },
    enabled: autoTest,
    retry: false,
  });
  const hint = test.error instanceof WeirError ? test.error.hint : undefined;
  return (
    <>
      <td className="connection-state" aria-live="polite">
        {test.isFetching ? (
          <span className="tag accent">testing</span>
        ) : test.error ? (
          <>
            <span className="tag bad">failed</span> {test.error.message}
            {hint && <span className="mut"> {hint}</span>}
          </>
        ) : test.data ? (
          <>
            <span className="tag ok">connected</span> {test.data}
          </>
        ) : (
          <span className="mut">not tested</span>
        )}
      </td>
      <td className="r">
        <button
          type="button"
          className="btn small"
          disabled={test.isFetching}
          onClick={() => void test.refetch()}
        >
          Test<span className="sr"> {name}</span>
        </button>
      </td>
    </>
  );
}
