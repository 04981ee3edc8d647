import { useQuery } from '@tanstack/react-query';
import { listClusters } from '../../api/index.ts';
import { selectCluster, useSelectedCluster } from './cluster.ts';

/** Selects the ComputeCluster that runs the console's statements. */
export function ClusterSelect() {
  const selected = useSelectedCluster();
  const { data, refetch } = useQuery({ queryKey: ['clusters'], queryFn: listClusters });
  const clusters = data ?? [];
  if (clusters.length === 0 && selected === '') return null;
  const defaultName = clusters.find((cluster) => cluster.isDefault)?.name;
  const unlisted = selected !== '' && !clusters.some((cluster) => cluster.name === selected);
  return (
    <label className="row sm">
      <span className="mut">Cluster</span>
      <select
        className="field"
        value={selected === defaultName ? '' : selected}
        onFocus={() => void refetch()}
        onChange={(event) => selectCluster(event.target.value)}
      >
        <option value="">{defaultLabel(defaultName)}</option>
        {clusters
          .filter((cluster) => !cluster.isDefault)
          .map(({ name }) => (
            <option key={name}>{name}</option>
          ))}
        {unlisted && <option value={selected}>{data ? `${selected} (not available)` : selected}</option>}
      </select>
    </label>
  );
}

const defaultLabel = (name = 'default') => (name === 'default' ? name : `${name} (default)`);
