import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { cancelJob, exportFileUrl, listJobs, retryJob } from '../../api/index.ts';
import type { Job } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime, duration, zone } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Warnings } from '../../ui/Warnings.tsx';
import { useOpenJob } from '../console/openJob.ts';
import { ACTIVITY_PANEL, ActivityTabs } from './ActivityTabs.tsx';
import './activity.css';

const JOBS_MAX = 200;
const RUNNING_REFETCH_MILLIS = 1000;
const IDLE_REFETCH_MILLIS = 5000;

const TONES: Record<Job['state'], string> = {
  QUEUED: 'warn',
  RUNNING: 'accent',
  SUCCEEDED: 'ok',
  FAILED: 'bad',
  CANCELLED: '',
};

const isFinished = (job: Job) => job.state !== 'QUEUED' && job.state !== 'RUNNING';

/** Returns the status label of a job, such as `running 40 %` or `retrying`. */
export function jobState(job: Job, now = Date.now()): string {
  if (job.state === 'SUCCEEDED') return 'done';
  if (job.stopping) return 'stopping';
  if (job.state === 'RUNNING' && job.percent >= 0) return `running ${Math.round(job.percent)} %`;
  if (job.state === 'QUEUED' && job.attempt > 0) return 'retrying';
  if (job.state === 'QUEUED' && job.dueEpochMillis > now) return 'scheduled';
  return job.state.toLowerCase();
}

/** Lists background jobs, newest first. */
export function JobsPage() {
  const client = useQueryClient();
  const jobs = useQuery({
    queryKey: ['jobs'],
    queryFn: () => listJobs(JOBS_MAX),
    refetchInterval: ({ state }) =>
      state.data?.every(isFinished) ? IDLE_REFETCH_MILLIS : RUNNING_REFETCH_MILLIS,
  });
  const retryOrCancel = useMutation({
    mutationFn: (job: Job) => (isFinished(job) ? retryJob(job.id) : cancelJob(job.id)),
    onSettled: () => client.invalidateQueries({ queryKey: ['jobs'] }),
  });
  const open = useOpenJob();
  useEffect(() => {
    document.title = 'Jobs · Weir';
  }, []);
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Activity</h1>
        </div>
        <ActivityTabs selected="jobs" />
      </header>
      <div className="activity">
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable. */}
        <section className="scroll" id={ACTIVITY_PANEL} aria-label="Jobs" tabIndex={0}>
          {(jobs.error ?? retryOrCancel.error) && <ErrorNote error={jobs.error ?? retryOrCancel.error} />}
          {jobs.isPending && <Loading />}
          {jobs.data?.length === 0 && (
            <p className="note mut">
              No jobs yet. Scheduled notebooks and background statements appear here.
            </p>
          )}
          {jobs.data && jobs.data.length > 0 && (
            <JobTable
              jobs={jobs.data}
              onRetryOrCancel={retryOrCancel.mutate}
              onOpen={({ id }) => void open(id)}
            />
          )}
        </section>
      </div>
    </>
  );
}

interface JobTableProps {
  jobs: Job[];
  onRetryOrCancel: (job: Job) => void;
  onOpen: (job: Job) => void;
}

function JobTable({ jobs, onRetryOrCancel, onOpen }: JobTableProps) {
  return (
    <table className="t roomy">
      <thead>
        <tr>
          <th title={`Times in ${zone()}`}>Created</th>
          <th>State</th>
          <th>Job</th>
          <th>User</th>
          <th className="r">Duration</th>
          <th>
            <span className="sr">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {jobs.map((job) => (
          <tr key={job.id}>
            <td className="tn">{dateTime(job.createdEpochMillis)}</td>
            <td>
              <span className={`tag ${TONES[job.state]}`}>{jobState(job)}</span>
            </td>
            <td className="job-text">
              {job.subject}
              <span className="mut sm ell">{job.error?.message ?? job.message}</span>
              <Warnings warnings={job.file?.warnings} />
            </td>
            <td className="t2">{job.principal}</td>
            <td className="r">
              {job.startedEpochMillis && job.endedEpochMillis
                ? duration(job.endedEpochMillis - job.startedEpochMillis)
                : ''}
            </td>
            <td className="r">
              {job.kind === 'query' && job.state === 'SUCCEEDED' && (
                <button type="button" className="btn small" onClick={() => onOpen(job)}>
                  Result
                  <span className="sr"> of {job.subject}</span>
                </button>
              )}
              {job.file && job.file.expiresEpochMillis > Date.now() && (
                <a className="btn small" href={exportFileUrl(job.id)} download>
                  Download<span className="sr"> {job.file.name}</span>
                </a>
              )}
              {job.state !== 'SUCCEEDED' && (
                <button
                  type="button"
                  className="btn small"
                  disabled={job.stopping}
                  onClick={() => onRetryOrCancel(job)}
                >
                  {isFinished(job) ? 'Retry' : 'Cancel'}
                  <span className="sr"> {job.subject}</span>
                </button>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
