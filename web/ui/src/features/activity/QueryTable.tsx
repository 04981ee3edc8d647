import type { ClusterQuery } from '../../api/activity.ts';
import { bytes, dateTime, duration, exact, zone } from '../../ui/format.ts';
import { ArrowDown } from '../../ui/icons.ts';
import { originText } from '../queries/origin.ts';
import { isMeasured } from '../queries/QueryProfile.tsx';
import { StateTag } from '../queries/StateTag.tsx';

interface QueryTableProps {
  queries: ClusterQuery[];
  chosen: string | undefined;
  /** The API's name of the order; empty for the submission time. */
  sort: string;
  onChoose: (id: string) => void;
  onSort: (sort: string) => void;
}

const NOT_MEASURED = (
  <span className="mut" title="Measured only for queries that succeed">
    –
  </span>
);

/** One page of the query list. */
export function QueryTable({ queries, chosen, sort, onChoose, onSort }: QueryTableProps) {
  const sortable = (name: string, title: string) => (
    <th className={name ? 'r' : undefined} aria-sort={sort === name ? 'descending' : undefined}>
      <button type="button" title={name ? undefined : `Times in ${zone()}`} onClick={() => onSort(name)}>
        {title}
        {sort === name && <ArrowDown size={11} aria-hidden="true" />}
      </button>
    </th>
  );
  return (
    <table className="t roomy">
      <thead>
        <tr>
          {sortable('', 'Submitted')}
          <th>State</th>
          <th>Query</th>
          <th>Origin</th>
          <th>User</th>
          <th className="detail">Cluster</th>
          {sortable('duration', 'Duration')}
          {sortable('cpu', 'CPU')}
          <th className="r detail">Rows</th>
          <th className="r detail">Read</th>
        </tr>
      </thead>
      <tbody>
        {queries.map(({ cluster, status: q }) => (
          <tr key={q.id} className={q.id === chosen ? 'on' : ''} onClick={() => onChoose(q.id)}>
            <td className="tn">{dateTime(q.submittedEpochMillis)}</td>
            <td>
              <StateTag query={q} />
            </td>
            <td className="query-text">
              <button type="button" className="mono ell" aria-pressed={q.id === chosen}>
                {q.sql.replace(/\s+/g, ' ').trim()}
              </button>
            </td>
            <td className="t2 ell query-origin" title={originText(q)}>
              {originText(q)}
            </td>
            <td className="t2">{q.principal}</td>
            <td className="t2 detail">{cluster}</td>
            <td className="r">{duration(q.stats.totalMicros / 1000)}</td>
            <td className="r">
              {q.stats.cacheHit ? (
                <span className="mut">cache</span>
              ) : isMeasured(q) ? (
                duration(q.stats.cpuMicros / 1000)
              ) : (
                NOT_MEASURED
              )}
            </td>
            <td className="r detail">{exact(q.stats.rowsReturned)}</td>
            <td className="r detail">{isMeasured(q) ? bytes(q.stats.bytesRead) : NOT_MEASURED}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
