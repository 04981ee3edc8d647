import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useLocation, useSearchParams } from 'wouter';
import { loadDashboard } from '../../api/index.ts';
import type { ChartSpec, DashboardResponse, DashboardSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime } from '../../ui/format.ts';
import { LayoutGrid } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { dashboardKey } from '../dashboard-model/keys.ts';
import { tabOf } from '../dashboard-model/layout.ts';
import {
  addChart,
  changeChart,
  dropUnused,
  emptySpec,
  isArranged,
  moveToTab,
  removeChart,
  sqlOfChart,
  withLayout,
} from '../dashboard-model/spec.ts';
import { warehouseName } from '../resources/create.ts';
import { useSession } from '../session/session.ts';
import { useFolderSharing } from '../sharing/folders.ts';
import { ChartEditor } from './ChartEditor.tsx';
import { EditGrid } from './EditGrid.tsx';
import { EditorHeader } from './EditorHeader.tsx';
import { FiltersEditor } from './FiltersEditor.tsx';
import { AddTab, TabsEditor } from './TabsEditor.tsx';
import { TextEditor } from './TextEditor.tsx';
import { useDashboardDraft } from './useDashboardDraft.ts';
import '../dashboards/dashboards.css';
import './editor.css';

/** Edits a dashboard, or creates one, either empty or as a copy of another (`?copy=`). `?chart=` opens one of its charts. */
export function DashboardEditor({ slug }: { slug?: string }) {
  const [search] = useSearchParams();
  const from = slug ?? search.get('copy');
  const session = useSession();
  const found = useQuery({
    queryKey: dashboardKey(from ?? ''),
    queryFn: () => loadDashboard(from ?? ''),
    enabled: from !== null,
  });
  const warehouse = useQuery({
    queryKey: ['warehouse'],
    queryFn: warehouseName,
    enabled: from === null,
    staleTime: Number.POSITIVE_INFINITY,
  });
  const copiedFolder = useFolderSharing(slug ? '' : (found.data?.resource.spec.folder ?? ''));
  const error = found.error ?? warehouse.error;
  if (error) {
    return (
      <div className="page-body">
        <h1 className="sr">Edit a dashboard</h1>
        <ErrorNote error={error} />
      </div>
    );
  }
  const ready = from === null ? warehouse.data !== undefined : found.data !== undefined;
  if (!ready || !session.data || (copiedFolder.isLoading && !copiedFolder.isFetched))
    return <Loading label="Loading the dashboard" />;
  const spec = found.data?.resource.spec ?? emptySpec(warehouse.data ?? '');
  // A folder's grant list would share the private copy.
  const { folder: _, ...unfiled } = spec;
  const copy = copiedFolder.data?.restricted === false ? spec : unfiled;
  return (
    <DraftEditor
      user={session.data.principal}
      stored={slug ? found.data : undefined}
      spec={slug || !found.data ? spec : { ...copy, title: `${spec.title} (copy)` }}
    />
  );
}

interface DraftEditorProps {
  user: string;
  /** The saved dashboard; undefined for a new dashboard. */
  stored: DashboardResponse | undefined;
  spec: DashboardSpec;
}

/** The chart or text card that is being edited. */
type EditedChart = { chart: ChartSpec; isNew: boolean };

function DraftEditor({ user, stored, spec: initialSpec }: DraftEditorProps) {
  const slug = stored?.slug ?? '';
  const draft = useDashboardDraft({ user, slug, spec: initialSpec, version: stored?.version ?? 0 });
  const { spec, change } = draft;
  const [search] = useSearchParams();
  const [tab, setTab] = useState(() =>
    tabOf(
      spec,
      spec.charts.find(({ name }) => name === search.get('chart')),
    ),
  );
  const [open, setOpen] = useState<EditedChart | null>(() => {
    const chart = spec.charts.find(({ name }) => name === search.get('chart'));
    return chart ? { chart, isNew: false } : null;
  });
  const [, navigate] = useLocation();
  const shownTab = (spec.tabs ?? []).some((item) => item.name === tab) ? tab : tabOf(spec, undefined);

  useEffect(() => {
    document.title = `Edit ${spec.title} · Weir`;
  }, [spec.title]);
  useEffect(() => {
    if (!draft.dirty) return;
    const confirmLeave = (event: BeforeUnloadEvent) => event.preventDefault();
    window.addEventListener('beforeunload', confirmLeave);
    return () => window.removeEventListener('beforeunload', confirmLeave);
  }, [draft.dirty]);

  /** Applies an edited chart. A reference to a shared query is preserved if the SQL is unchanged. */
  const applyChart = (chart: ChartSpec, isNew: boolean) => {
    const old = spec.charts.find((item) => item.name === chart.name);
    const shared = old?.query && sqlOfChart(spec, old) === chart.sql;
    const { sql, ...rest } = chart;
    const next = shared && old.query ? { ...rest, query: old.query } : sql ? { ...rest, sql } : rest;
    change(isNew ? addChart(spec, next, shownTab) : dropUnused(changeChart(spec, chart.name, next)));
    setOpen(null);
  };

  if (open && open.chart.type !== 'Text') {
    const { query: _, ...rest } = open.chart;
    return (
      <ChartEditor
        key={open.chart.name}
        chart={{ ...rest, sql: sqlOfChart(spec, open.chart) || undefined }}
        isNew={open.isNew}
        slug={slug}
        spec={spec}
        onDone={(chart) => applyChart(chart, open.isNew)}
        onCancel={() => setOpen(null)}
      />
    );
  }
  return (
    <>
      <EditorHeader
        draft={draft}
        stored={stored}
        onAddChart={() => setOpen({ chart: { name: 'chart', type: 'Table' }, isNew: true })}
        onAddText={() => setOpen({ chart: { name: 'text', type: 'Text', text: '' }, isNew: true })}
        onClose={() => navigate(slug ? `/d/${encodeURIComponent(slug)}` : '/d')}
      />
      <FiltersEditor spec={spec} onChange={change}>
        <AddTab spec={spec} onSelect={setTab} onChange={change} />
        {isArranged(spec, shownTab) && (
          <button
            type="button"
            className="chip dashed"
            title="Discards the positions and sizes on this tab. Numbers go on top, and every row is filled."
            onClick={() => change(withLayout(spec, shownTab, []))}
          >
            <LayoutGrid size={14} aria-hidden="true" />
            Arrange automatically
          </button>
        )}
      </FiltersEditor>
      <TabsEditor spec={spec} selected={shownTab} onSelect={setTab} onChange={change} />
      {draft.restoredAt !== null && draft.dirty && (
        <div className="address-note" role="status">
          <span className="grow">Restored your unsaved changes from {dateTime(draft.restoredAt)}.</span>
          <button
            type="button"
            className="btn small"
            onClick={() => draft.rebase({ spec: initialSpec, version: stored?.version ?? 0 }, false)}
          >
            Discard changes
          </button>
        </div>
      )}
      <div className="dashboard-scroll scroll">
        {spec.charts.length === 0 && (
          <p className="first-step">
            <button
              type="button"
              className="btn primary"
              onClick={() => setOpen({ chart: { name: 'chart', type: 'Table' }, isNew: true })}
            >
              Add the first chart
            </button>
          </p>
        )}
        <EditGrid
          slug={slug}
          spec={spec}
          stored={stored?.resource.spec ?? null}
          tab={shownTab}
          onChange={change}
          onEdit={(chart) => setOpen({ chart, isNew: false })}
          onDuplicate={(chart) => change(addChart(spec, chart, tabOf(spec, chart)))}
          onRemove={(chart) => change(removeChart(spec, chart.name))}
          onTab={(chart, to) => change(moveToTab(spec, chart.name, to))}
        />
      </div>
      {open && (
        <TextEditor
          text={open.chart.text ?? ''}
          onDone={(text) => applyChart({ ...open.chart, text }, open.isNew)}
          onCancel={() => setOpen(null)}
        />
      )}
    </>
  );
}
