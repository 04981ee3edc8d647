import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link } from 'wouter';
import { listReports } from '../../api/index.ts';
import type { ReportSummary } from '../../api/reports.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime, zone } from '../../ui/format.ts';
import { Plus } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { RunState } from './RunState.tsx';
import { SubscribeDialog } from './SubscribeDialog.tsx';
import { Subscriptions, useSubscriptions } from './Subscriptions.tsx';
import { reportPath } from './spec.ts';
import './reports.css';

/** Lists the user's reports and alerts, and the reports that the user receives. */
export function ReportsPage() {
  const reports = useQuery({ queryKey: ['reports'], queryFn: listReports, staleTime: 0 });
  const subscriptions = useSubscriptions();
  const [creating, setCreating] = useState(false);
  useEffect(() => {
    document.title = 'Reports · Weir';
  }, []);
  const error = reports.error ?? subscriptions.error;
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Reports</h1>
        </div>
        <span className="grow" />
        <button type="button" className="btn primary" onClick={() => setCreating(true)}>
          <Plus size={14} aria-hidden="true" />
          New report
        </button>
      </header>
      <div className="page-body scroll">
        <div className="report-lists">
          {error && <ErrorNote error={error} />}
          {reports.isPending && <Loading />}
          {reports.data?.length === 0 && (
            <p className="mut">
              You have no reports or alerts. Choose New report, or Subscribe on a dashboard, chart or
              notebook.
            </p>
          )}
          {reports.data && reports.data.length > 0 && <ReportTable reports={reports.data} />}
          {subscriptions.data && subscriptions.data.length > 0 && (
            <Subscriptions subscriptions={subscriptions.data} />
          )}
        </div>
      </div>
      {creating && <SubscribeDialog onClose={() => setCreating(false)} />}
    </>
  );
}

function ReportTable({ reports }: { reports: ReportSummary[] }) {
  return (
    <section className="card scroll" aria-label="Reports and alerts">
      <table className="t roomy">
        <thead>
          <tr>
            <th>Title</th>
            <th>Owner</th>
            <th>Last run</th>
            <th title={`Times in ${zone()}`}>When</th>
            <th title={`Times in ${zone()}`}>Next</th>
          </tr>
        </thead>
        <tbody>
          {reports.map(({ slug, title, alert, owner, lastRun, suspended, nextEpochMillis }) => (
            <tr key={slug}>
              <td>
                <Link href={reportPath(slug)}>
                  <b>{title}</b>
                </Link>{' '}
                {alert && <span className="tag">alert</span>}
              </td>
              <td className="t2">{owner}</td>
              <td>{lastRun ? <RunState run={lastRun} /> : <span className="mut">never</span>}</td>
              <td className="tn">{lastRun && dateTime(lastRun.startedEpochMillis)}</td>
              <td className="tn">
                {suspended ? 'paused' : nextEpochMillis ? dateTime(nextEpochMillis) : 'after new data'}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
