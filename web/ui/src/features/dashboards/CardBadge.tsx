import type { ChartSpec } from '../../api/types.ts';
import { duration, timeOfDay, zone } from '../../ui/format.ts';
import { CircleCheck, Timer } from '../../ui/icons.ts';
import type { ChartResult } from './chartQuery.ts';

interface CardBadgeProps {
  chart: ChartSpec;
  result: ChartResult;
  /** The snapshot time that the dashboard's header shows, in epoch milliseconds. */
  pageSnapshot: number | null;
  /** Whether charts show different snapshots of the same table. */
  mixed: boolean;
  open: boolean;
  onDetails: (chart: string) => void;
}

/** Shows a chart's snapshot time if it differs from the dashboard's, and the duration of an uncached query. */
export function CardBadge(props: CardBadgeProps) {
  const { chart, result, pageSnapshot, mixed, open, onDetails } = props;
  const { freshness, stats } = result.data;
  const differs = freshness.snapshotEpochMillis != null && freshness.snapshotEpochMillis !== pageSnapshot;
  if (freshness.cacheHit && !differs) return null;
  const parts = [
    differs && freshness.snapshotEpochMillis != null && timeOfDay(freshness.snapshotEpochMillis),
    freshness.cacheHit ? 'cache' : duration(stats.totalMicros / 1000),
  ].filter(Boolean);
  const isBigNumber = chart.type === 'BigNumber';
  return (
    <button
      type="button"
      className={`fresh ${differs && mixed ? 'differs' : ''}`}
      aria-expanded={open}
      aria-label={`${chart.title ?? chart.name}: ${parts.join(', ')}. Why?`}
      title={`Times in ${zone()}`}
      onClick={() => onDetails(chart.name)}
    >
      {freshness.cacheHit ? (
        <CircleCheck size={12} aria-hidden="true" />
      ) : (
        <Timer size={12} aria-hidden="true" />
      )}
      {parts.join(' · ')}
      {!isBigNumber && ' · why?'}
    </button>
  );
}
