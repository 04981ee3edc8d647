import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useCallback, useEffect, useMemo, useState } from 'react';
import { useSearchParams } from 'wouter';
import { loadDashboard } from '../../api/index.ts';
import type { ChartData, ChartSpec, DashboardResponse, DashboardSpec, FilterSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Markdown } from '../../ui/Markdown.tsx';
import { dashboardKey } from '../dashboard-model/keys.ts';
import { chartsOn, layoutOn, narrowWidth } from '../dashboard-model/layout.ts';
import { isSameChoice, isSet } from '../filters/choice.ts';
import { describeChoices } from '../filters/filterLabels.ts';
import { type CardStatus, ChartCard } from './ChartCard.tsx';
import { choiceOfMark } from './crossFilter.ts';
import { DashboardHeader } from './DashboardHeader.tsx';
import { DetailsPanel } from './DetailsPanel.tsx';
import { FilterBar } from './FilterBar.tsx';
import { filteredSql } from './filteredSql.ts';
import { summarizeFreshness } from './freshness.ts';
import { TabStrip, useTab } from './TabStrip.tsx';
import { UrlWarning } from './UrlWarning.tsx';
import { choicesFor, readUrlState, writeChoice } from './urlState.ts';
import { useReloadOnNewData } from './useReloadOnNewData.ts';
import './dashboards.css';

const NO_FILTERS: FilterSpec[] = [];

interface DashboardPageProps {
  slug: string;
  /** Whether the page is embedded in another site. An embedded page shows only the charts and filters. */
  embedded?: boolean;
}

/** Loads and renders a dashboard. */
export function DashboardPage({ slug, embedded = false }: DashboardPageProps) {
  const dashboard = useQuery({ queryKey: dashboardKey(slug), queryFn: () => loadDashboard(slug) });
  const title = dashboard.data?.resource.spec.title;
  useEffect(() => {
    document.title = `${title ?? 'Dashboard'} · Weir`;
  }, [title]);
  if (dashboard.error) {
    return (
      <div className="page-body">
        <h1 className="sr">Dashboard</h1>
        <ErrorNote error={dashboard.error} />
      </div>
    );
  }
  if (!dashboard.data) return <Loading label="Loading the dashboard" />;
  return <DashboardView dashboard={dashboard.data} embedded={embedded} />;
}

function DashboardView({ dashboard, embedded }: { dashboard: DashboardResponse; embedded: boolean }) {
  const { slug } = dashboard;
  const { spec } = dashboard.resource;
  const tab = useTab(spec);
  const [search, setSearch] = useSearchParams();
  const [refresh, setRefresh] = useState(0);
  const [details, setDetails] = useState<string | null>(null);
  const [statuses, setStatuses] = useState<Record<string, CardStatus>>({});
  const filters = spec.filters ?? NO_FILTERS;
  const urlState = useMemo(() => readUrlState(filters, search), [filters, search]);
  const { choices, asOf } = urlState;
  const charts = useMemo(() => chartsOn(spec, tab).filter((chart) => chart.type !== 'Text'), [spec, tab]);

  const change = (filter: FilterSpec, choice: Parameters<typeof writeChoice>[2]) =>
    setSearch((old) => writeChoice(old, filter, choice));
  const setAsOf = (time: string | null) =>
    setSearch((old) => {
      const next = new URLSearchParams(old);
      next.delete('asof');
      if (time) next.set('asof', time);
      return next;
    });
  const clearCrossFilters = () => {
    const crossed = new Set(charts.map((chart) => chart.crossFilter?.filter));
    setSearch((old) =>
      filters.filter((f) => crossed.has(f.name)).reduce((s, f) => writeChoice(s, f, undefined), old),
    );
  };
  const report = useCallback(
    (chart: string, item: CardStatus) =>
      setStatuses((old) => ({ ...old, [chart]: { ...old[chart], ...item } })),
    [],
  );
  const toggleDetails = useCallback(
    (chart: string) => setDetails((old) => (old === chart ? null : chart)),
    [],
  );
  const crossFilter = useCallback(
    (chart: ChartSpec, data: ChartData, row: number) => {
      const filter = filters.find((f) => f.name === chart.crossFilter?.filter);
      if (!filter) return;
      setSearch((old) => {
        const now = readUrlState(filters, old).choices[filter.name];
        const next = choiceOfMark(filter, chart, data, row);
        // A second click on the selected bar or point clears the cross-filter. So does a click on the only
        // one that the filter has left.
        const isSecondClick = isSet(now) && (isSameChoice(now, next) || data.rows.length === 1);
        return writeChoice(old, filter, isSecondClick ? undefined : next);
      });
    },
    [filters, setSearch],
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
      description: 'Clear the cross-filter',
      run: () => (details ? setDetails(null) : clearCrossFilters()),
    },
  ]);

  const everySeconds = spec.refresh?.everySeconds ?? 0;
  const context = useMemo(
    () => ({ slug, choices, asOf, refresh, everySeconds }),
    [slug, choices, asOf, refresh, everySeconds],
  );
  const marks = useMemo(
    () => Object.fromEntries(Object.entries(choicesFor(choices, [])).filter(([, choice]) => isSet(choice))),
    [choices],
  );
  const results = charts.flatMap(({ name }) => statuses[name]?.result?.data ?? []);
  const freshness = summarizeFreshness(results);
  useReloadOnNewData(slug, results, !embedded && asOf === null && everySeconds === 0);
  const opened = charts.find((chart) => chart.name === details);

  return (
    <>
      {embedded ? (
        <header className="page-head">
          <div className="crumb">
            <h1>{spec.title}</h1>
          </div>
        </header>
      ) : (
        <DashboardHeader
          dashboard={dashboard}
          asOf={asOf}
          onAsOf={setAsOf}
          onRefresh={() => setRefresh((n) => n + 1)}
        />
      )}
      <FilterBar
        slug={slug}
        filters={filters}
        choices={choices}
        freshness={freshness}
        charts={charts.length}
        onChange={change}
      />
      <UrlWarning urlState={urlState} />
      <TabStrip spec={spec} selected={tab} />
      <div className="dashboard-body" id="dashboard-tab">
        <div className="dashboard-scroll scroll">
          <Grid spec={spec} tab={tab}>
            {(chart) => (
              <ChartCard
                chart={chart}
                context={context}
                pageSnapshot={freshness.snapshotEpochMillis}
                mixed={freshness.differs}
                selected={marks[chart.crossFilter?.filter ?? '']}
                filterNames={describeChoices(filters, choicesFor(choices, chart.ignoreFilters))}
                open={details === chart.name}
                onDetails={embedded ? undefined : toggleDetails}
                onStatus={report}
                onCrossFilter={crossFilter}
              />
            )}
          </Grid>
        </div>
        {opened && (
          <DetailsPanel
            chart={opened}
            sql={filteredSql(
              opened.sql ?? spec.queries?.find((q) => q.name === opened.query)?.sql ?? '',
              filters,
              choicesFor(choices, opened.ignoreFilters),
              spec.namespace,
            )}
            status={statuses[opened.name]}
            onClose={() => setDetails(null)}
          />
        )}
      </div>
    </>
  );
}

function TextCard({ chart }: { chart: ChartSpec }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <section className="card text-card scroll" tabIndex={0} aria-label={chart.title ?? 'Text'}>
      <Markdown text={chart.text ?? ''} />
    </section>
  );
}

/** Props of the grid, which has twelve columns, or fewer on narrow screens. */
interface GridProps {
  spec: DashboardSpec;
  tab: string;
  children: (chart: ChartSpec) => ReactNode;
}

function Grid({ spec, tab, children }: GridProps) {
  return (
    <div className="dashboard-grid">
      {layoutOn(spec, tab).map((item) => {
        const chart = spec.charts.find((c) => c.name === item.chart);
        if (!chart) return null;
        const position = {
          '--x': item.x + 1,
          '--y': item.y + 1,
          '--w': item.w,
          '--h': item.h,
          '--narrow': narrowWidth(item.w),
        } as React.CSSProperties;
        return (
          <div key={item.chart} className="dashboard-item" style={position}>
            {chart.type === 'Text' ? <TextCard chart={chart} /> : children(chart)}
          </div>
        );
      })}
    </div>
  );
}
