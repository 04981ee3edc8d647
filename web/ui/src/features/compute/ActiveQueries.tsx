import { Link } from 'wouter';
import type { Compute } from '../../api/activity.ts';
import { duration, exact } from '../../ui/format.ts';
import { CancelButton } from '../queries/CancelButton.tsx';
import { originText } from '../queries/origin.ts';
import { StateTag } from '../queries/StateTag.tsx';
import { pathWith } from '../usage/useUrlFilters.ts';
import { Panel, Unmeasured } from './Panel.tsx';

interface ActiveQueriesProps {
  compute: Compute;
  cluster: string | undefined;
  admin: boolean;
}

/** Lists the running and queued queries, oldest first. */
export function ActiveQueries({ compute: { queries, omittedQueries }, cluster, admin }: ActiveQueriesProps) {
  return (
    <Panel
      title="Running and queued"
      subtitle={admin ? undefined : 'only your own queries'}
      action={
        <Link className="btn ghost small" href={pathWith('/activity/queries', { cluster })}>
          Open Activity
        </Link>
      }
    >
      {queries.length === 0 ? (
        <p className="note mut">No query is running or queued.</p>
      ) : (
        <table className="t roomy">
          <thead>
            <tr>
              <th>Query</th>
              <th>State</th>
              <th>Origin</th>
              <th>User</th>
              {!cluster && <th>Cluster</th>}
              <th className="r">Elapsed</th>
              <th className="r">Progress</th>
              <th>
                <span className="sr">Actions</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {queries.map(({ cluster: name, status: q }) => (
              <tr key={q.id}>
                <td className="active-query">
                  <Link className="mono ell" href={`/activity/queries/${q.id}`}>
                    {q.sql.replace(/\s+/g, ' ').trim()}
                  </Link>
                </td>
                <td>
                  <StateTag query={q} />
                </td>
                <td className="t2">{originText(q)}</td>
                <td className="t2">{q.principal}</td>
                {!cluster && <td className="t2">{name}</td>}
                <td className="r">{duration(q.stats.totalMicros / 1000)}</td>
                <td className="r">
                  {q.stats.percent < 0 ? <Unmeasured reason="Unknown" /> : `${exact(q.stats.percent, 0)}%`}
                </td>
                <td className="r">
                  <CancelButton id={q.id} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {omittedQueries > 0 && (
        <p className="note mut">{exact(omittedQueries)} newer queries are listed in Activity.</p>
      )}
    </Panel>
  );
}
