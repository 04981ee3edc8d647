import { useQueryClient } from '@tanstack/react-query';
import { isFinal } from '../../api/index.ts';
import type { CellProgress } from '../../api/types.ts';
import { bytes, dateTime, duration } from '../../ui/format.ts';
import { CircleCheck, Clock, Square } from '../../ui/icons.ts';
import { progressLabels } from '../queries/progress.ts';
import { useSession } from '../session/session.ts';
import type { CellActions, CellProps } from './cellProps.ts';
import { type CellResult, cancelCell, useProgress, useResult } from './results.ts';

/** Shows the progress of a background run to all editors of the notebook. */
function BackgroundState({ run, actions }: { run: CellProgress; actions: CellActions }) {
  const { principal, admin } = useSession().data ?? {};
  const own = run.principal === principal;
  const known = run.percent >= 0 ? `${Math.round(run.percent)}%` : 'Running';
  const labels = run.state === 'QUEUED' ? ['Waiting for a worker'] : [known, run.message];
  return (
    <>
      <span className="sm mut tn" role="status" title="The cell keeps running if you close this page.">
        {[own ? 'In the background' : `Started by ${run.principal}`, ...labels].filter(Boolean).join(' · ')}
      </span>
      {(own || admin) && (
        <button type="button" className="btn small" onClick={() => actions.cancelRun(run)}>
          <Square size={12} aria-hidden="true" />
          Cancel
        </button>
      )}
    </>
  );
}

/** Shows the run time and snapshot of a result, or the progress of a running query. */
export function RunState({ slug, cell, run, stale, actions }: CellProps) {
  const client = useQueryClient();
  const { data, isFetching } = useResult(slug, cell.name);
  const progress = useProgress(slug, cell.name).data;
  if (isFetching) {
    const elapsed = progress ? progress.stats.totalMicros / 1000 : 0;
    return (
      <>
        <span className="sm mut tn" role="status">
          {progress ? progressLabels(progress, elapsed).join(' · ') : 'Running'}
        </span>
        <button type="button" className="btn small" onClick={() => void cancelCell(client, slug, cell.name)}>
          <Square size={12} aria-hidden="true" />
          Cancel
        </button>
      </>
    );
  }
  if (run && !isFinal(run.state)) return <BackgroundState run={run} actions={actions} />;
  if (!data) return null;
  return <RunSummary result={data} stale={stale} />;
}

export function StaleTag({ reason }: { reason: string }) {
  return (
    <span className="tag warn" title={reason}>
      <Clock size={12} aria-hidden="true" />
      out of date
      <span className="sr">: {reason}</span>
    </span>
  );
}

function RunSummary({ result, stale }: { result: CellResult; stale: string | undefined }) {
  const { stats, submittedEpochMillis } = result.status;
  const snapshot = Math.max(0, ...stats.tables.map((table) => table.committedEpochMillis ?? 0));
  const when = dateTime(submittedEpochMillis);
  return (
    <span className="row sm mut tn" role="status" title={`Ran ${when}`}>
      {stale ? <StaleTag reason={stale} /> : <CircleCheck size={14} className="ok" aria-hidden="true" />}
      {when} · {duration(stats.totalMicros / 1000)} · {stats.cacheHit ? 'cache' : bytes(stats.bytesRead)}
      {snapshot > 0 && <span className="wide-only"> · data as of {dateTime(snapshot)}</span>}
    </span>
  );
}
