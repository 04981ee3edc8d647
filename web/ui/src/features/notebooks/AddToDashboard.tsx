import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useId, useState } from 'react';
import { Link } from 'wouter';
import { loadDashboard } from '../../api/index.ts';
import type { ChartSpec, DashboardResponse, NotebookSpec } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dashboardKey } from '../dashboard-model/keys.ts';
import {
  cacheSavedDashboard,
  createDashboard,
  useAddToDashboard,
  useDashboards,
} from '../dashboard-model/save.ts';
import { addChart, emptySpec } from '../dashboard-model/spec.ts';

const NEW = '';

interface AddToDashboardProps {
  notebook: NotebookSpec;
  /** The title of the chart. */
  title: string;
  /** Whether the chart's structured query becomes SQL. */
  isConverted: boolean;
  /** Loads the chart with its SQL, and the names of the parameters whose values that contains. */
  loadCopy: () => Promise<{ chart: ChartSpec; parameters: string[] }>;
  onClose: () => void;
}

/** Returns the reason why a notebook's query cannot go on a dashboard, if there is one. */
function obstacle(
  notebook: NotebookSpec,
  { editable, resource: { spec } }: DashboardResponse,
): string | null {
  if (!editable) return 'You cannot edit this dashboard here. Choose another.';
  const [own, other] = [notebook.namespace ?? 'default', spec.namespace ?? 'default'];
  return own === other
    ? null
    : `This dashboard reads tables from the namespace ${other}, but the notebook from ${own}. Choose another.`;
}

/** Copies a cell, with the cells that it reads and the current parameter values, to a dashboard. */
export function AddToDashboard({
  notebook,
  title: chartTitle,
  isConverted,
  loadCopy,
  onClose,
}: AddToDashboardProps) {
  const client = useQueryClient();
  const dashboards = useDashboards();
  const addTo = useAddToDashboard();
  const [slug, setSlug] = useState(NEW);
  const [title, setTitle] = useState(notebook.title);
  const statement = useQuery({ queryKey: ['cell-statement', useId()], queryFn: loadCopy, gcTime: 0 });
  const target = useQuery({
    queryKey: dashboardKey(slug),
    queryFn: () => loadDashboard(slug),
    enabled: slug !== NEW,
  });
  const problem = slug !== NEW && target.data ? obstacle(notebook, target.data) : null;
  const add = useMutation({
    mutationFn: async (chart: ChartSpec) => {
      if (slug !== NEW) return addTo(chart, { slug });
      const { warehouseRef, computeClusterRef, namespace } = notebook;
      const spec = { ...emptySpec(warehouseRef.name), computeClusterRef, namespace, title };
      const created = await createDashboard(addChart(spec, chart, ''));
      cacheSavedDashboard(client, created);
      return created.slug;
    },
  });
  const error = statement.error ?? target.error ?? add.error;
  const parameters = statement.data?.parameters ?? [];
  return (
    <Dialog label="Add to dashboard" onClose={onClose}>
      <form
        className="confirm save-form"
        onSubmit={(event) => {
          event.preventDefault();
          if (statement.data) add.mutate(statement.data.chart);
        }}
      >
        <h2>Add “{chartTitle}” to a dashboard</h2>
        {add.data ? (
          <p role="status">The chart was added.</p>
        ) : (
          <>
            <label>
              <span className="sm t2">Dashboard</span>
              <select className="field" value={slug} onChange={(event) => setSlug(event.target.value)}>
                <option value={NEW}>New dashboard</option>
                {dashboards.data?.map((dashboard) => (
                  <option key={dashboard.slug} value={dashboard.slug}>
                    {dashboard.title}
                  </option>
                ))}
              </select>
            </label>
            {slug === NEW && (
              <label>
                <span className="sm t2">Title</span>
                <input
                  className="field"
                  required
                  maxLength={200}
                  value={title}
                  onChange={(event) => setTitle(event.target.value)}
                />
              </label>
            )}
            <p className="sm mut">
              The dashboard gets a copy of the query, which does not follow later edits of the notebook.
              {isConverted && ' It is converted to SQL, in which relative dates become fixed dates.'}
              {parameters.length > 0 &&
                ` The copy uses the current value of ${parameters.map((name) => `$${name}`).join(', ')}.`}
            </p>
          </>
        )}
        {problem && (
          <p className="sm warn" role="alert">
            {problem}
          </p>
        )}
        {error && <ErrorNote error={error} />}
        <div className="row">
          <span className="grow" />
          <button type="button" className="btn" onClick={onClose}>
            {add.data ? 'Close' : 'Cancel'}
          </button>
          {add.data ? (
            <Link className="btn primary" href={`/d/${encodeURIComponent(add.data)}`} autoFocus>
              Open dashboard
            </Link>
          ) : (
            <button
              type="submit"
              className="btn primary"
              disabled={
                !statement.data || add.isPending || problem !== null || (slug !== NEW && !target.data)
              }
            >
              Add
            </button>
          )}
        </div>
      </form>
    </Dialog>
  );
}
