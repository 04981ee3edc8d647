import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Link } from 'wouter';
import { type ClusterOverview, type Compute, loadCompute } from '../../api/activity.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { Warnings } from '../../ui/Warnings.tsx';
import { useSession } from '../session/session.ts';
import { ComputeHeader } from '../usage/ComputeHeader.tsx';
import { pathWith } from '../usage/useUrlFilters.ts';
import { ActiveQueries } from './ActiveQueries.tsx';
import { ClusterTable, STATES } from './ClusterTable.tsx';
import { Health } from './Health.tsx';
import { Nodes } from './Nodes.tsx';
import { Streams } from './Streams.tsx';
import './compute.css';

const REFETCH_MILLIS = 2000;

/** Shows the health and load of all clusters, or the details of one. */
export function ComputePage({ cluster }: { cluster: string | undefined }) {
  const admin = useSession().data?.admin ?? false;
  const { data, error, isPending, isPlaceholderData } = useQuery({
    queryKey: ['compute', 'clusters', cluster],
    queryFn: () => loadCompute(cluster),
    placeholderData: keepPreviousData,
    staleTime: 0,
    refetchInterval: REFETCH_MILLIS,
  });
  const chosen = data?.clusters.find(({ name }) => name === cluster);
  return (
    <>
      <ComputeHeader tab="Clusters" />
      <div className="page-body scroll compute-page">
        {error && <ErrorNote error={error} />}
        {isPending && <Loading label="Loading the clusters" />}
        {data && <Warnings warnings={data.warnings} />}
        {data && data.clusters.length > 0 && <ClusterTable compute={data} selected={cluster} admin={admin} />}
        {data && cluster && !chosen && <p role="alert">There is no cluster named {cluster}.</p>}
        {data && chosen && <ClusterHeading compute={data} cluster={chosen} />}
        {data && chosen && admin && !chosen.trino && <Nodes cluster={chosen} standalone={data.standalone} />}
        {data && !isPlaceholderData && <ActiveQueries compute={data} cluster={cluster} admin={admin} />}
        {admin && <Streams cluster={cluster} />}
        {!cluster && <Health compute={data} />}
      </div>
    </>
  );
}

function ClusterHeading({ compute, cluster }: { compute: Compute; cluster: ClusterOverview }) {
  return (
    <div className="cluster-heading">
      <h2>{cluster.name}</h2>
      <p className="t2 grow">
        {STATES[cluster.state].description} Concurrent queries: up to {cluster.slotsPerNode}
        {!compute.standalone && ` for each ${cluster.trino ? 'worker' : 'node'}`}.
        {cluster.trino && ' Weir counts the workers of a Trino cluster, but does not measure their caches.'}
      </p>
      <Link className="btn small" href={pathWith('/usage', { cluster: cluster.name })}>
        Usage
      </Link>
      <Link className="btn small" href="/compute">
        All clusters
      </Link>
    </div>
  );
}
