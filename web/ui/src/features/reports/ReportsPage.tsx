import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { Link } from 'wouter';
import { listReports } from '../../api/index.ts';
import type { ReportRun } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime, zone } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';

const TONES: Record<ReportRun['state'], string> = { SENT: 'ok', QUIET: '', FAILED: 'bad' };
const LABELS: Record<ReportRun['state'], string> = { SENT: 'sent', QUIET: 'skipped', FAILED: 'failed' };

/** Shows the outcome of a report run as a colored tag. */
export const RunState = ({ run }: { run: ReportRun }) => (
  <span className={`tag ${TONES[run.state]}`} title={run.message}>
    {LABELS[run.state]}
  </span>
);

/** Lists the scheduled reports. */
export function ReportsPage() {
  const reports = useQuery({ queryKey: ['reports'], queryFn: listReports });
  useEffect(() => {
    document.title = 'Reports · Weir';
  }, []);
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Reports</h1>
        </div>
      </header>
      <div className="page-body scroll">
        {reports.error && <ErrorNote error={reports.error} />}
        {reports.isPending && <Loading />}
        {reports.data?.length === 0 && (
          <p className="mut">
            No reports yet. A <code>Report</code> sends a dashboard or a query by email, to a chat or to a
            bucket. For examples, run <code>./weir apply -f examples/reports</code>.
          </p>
        )}
        {reports.data && reports.data.length > 0 && (
          <section className="card scroll" aria-label="Reports">
            <table className="t roomy">
              <thead>
                <tr>
                  <th>Title</th>
                  <th>Owner</th>
                  <th>Last run</th>
                  <th title={`Times in ${zone()}`}>When</th>
                  <th>Next</th>
                </tr>
              </thead>
              <tbody>
                {reports.data.map((report) => (
                  <tr key={report.slug}>
                    <td>
                      <Link href={`/reports/${encodeURIComponent(report.slug)}`}>
                        <b>{report.title}</b>
                      </Link>
                    </td>
                    <td className="t2">{report.owner}</td>
                    <td>
                      {report.lastRun ? (
                        <RunState run={report.lastRun} />
                      ) : (
                        <span className="mut">never</span>
                      )}
                    </td>
                    <td className="tn">{report.lastRun && dateTime(report.lastRun.startedEpochMillis)}</td>
                    <td className="tn">
                      {report.suspended
                        ? 'paused'
                        : report.nextEpochMillis
                          ? dateTime(report.nextEpochMillis)
                          : 'after new data'}
                    </td>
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
