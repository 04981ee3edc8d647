import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { Link, Redirect } from 'wouter';
import { WeirError } from '../../api/client.ts';
import { loadReport } from '../../api/index.ts';
import type { ReportResponse } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { DraftActions } from '../drafts/DraftActions.tsx';
import { RunsTable } from '../schedules/RunsTable.tsx';
import { ReportActions } from './ReportActions.tsx';
import { RecipientList, ReportFacts } from './ReportFacts.tsx';
import { describeRun, RunState } from './RunState.tsx';
import { useSubscriptions } from './Subscriptions.tsx';
import { reportKey } from './spec.ts';
import './reports.css';

const REFETCH_MILLIS = 2000;

/** Shows the content, recipients, schedule and runs of a report. */
export function ReportPage({ slug }: { slug: string }) {
  const { data, error, isPending } = useQuery({
    queryKey: reportKey(slug),
    queryFn: () => loadReport(slug),
    refetchInterval: ({ state }) => state.data !== undefined && REFETCH_MILLIS,
  });
  const hidden = error instanceof WeirError && error.code === 'RESOURCE_NOT_FOUND';
  const subscriptions = useSubscriptions(hidden).data;
  const action = useMutation({ mutationFn: (run: () => Promise<unknown>) => run() });
  const title = data?.resource.spec.title ?? slug;
  useEffect(() => {
    document.title = `${title} · Weir`;
  }, [title]);
  // The email of a query report links here, but only the owner may open this page.
  if (hidden && subscriptions?.some((each) => each.slug === slug)) return <Redirect to="/reports" replace />;
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <Link href="/reports">Reports</Link>
          <span className="sep">/</span>
          <h1>{title}</h1>
        </div>
        {data?.resource.spec.condition && <span className="tag">alert</span>}
        {data?.resource.spec.suspend && <span className="tag warn">paused</span>}
        {data?.editable === false && (
          <span className="tag" title="A file, Git or kubectl manages this report. Edit or pause it there.">
            read-only, managed externally
          </span>
        )}
        <span className="grow" />
        {data && <DraftActions kind="report" object={data} />}
        {data && <ReportActions report={data} action={action} />}
      </header>
      <div className="page-body scroll">
        {(error ?? action.error) && <ErrorNote error={error ?? action.error} />}
        {isPending && <Loading />}
        {data && <Sections report={data} />}
      </div>
    </>
  );
}

function Sections({ report }: { report: ReportResponse }) {
  return (
    <div className="report-page">
      <section className="card" aria-label="Settings">
        <div className="card-head">
          <h2>Content and schedule</h2>
        </div>
        <div className="report-card-body">
          <ReportFacts report={report} />
        </div>
      </section>
      <section className="card" aria-label="Recipients">
        <div className="card-head">
          <h2>Recipients</h2>
        </div>
        <div className="report-card-body">
          <RecipientList report={report} />
        </div>
      </section>
      <section className="card report-runs" aria-label="Runs">
        <div className="card-head">
          <h2>Runs</h2>
        </div>
        {report.runs.length === 0 ? (
          <p className="report-card-body mut">This report has not run yet.</p>
        ) : (
          <RunsTable
            runs={report.runs.map((run) => ({
              ...run,
              state: <RunState run={run} />,
              details: describeRun(run),
            }))}
          />
        )}
      </section>
    </div>
  );
}
