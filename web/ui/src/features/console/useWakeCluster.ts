import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { listClusters, wakeCluster } from '../../api/index.ts';
import { useSelectedCluster } from './cluster.ts';

/** Resumes the selected cluster while the user writes the first statement for it. */
export function useWakeCluster() {
  const selected = useSelectedCluster();
  const { data } = useQuery({ queryKey: ['clusters'], queryFn: listClusters });
  const name = data?.find((cluster) =>
    selected === '' ? cluster.isDefault : cluster.name === selected,
  )?.name;
  useEffect(() => {
    // After a failure, the first statement resumes the cluster.
    if (name !== undefined) wakeCluster(name).catch(() => {});
  }, [name]);
}
