import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { listSnapshots } from '../../api/index.ts';
import type { ChartData } from '../../api/types.ts';

const EVERY_MILLIS = 30_000;
const TABLES_MAX = 10;

/** Returns the tables that the charts read, each with the newest commit time that any chart shows. */
export function tablesRead(results: ChartData[]): Map<string, number> {
  const tables = new Map<string, number>();
  for (const { name, committedEpochMillis: at } of results.flatMap((result) => result.stats.tables)) {
    if (at != null) tables.set(name, Math.max(at, tables.get(name) ?? 0));
  }
  return tables;
}

/**
 * Reloads the charts of an open dashboard when one of their tables has a newer snapshot. Polls only snapshot
 * lists, so an unchanged table costs no query. Pauses while the page is hidden.
 */
export function useReloadOnNewData(slug: string, results: ChartData[], on: boolean) {
  const client = useQueryClient();
  const tables = [...tablesRead(results)].slice(0, TABLES_MAX);
  const names = tables.map(([name]) => name).sort();
  const newest = useQuery({
    queryKey: ['newest', ...names],
    queryFn: async () => {
      const lists = await Promise.all(
        names.map((name) => {
          const dot = name.lastIndexOf('.');
          return listSnapshots(name.slice(0, dot), name.slice(dot + 1));
        }),
      );
      return lists.map(
        (list, i) => [names[i], Math.max(0, ...list.map((s) => s.committedEpochMillis))] as const,
      );
    },
    enabled: on && names.length > 0,
    refetchInterval: EVERY_MILLIS,
    staleTime: EVERY_MILLIS,
    retry: false,
  });
  const changed = (newest.data ?? []).some(
    ([name, at]) => at > (tables.find(([t]) => t === name)?.[1] ?? at),
  );
  useEffect(() => {
    if (changed) void client.invalidateQueries({ queryKey: ['chart', slug] });
  }, [changed, client, slug]);

  // The user may not list the snapshots of a policy's tables. The result cache serves unchanged charts.
  const polled = on && results.some(({ freshness }) => 'hiddenSources' in freshness);
  useEffect(() => {
    if (!polled) return;
    const timer = setInterval(() => {
      if (document.hidden) return;
      void client.invalidateQueries({ queryKey: ['chart', slug] }, { cancelRefetch: false });
    }, EVERY_MILLIS);
    return () => clearInterval(timer);
  }, [polled, client, slug]);
}
