import type { ChartData } from '../../api/types.ts';

export interface Freshness {
  /** The commit time of the newest snapshot that any chart shows; null until a chart has loaded. */
  snapshotEpochMillis: number | null;
  /** Whether charts show different snapshots of the same table. */
  differs: boolean;
  charts: number;
  cached: number;
  coreSeconds: number;
}

const MICROS = 1_000_000;

/** Summarizes the freshness of all charts, so that the cards need not repeat it. */
export function summarizeFreshness(results: ChartData[]): Freshness {
  const times = new Map<string, number>();
  let differs = false;
  for (const result of results) {
    for (const table of result.stats.tables) {
      const seen = times.get(table.name);
      const at = table.committedEpochMillis ?? 0;
      if (seen !== undefined && seen !== at) differs = true;
      times.set(table.name, at);
    }
  }
  const snapshotTimes = results.map((a) => a.freshness.snapshotEpochMillis).filter((t) => t != null);
  return {
    snapshotEpochMillis: snapshotTimes.length > 0 ? Math.max(...snapshotTimes) : null,
    differs,
    charts: results.length,
    cached: results.filter((a) => a.freshness.cacheHit).length,
    coreSeconds: results.reduce((sum, a) => sum + (a.freshness.cacheHit ? 0 : a.stats.cpuMicros), 0) / MICROS,
  };
}
