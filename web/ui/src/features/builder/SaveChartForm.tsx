import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { loadDashboard } from '../../api/index.ts';
import type { ChartSpec, DashboardResponse, DashboardSummary } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dashboardKey } from '../dashboard-model/keys.ts';
import {
  cacheSavedDashboard,
  createDashboard,
  useAddToDashboard,
  useDashboards,
} from '../dashboard-model/save.ts';
import { addChart, emptySpec } from '../dashboard-model/spec.ts';
import { warehouseName } from '../resources/create.ts';
import { useSession } from '../session/session.ts';
import type { QueryContext } from './context.ts';
import { TITLE_MAX } from './outputs.ts';
import type { Builder } from './useBuilder.ts';

const ALONE = '';

/** Saves a chart as a dashboard that has no other charts. */
async function saveAlone(chart: ChartSpec, title: string, { namespace, calendar }: QueryContext) {
  const blank = { ...emptySpec(await warehouseName()), title, namespace, calendar };
  return createDashboard(addChart(blank, { ...chart, title: chart.title || title }, ''));
}

/** Returns the reason why a chart cannot be added to a dashboard, if there is one. */
function obstacle({ chart, context: { namespace } }: Builder, target: DashboardResponse | undefined) {
  if (target?.editable === false)
    return 'You cannot edit this dashboard: it is managed by a file, Git or kubectl, or you may only view it.';
  const theirs = target?.resource.spec.namespace ?? 'default';
  return target && chart.sql && namespace && namespace !== theirs
    ? `The SQL reads tables in ${namespace}, but this dashboard reads them in ${theirs}.`
    : null;
}

/** Saves the builder's chart on its own, or adds it to a dashboard. */
export function SaveChartForm({ builder }: { builder: Builder }) {
  const { chart } = builder;
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const add = useAddToDashboard();
  const [slug, setSlug] = useState(ALONE);
  const [title, setTitle] = useState(chart.title || 'New chart');
  const save = useMutation({
    mutationFn: async () => {
      if (slug !== ALONE) return add(chart, { slug });
      const saved = await saveAlone(chart, title, builder.context);
      cacheSavedDashboard(client, saved);
      return saved.slug;
    },
    onSuccess: (saved) => navigate(`/d/${encodeURIComponent(saved)}`),
  });
  const dashboards = useDashboards().data ?? [];
  const user = useSession().data?.principal;
  const target = useQuery({
    queryKey: dashboardKey(slug),
    queryFn: () => loadDashboard(slug),
    enabled: slug !== ALONE,
  });
  const refusal = obstacle(builder, target.data);
  return (
    <form
      className="save-form"
      onSubmit={(event) => {
        event.preventDefault();
        save.mutate();
      }}
    >
      <label>
        <span className="sm t2">Save to</span>
        <select className="field" value={slug} onChange={(event) => setSlug(event.target.value)}>
          <option value={ALONE}>A new dashboard with only this chart</option>
          <DashboardOptions
            label="Your dashboards"
            dashboards={dashboards.filter(({ owner }) => owner === user)}
          />
          <DashboardOptions
            label="Other dashboards"
            dashboards={dashboards.filter(({ owner }) => owner !== user)}
          />
        </select>
      </label>
      {slug === ALONE && (
        <label>
          <span className="sm t2">Title</span>
          <input
            className="field"
            required
            maxLength={TITLE_MAX}
            value={title}
            onChange={(event) => setTitle(event.target.value)}
          />
        </label>
      )}
      {refusal && <p className="sm warn">{refusal} Choose another.</p>}
      {save.error && <ErrorNote error={save.error} />}
      <button
        type="submit"
        className="btn primary"
        disabled={save.isPending || target.isLoading || !builder.hasQuery || !!refusal}
      >
        Save
      </button>
    </form>
  );
}

function DashboardOptions({ label, dashboards }: { label: string; dashboards: DashboardSummary[] }) {
  if (dashboards.length === 0) return null;
  return (
    <optgroup label={label}>
      {dashboards.map(({ slug, title }) => (
        <option key={slug} value={slug}>
          {title}
        </option>
      ))}
    </optgroup>
  );
}
