import { useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { ChartData, ChartSpec, DashboardResponse } from '../../api/types.ts';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { lazyComponent } from '../../ui/lazyComponent.tsx';
import { hasZone } from '../../ui/periods.ts';
import type { SelectedMark } from '../charts/mark.ts';
import { SeriesColorScope } from '../charts/SeriesColorScope.tsx';
import { chartsOn } from '../dashboard-model/layout.ts';
import { isSet } from '../filters/choice.ts';
import { describeChoices } from '../filters/filterLabels.ts';
import { CostNote } from '../usage/CostNote.tsx';
import { AccessNotice, mayLackAccess } from './AccessNotice.tsx';
import { type CardStatus, ChartCard } from './ChartCard.tsx';
import { DashboardGrid } from './DashboardGrid.tsx';
import { DashboardHeader } from './DashboardHeader.tsx';
import { describeCrossFilter, FilterBar } from './FilterBar.tsx';
import { summarizeFreshness } from './freshness.ts';
import type { Selection } from './MarkExplorer.tsx';
import { asShown } from './shown.ts';
import { TabStrip, useTab } from './TabStrip.tsx';
import { Updated } from './Updated.tsx';
import { UrlWarning } from './UrlWarning.tsx';
import { choicesFor } from './urlState.ts';
import { useDashboardView } from './useDashboardView.ts';
import { useReloadOnNewData } from './useReloadOnNewData.ts';
import { useWarmCluster } from './useWarmCluster.ts';
import { requestOf } from './view.ts';

const nothing = () => null;
const MarkExplorer = lazyComponent(() => import('./MarkExplorer.tsx').then((m) => m.MarkExplorer), nothing);
const ChartDetails = lazyComponent(() => import('./ChartDetails.tsx').then((m) => m.ChartDetails), nothing);
const Subscribe = lazyComponent(() => import('./Subscribe.tsx').then((m) => m.Subscribe), nothing);

interface DashboardViewProps {
  dashboard: DashboardResponse;
  embedded: boolean;
  /** Whether the user may read every table, so that a missing table is not a matter of access. */
  admin: boolean;
}

/** A loaded dashboard: its header, filters and cards. */
export function DashboardView({ dashboard, embedded, admin }: DashboardViewProps) {
  const { slug } = dashboard;
  const { view, explicitAction, clearMarks, setChoice, setCrossFilter, setAsOf, setGrain } =
    useDashboardView(dashboard);
  const shown = useMemo(() => asShown(dashboard, view.grain), [dashboard, view.grain]);
  const { spec } = shown.resource;
  const tab = useTab(spec);
  useWarmCluster(slug, spec, tab, view, !embedded);
  const [refresh, setRefresh] = useState(0);
  const [details, setDetails] = useState<string | null>(null);
  const [subscribing, setSubscribing] = useState<{ chart?: string } | null>(null);
  const [statuses, setStatuses] = useState<Record<string, CardStatus>>({});
  const [selection, setSelection] = useSelection();
  const charts = useMemo(() => chartsOn(spec, tab).filter((chart) => chart.type !== 'Text'), [spec, tab]);

  const report = useCallback(
    (chart: string, item: CardStatus) =>
      setStatuses((old) => ({ ...old, [chart]: { ...old[chart], ...item } })),
    [],
  );
  const toggleDetails = useCallback(
    (chart: string) => setDetails((old) => (old === chart ? null : chart)),
    [],
  );
  const subscribeTo = useCallback((chart: string) => setSubscribing({ chart }), []);
  const selectMark = useCallback(
    (chart: ChartSpec, data: ChartData, mark: SelectedMark, menu: boolean) => {
      const explicit = !menu && explicitAction(chart, data, mark);
      if (explicit) explicit.toggle();
      else setSelection({ chart, data, mark });
    },
    [explicitAction, setSelection],
  );

  useHotkeys([
    { keys: 'r', description: 'Refresh, bypassing the cache', run: () => setRefresh((n) => n + 1) },
    {
      keys: 'f',
      description: 'Filter',
      run: () => document.querySelector<HTMLElement>('.filter-bar button')?.focus(),
    },
    {
      keys: 'Escape',
      description: 'Clear the cross-filters',
      run: () => (details ? setDetails(null) : clearMarks()),
    },
  ]);

  const everySeconds = spec.refresh?.everySeconds ?? 0;
  const context = useMemo(
    () => ({ ...view, slug, refresh, everySeconds }),
    [view, slug, refresh, everySeconds],
  );
  const highlighted = useMemo(
    () =>
      Object.fromEntries(
        Object.entries(choicesFor(view.choices, [], view)).filter(
          ([, choice]) => isSet(choice) && !choice.exclude,
        ),
      ),
    [view],
  );
  const crossFilterLabels = useMemo(
    () => Object.fromEntries(view.crossFilters.map((one) => [one.chart, describeCrossFilter(shown, one)])),
    [shown, view],
  );
  /** Describes the filters and the cross-filters that restrict a chart. */
  const appliedTo = (chart: ChartSpec) => {
    const data = statuses[chart.name]?.result?.data;
    const { filters, crossFilters = [] } = requestOf(chart, view);
    const crossed = crossFilters.filter((one) => !data?.ignoredCrossFilters?.includes(one.chart));
    return {
      filters: view.filters.filter(
        ({ name }) => isSet(filters[name]) && !data?.ignoredFilters?.includes(name),
      ),
      choices: filters,
      crossFilters: crossed.map((one) => crossFilterLabels[one.chart] ?? ''),
    };
  };
  const filterNames = (chart: ChartSpec) => {
    const { filters, choices, crossFilters } = appliedTo(chart);
    return [describeChoices(filters, choices, view), ...crossFilters].filter(Boolean).join(' and ');
  };
  const results = charts.flatMap(({ name }) => statuses[name]?.result?.data ?? []);
  const freshness = summarizeFreshness(results);
  useReloadOnNewData(slug, results, !embedded && view.asOf === null && everySeconds === 0);
  const cost = dashboard.resource.status?.cost;
  const opened = charts.find((chart) => chart.name === details);

  return (
    <>
      {embedded ? (
        <header className="page-head">
          <div className="crumb">
            <h1>{spec.title}</h1>
          </div>
          <span className="grow" />
          <Updated freshness={freshness} />
        </header>
      ) : (
        <DashboardHeader
          dashboard={dashboard}
          asOf={view.asOf}
          onAsOf={setAsOf}
          onRefresh={() => setRefresh((n) => n + 1)}
          onSubscribe={() => setSubscribing({})}
        >
          <Updated
            freshness={freshness}
            cost={cost && <CostNote kind="dashboard" slug={slug} cost={cost} />}
          />
        </DashboardHeader>
      )}
      <FilterBar
        dashboard={shown}
        view={view}
        hasTimes={results.some(({ columns }) => columns.some(({ type }) => hasZone(type)))}
        onGrain={setGrain}
        onChange={setChoice}
        onClearCrossFilter={(chart) => setCrossFilter(chart, undefined)}
      />
      <UrlWarning urlState={view} />
      <AccessNotice
        errors={admin ? [] : charts.map(({ name }) => statuses[name]?.error).filter(mayLackAccess)}
        charts={charts.length}
        owner={embedded ? undefined : dashboard.owner}
      />
      <TabStrip spec={spec} selected={tab} />
      <div className="dashboard-body" id="dashboard-tab">
        <div className="dashboard-scroll scroll">
          <SeriesColorScope>
            <DashboardGrid spec={spec} tab={tab}>
              {(chart) => (
                <ChartCard
                  chart={chart}
                  context={context}
                  pageSnapshot={freshness.snapshotEpochMillis}
                  mixed={freshness.differs}
                  selected={highlighted[chart.crossFilter?.filter ?? '']}
                  filterNames={filterNames(chart)}
                  crossFilterLabels={crossFilterLabels}
                  summarizesAccess={!admin}
                  editPath={
                    dashboard.editable && !embedded
                      ? `/d/${encodeURIComponent(slug)}/edit?chart=${chart.name}`
                      : undefined
                  }
                  open={details === chart.name}
                  onDetails={embedded ? undefined : toggleDetails}
                  onSubscribe={embedded ? undefined : subscribeTo}
                  onStatus={report}
                  onMark={selectMark}
                />
              )}
            </DashboardGrid>
          </SeriesColorScope>
        </div>
        {opened && (
          <ChartDetails
            dashboard={dashboard}
            chart={opened}
            applied={appliedTo(opened)}
            request={requestOf(opened, view)}
            status={statuses[opened.name]}
            onClose={() => setDetails(null)}
          />
        )}
      </div>
      {selection && (
        <MarkExplorer
          dashboard={shown}
          view={view}
          selection={selection}
          filterNames={filterNames(selection.chart)}
          embedded={embedded}
          explicit={explicitAction(selection.chart, selection.data, selection.mark)}
          onCrossFilter={(mark) => setCrossFilter(selection.chart.name, mark)}
          onClose={() => setSelection(null)}
        />
      )}
      {subscribing && (
        <Subscribe
          slug={slug}
          view={view}
          omitted={Object.values(crossFilterLabels)}
          chart={subscribing.chart}
          onClose={() => setSubscribing(null)}
        />
      )}
    </>
  );
}

/** Holds the mark whose menu is open. When the menu closes, the focus returns to the chart. */
function useSelection() {
  const [selection, setSelection] = useState<Selection | null>(null);
  const opener = useRef<Element>(null);
  const select = useCallback((next: Selection | null) => {
    if (next) opener.current = document.activeElement;
    setSelection(next);
  }, []);
  useLayoutEffect(() => {
    if (!selection && opener.current instanceof HTMLElement) opener.current.focus({ preventScroll: true });
  }, [selection]);
  return [selection, select] as const;
}
