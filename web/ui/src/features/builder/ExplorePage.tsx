import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { useLocation, useSearchParams } from 'wouter';
import { loadDashboard } from '../../api/index.ts';
import type { ChartSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ChevronDown } from '../../ui/icons.ts';
import { Popover } from '../../ui/Popover.tsx';
import { dashboardKey } from '../dashboard-model/keys.ts';
import { useAddToDashboard, useDashboards } from '../dashboard-model/save.ts';
import { useSession } from '../session/session.ts';
import { ChartBuilder } from './ChartBuilder.tsx';
import { useBuilder } from './useBuilder.ts';

/** Builds a chart from a table (`?table=`) or a query (`?sql=`) before it is saved to a dashboard. */
export function ExplorePage() {
  const [search] = useSearchParams();
  const table = search.get('table');
  const builder = useBuilder({ name: 'chart', type: 'Table', sql: search.get('sql') ?? '' }, undefined, true);
  useInitialTable(builder, table);
  useEffect(() => {
    document.title = 'New chart · Weir';
  }, []);
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>New chart</h1>
        </div>
        <span className="grow" />
        <Popover
          title="Save to a dashboard"
          align="right"
          width={300}
          buttonClass="btn primary"
          button={
            <>
              Save to dashboard
              <ChevronDown size={14} aria-hidden="true" />
            </>
          }
        >
          {() => <SaveForm chart={builder.chart} />}
        </Popover>
      </header>
      <ChartBuilder builder={builder} filters={[]} />
    </>
  );
}

/** Selects the table from the URL once, as soon as the catalog has loaded. */
function useInitialTable(builder: ReturnType<typeof useBuilder>, table: string | null) {
  const started = useRef(false);
  const { tables, chooseTable } = builder;
  useEffect(() => {
    if (started.current || !table || tables.length === 0) return;
    started.current = true;
    void chooseTable(table);
  }, [table, tables, chooseTable]);
}

const NEW = '';

function SaveForm({ chart }: { chart: ChartSpec }) {
  const dashboards = useDashboards();
  const [, navigate] = useLocation();
  const add = useAddToDashboard();
  const [slug, setSlug] = useState(NEW);
  const [title, setTitle] = useState(chart.title ?? 'New dashboard');
  const save = useMutation({
    mutationFn: () => add(chart, slug === NEW ? { title } : { slug }),
    onSuccess: (saved) => navigate(`/d/${encodeURIComponent(saved)}`),
  });
  const session = useSession();
  const own = (dashboards.data ?? []).filter(
    ({ owner }) => session.data?.admin || owner === session.data?.principal,
  );
  const target = useQuery({
    queryKey: dashboardKey(slug),
    queryFn: () => loadDashboard(slug),
    enabled: slug !== NEW,
  });
  const managed = slug !== NEW && target.data?.editable === false;
  return (
    <form
      className="save-form"
      onSubmit={(event) => {
        event.preventDefault();
        save.mutate();
      }}
    >
      <label>
        <span className="sm t2">Dashboard</span>
        <select className="field" value={slug} onChange={(event) => setSlug(event.target.value)}>
          <option value={NEW}>New dashboard</option>
          {own.map((dashboard) => (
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
      {managed && (
        <p className="sm warn">
          This dashboard is managed by a file, Git or kubectl and cannot be edited here. Choose another.
        </p>
      )}
      {save.error && <ErrorNote error={save.error} />}
      <button
        type="submit"
        className="btn primary"
        data-autofocus
        disabled={save.isPending || !chart.sql || managed}
      >
        Save
      </button>
    </form>
  );
}
