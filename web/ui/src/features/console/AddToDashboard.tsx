import { useMutation } from '@tanstack/react-query';
import { Link } from 'wouter';
import type { ChartSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { appearanceOf, shapeOf, suggestKind } from '../builder/kinds.ts';
import { useAddToDashboard, useDashboards } from '../dashboard-model/save.ts';
import { useSession } from '../session/session.ts';
import type { RunResult } from './runs.ts';

/** The number of dashboards listed. "Create chart" offers all of them. */
const SHOWN = 8;

/** The chart that suits a result best. */
function chartOf(result: RunResult, title: string): ChartSpec {
  const shape = shapeOf(result.columns);
  return { name: 'chart', title, sql: result.statement, ...appearanceOf(suggestKind(shape), shape) };
}

interface AddToDashboardProps {
  result: RunResult;
  title: string;
  /** The chart currently displayed, if any. */
  displayedChart: ChartSpec | null;
}

/** Lists dashboards; a click adds a chart of the result to that dashboard. */
export function AddToDashboard({ result, title, displayedChart }: AddToDashboardProps) {
  const dashboards = useDashboards();
  const session = useSession();
  const add = useAddToDashboard();
  const chart = displayedChart ? { ...displayedChart, sql: result.statement } : chartOf(result, title);
  const addChart = useMutation({
    mutationFn: (target: Parameters<typeof add>[1]) => add(chart, target),
  });
  if (addChart.data) {
    return (
      <p className="note" role="status">
        Added. <Link href={`/d/${encodeURIComponent(addChart.data)}`}>Open the dashboard</Link>
      </p>
    );
  }
  if (dashboards.isPending) return <Loading lines={2} />;
  const own = (dashboards.data ?? [])
    .filter(({ owner }) => session.data?.admin || owner === session.data?.principal)
    .sort((a, b) => b.updatedEpochMillis - a.updatedEpochMillis)
    .slice(0, SHOWN);
  return (
    <div className="target-list">
      <p className="sm mut">Add a chart of this result to</p>
      {own.map((dashboard) => (
        <button
          key={dashboard.slug}
          type="button"
          disabled={addChart.isPending}
          onClick={() => addChart.mutate({ slug: dashboard.slug })}
        >
          <span className="ell">{dashboard.title}</span>
        </button>
      ))}
      <button
        type="button"
        disabled={addChart.isPending}
        onClick={() => addChart.mutate({ title: chart.title || title })}
      >
        New dashboard
      </button>
      {addChart.error && <ErrorNote error={addChart.error} />}
    </div>
  );
}
