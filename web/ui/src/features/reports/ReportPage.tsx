import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { Link } from 'wouter';
import { loadReport, reportFileUrl, runReport, saveReport } from '../../api/index.ts';
import type { Report } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime, duration, zone } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { RunState } from './ReportsPage.tsx';

const REFETCH_MILLIS = 2000;

/** Shows the run history of a report, with actions to preview, pause and send it. */
export function ReportPage({ slug }: { slug: string }) {
  const client = useQueryClient();
  const report = useQuery({
    queryKey: ['report', slug],
    queryFn: () => loadReport(slug),
    refetchInterval: REFETCH_MILLIS,
  });
  const title = report.data?.resource.spec.title ?? slug;
  useEffect(() => {
    document.title = `${title} · Weir`;
  }, [title]);
  const reloadOnSettled = { onSettled: () => client.invalidateQueries({ queryKey: ['report', slug] }) };
  const run = useMutation({ mutationFn: () => runReport(slug), ...reloadOnSettled });
  const pause = useMutation({
    mutationFn: ({ resource, version }: { resource: Report; version: number }) =>
      saveReport(slug, { ...resource, spec: { ...resource.spec, suspend: !resource.spec.suspend } }, version),
    ...reloadOnSettled,
  });
  const data = report.data;
  const paused = data?.resource.spec.suspend ?? false;
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <Link href="/reports">Reports</Link>
          <h1>{title}</h1>
        </div>
        {paused && <span className="tag warn">paused</span>}
        <span className="grow" />
        {data && (
          <>
            <a className="btn" href={reportFileUrl(slug)} download>
              Preview
            </a>
            <button
              type="button"
              className="btn"
              disabled={!data.editable || pause.isPending}
              title={data.editable ? undefined : 'Set spec.suspend in the file that defines this report.'}
              onClick={() => pause.mutate(data)}
            >
              {paused ? 'Resume' : 'Pause'}
            </button>
            <button
              type="button"
              className="btn primary"
              disabled={run.isPending}
              onClick={() => run.mutate()}
            >
              Send now
            </button>
          </>
        )}
      </header>
      <div className="page-body scroll">
        {(report.error ?? run.error ?? pause.error) && (
          <ErrorNote error={report.error ?? run.error ?? pause.error} />
        )}
        {report.isPending && <Loading />}
        {run.isSuccess && <p role="status">Report queued as job {run.data.id}</p>}
        {data?.runs.length === 0 && <p className="mut">This report has not run yet.</p>}
        {data && data.runs.length > 0 && (
          <section className="card scroll" aria-label="Runs">
            <table className="t roomy">
              <thead>
                <tr>
                  <th title={`Times in ${zone()}`}>Started</th>
                  <th>State</th>
                  <th className="r">Sent to</th>
                  <th className="r">Duration</th>
                  <th>Details</th>
                </tr>
              </thead>
              <tbody>
                {data.runs.map((item) => (
                  <tr key={item.job}>
                    <td className="tn">{dateTime(item.startedEpochMillis)}</td>
                    <td>
                      <RunState run={item} />
                    </td>
                    <td className="r">{item.sent}</td>
                    <td className="r">{duration(item.endedEpochMillis - item.startedEpochMillis)}</td>
                    <td>{item.message}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
        )}
      </div>
    </>
  );
}
