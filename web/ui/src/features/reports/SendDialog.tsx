import { useMutation, useQuery } from '@tanstack/react-query';
import { loadJob, runReport } from '../../api/index.ts';
import type { Job, ReportResponse } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { RecipientList } from './ReportFacts.tsx';
import { describeRun, RunState } from './RunState.tsx';

const POLL_MILLIS = 1000;

const hasStopped = (job: Job | undefined) => job?.state === 'FAILED' || job?.state === 'CANCELLED';

/** Confirms *Send now*, and then shows the outcome of the run. The caller keeps `report` current. */
export function SendDialog({ report, onClose }: { report: ReportResponse; onClose: () => void }) {
  const { title, condition, suspend } = report.resource.spec;
  const send = useMutation({ mutationFn: () => runReport(report.slug) });
  const id = send.data?.id ?? '';
  const run = report.runs.find((each) => each.job === id);
  // A job that is cancelled or loses its worker ends without a run.
  const job = useQuery({
    queryKey: ['report-job', id],
    queryFn: () => loadJob(id),
    enabled: id !== '' && !run,
    refetchInterval: ({ state }) => !hasStopped(state.data) && POLL_MILLIS,
  }).data;
  const progress = hasStopped(job)
    ? (job?.error?.message ?? 'The job was cancelled.')
    : 'Sending. You can close this dialog; the run continues.';
  return (
    <Dialog label="Send now" onClose={onClose}>
      <div className="confirm">
        <h2>{id ? title : `Send “${title}” now?`}</h2>
        {!id && <RecipientList report={report} />}
        {!id && (condition || suspend) && (
          <p className="t2">
            It is sent even if {condition ? 'its condition does not hold' : 'it is paused'}.
          </p>
        )}
        <p role="status">
          {run ? (
            <>
              <RunState run={run} /> {describeRun(run)}
            </>
          ) : (
            id && progress
          )}
        </p>
        {send.error && <ErrorNote error={send.error} />}
        <div className="row">
          <span className="grow" />
          <button type="button" className="btn" onClick={onClose}>
            {id ? 'Close' : 'Cancel'}
          </button>
          {!id && (
            <button
              type="button"
              className="btn primary"
              disabled={send.isPending}
              onClick={() => send.mutate()}
            >
              Send
            </button>
          )}
        </div>
      </div>
    </Dialog>
  );
}
