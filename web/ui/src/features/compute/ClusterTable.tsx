import { Link } from 'wouter';
import type { ClusterOverview, Compute } from '../../api/activity.ts';
import { exact, percent } from '../../ui/format.ts';
import { costText, cpuText } from '../usage/cost.ts';
import { Panel, Unmeasured } from './Panel.tsx';

export const STATES: Record<ClusterOverview['state'], { label: string; tone: string; description: string }> =
  {
    RUNNING: { label: 'Running', tone: 'ok', description: 'The cluster accepts queries.' },
    STANDBY: {
      label: 'Standby',
      tone: '',
      description: 'The idle node has released its memory, and serves the next query at once.',
    },
    WAITING: {
      label: 'Waiting for a node',
      tone: 'warn',
      description: 'Queries are held until a node is ready.',
    },
    DRAINING: { label: 'Draining', tone: 'accent', description: 'The nodes finish their queries and stop.' },
    SUSPENDED: {
      label: 'Suspended',
      tone: '',
      description: 'No node is running, and no query waits for one.',
    },
    UNAVAILABLE: {
      label: 'Unavailable',
      tone: 'bad',
      description: 'The Trino coordinator does not respond or has no workers. Check spec.trino.url.',
    },
  };

export const clusterPath = (name: string) => `/compute/${encodeURIComponent(name)}`;

interface ClusterTableProps {
  compute: Compute;
  selected: string | undefined;
  admin: boolean;
}

/** Lists the clusters with their current load and today's usage. */
export function ClusterTable({ compute: { clusters, price }, selected, admin }: ClusterTableProps) {
  return (
    <Panel title="Clusters" subtitle={`current load, and ${admin ? 'the' : 'your own'} usage today (UTC)`}>
      <table className="t roomy">
        <thead>
          <tr>
            <th>Cluster</th>
            <th>Engine</th>
            <th>State</th>
            <th className="r">Nodes</th>
            <th className="r">Running</th>
            <th className="r">Queued</th>
            <th className="r">File cache hits</th>
            <th className="r">Queries today</th>
            <th className="r">Result cache hits today</th>
            <th className="r">CPU today</th>
            {price && <th className="r">Cost today</th>}
          </tr>
        </thead>
        <tbody>
          {clusters.map(({ name, today, ...cluster }) => (
            <tr key={name} className={name === selected ? 'on' : undefined}>
              <td>
                <Link href={clusterPath(name)} aria-current={name === selected ? 'page' : undefined}>
                  <b>{name}</b>
                </Link>
                {cluster.isDefault && <span className="t2"> (default)</span>}
              </td>
              <td className="t2">{cluster.trino ? 'Trino' : 'DuckDB'}</td>
              <td title={STATES[cluster.state].description}>
                <span className={`tag ${STATES[cluster.state].tone}`}>{STATES[cluster.state].label}</span>
              </td>
              <td className="r">{cluster.readyNodes}</td>
              <td className="r">{exact(cluster.running)}</td>
              <td className="r">
                {cluster.queued > 0 ? <b className="warn">{exact(cluster.queued)}</b> : 0}
              </td>
              <td className="r">
                {cluster.fileCacheHitRate == null ? (
                  <Unmeasured reason="No current node has read through a file cache" />
                ) : (
                  percent(cluster.fileCacheHitRate)
                )}
              </td>
              <td className="r">{exact(today.queries)}</td>
              <td className="r">
                {today.queries === 0 ? (
                  <Unmeasured reason="No queries today" />
                ) : (
                  percent(today.cacheHits / today.queries)
                )}
              </td>
              <td className="r">{cpuText(today.cpuSeconds)}</td>
              {price && <td className="r">{costText(today.cost ?? 0, price.currency)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </Panel>
  );
}
