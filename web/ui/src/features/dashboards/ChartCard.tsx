import { memo, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { Link } from 'wouter';
import { WeirError } from '../../api/client.ts';
import type { ChartData, ChartSpec, FilterChoice } from '../../api/types.ts';
import { LOADING_DELAY_MILLIS, useAfter } from '../../ui/Delayed.tsx';
import { Dialog } from '../../ui/Dialog.tsx';
import { ChartLine, Download, Ellipsis, Mail, Maximize, Table, Timer } from '../../ui/icons.ts';
import { Menu } from '../../ui/Menu.tsx';
import { usesECharts } from '../charts/build.ts';
import { ChartView } from '../charts/ChartView.tsx';
import type { RenderSpec } from '../charts/data.ts';
import type { SelectedMark } from '../charts/mark.ts';
import { filterTitle } from '../filters/choice.ts';
import { mayLackAccess } from './AccessNotice.tsx';
import { CardBadge } from './CardBadge.tsx';
import { ChartCardBody } from './ChartCardBody.tsx';
import type { ChartContext, ChartResult } from './chartQuery.ts';
import { choiceNotice } from './crossFilter.ts';
import { IgnoredFilters, ignoredFilters } from './IgnoredFilters.tsx';
import { OwnFilters } from './OwnFilters.tsx';
import { rowsOfMark } from './selection.ts';
import { hasUnfiltered, loadRowsFile, useChartData, useUnfiltered } from './useChartData.ts';
import { useDownload } from './useDownload.tsx';
import { missingFilters } from './view.ts';

const FILES = ['CSV', 'Excel', 'PNG', 'SVG'] as const;

/**
 * Downloads a chart; the code is loaded on first use. The server generates CSV and Excel files, because
 * `data` may be truncated.
 */
async function saveAs(
  type: (typeof FILES)[number],
  chart: ChartSpec,
  data: ChartData,
  context: ChartContext,
) {
  const files = await import('../charts/download.ts');
  if (type === 'CSV' || type === 'Excel')
    files.saveRows(type, chart, await loadRowsFile(type, chart, context));
  else await files.saveChart(type, chart, data);
}

/** The state that a card reports to the dashboard page. */
export interface CardStatus {
  result?: ChartResult | undefined;
  error?: unknown;
  renderMillis?: number | undefined;
}

interface ChartCardProps {
  chart: RenderSpec;
  context: ChartContext;
  /** The snapshot time that the dashboard's header shows, in epoch milliseconds. */
  pageSnapshot: number | null;
  /** Whether charts show different snapshots of the same table. */
  mixed: boolean;
  selected: FilterChoice | undefined;
  /** A description of the filters that apply to this chart. */
  filterNames: string;
  /** The descriptions of the cross-filters, by the chart in which each was selected. */
  crossFilterLabels: Record<string, string>;
  /** Whether the page reports missing access once, instead of each card. */
  summarizesAccess: boolean;
  /** Opens the chart in the editor; undefined if the user may not edit it. */
  editPath: string | undefined;
  open: boolean;
  /** Opens the details panel; undefined where details are unavailable, as in embeds. */
  onDetails: ((chart: string) => void) | undefined;
  /** Merges `status` into the state that the card reported before. */
  onStatus: (chart: string, status: CardStatus) => void;
  /** `menu` is true if the user asked for the mark's menu, even if the chart has a `crossFilter`. */
  onMark: (chart: ChartSpec, data: ChartData, mark: SelectedMark, menu: boolean) => void;
  /** Undefined in embeds. */
  onSubscribe: ((chart: string) => void) | undefined;
}

/**
 * A dashboard chart with its title, state and menu, at a fixed size. Memoized because the page re-renders on
 * every response of every chart.
 */
export const ChartCard = memo(function ChartCard(props: ChartCardProps) {
  const { context, selected, open, onDetails, onStatus, onMark, onSubscribe } = props;
  const query = useChartData(props.chart, context);
  // The previous rows remain while those of another grain are loading, and so must their labels.
  const loaded = useRef(props.chart);
  if (query.data && !query.isPlaceholderData) loaded.current = props.chart;
  const target = context.filters?.find(({ name }) => name === props.chart.crossFilter?.filter);
  const isSource = target !== undefined && context.sources?.[target.name] === props.chart.name;
  const clickNotice = isSource ? choiceNotice(target, props.chart) : undefined;
  const chart = useNotices(loaded.current, query.data?.data, clickNotice);
  const [compared, setCompared] = useState(false);
  const unfiltered = useUnfiltered(props.chart, context, compared || chart.type === 'BigNumber');
  const [asTable, setAsTable] = useState(false);
  const download = useDownload();
  const [large, setLarge] = useState(false);
  // If a refresh fails, keep showing the last result and mark it as stale.
  const last = useRef<ChartResult>(undefined);
  last.current = query.data ?? last.current;
  const missing = missingFilters(chart, context);
  const denied = props.summarizesAccess && mayLackAccess(query.error);
  const question =
    query.error instanceof WeirError && query.error.code === 'AMBIGUOUS_FILTER' ? query.error : undefined;
  const result =
    missing.length > 0 || denied || question
      ? undefined
      : (query.data ?? (query.error ? last.current : undefined));
  const stale = result !== undefined && query.error !== null;

  const { error } = query;
  useEffect(() => onStatus(chart.name, { result, error }), [chart.name, result, error, onStatus]);
  const reportRendered = useCallback(
    (renderMillis: number) => onStatus(chart.name, { renderMillis }),
    [chart.name, onStatus],
  );

  const shiftHeld = useRef(false);
  const [clicked, setClicked] = useState<{ data: ChartData; mark: SelectedMark }>();
  const selectMark = useCallback(
    (_row: number, mark: SelectedMark) => {
      if (!result) return;
      setClicked({ data: result.data, mark });
      onMark(chart, result.data, mark, shiftHeld.current);
    },
    [chart, result, onMark],
  );
  const ownMark = context.crossFilters?.find((crossFilter) => crossFilter.chart === chart.name)?.mark;
  const isSelected = useMemo(
    () => ownMark && result && rowsOfMark(ownMark, result.data.columns),
    [ownMark, result],
  );
  const view = { spec: chart, selected, isSelected, asTable, onMark: selectMark };
  const title = chart.title ?? chart.name;

  return (
    <section
      className={`card chart-card ${chart.type === 'BigNumber' ? 'figure-card' : ''}`}
      aria-label={title}
      aria-busy={query.isFetching}
      data-chart={chart.name}
      data-cache={result ? (result.data.freshness.cacheHit ? 'hit' : 'miss') : undefined}
      onPointerDownCapture={(event) => {
        shiftHeld.current = event.shiftKey;
      }}
      onKeyDownCapture={(event) => {
        shiftHeld.current = event.shiftKey;
      }}
      onKeyDown={(event) => {
        if (event.key !== 'v' || event.ctrlKey || event.metaKey || chart.type === 'Table') return;
        event.preventDefault();
        setAsTable(!asTable);
      }}
    >
      <div className="card-head">
        <h2 title={title}>{title}</h2>
        {chart.type !== 'BigNumber' && chart.subtitle && <span className="sub">{chart.subtitle}</span>}
        <OwnFilters chart={chart} />
        <span className="grow" />
        {stale && <span className="tag warn">stale</span>}
        {result && (
          <IgnoredFilters ignored={ignoredFilters(chart, context, result.data, props.crossFilterLabels)} />
        )}
        {props.editPath && (question || (result?.data.ambiguousTables?.length ?? 0) > 0) && (
          <Link
            className="btn small"
            href={question ? `${props.editPath}&roles=choose` : props.editPath}
            title="Choose how filters apply to this chart’s joins"
          >
            Choose…
          </Link>
        )}
        {isSource && clicked && onDetails && (
          <button
            type="button"
            className="btn small"
            title="Actions on the selected mark (Shift+click or Shift+Enter on any mark)"
            onClick={() => onMark(chart, clicked.data, clicked.mark, true)}
          >
            Drill…
          </button>
        )}
        <span className="card-tools">
          {result && onDetails && <CardBadge {...props} onDetails={onDetails} result={result} />}
          <Menu
            label={`Menu of ${title}`}
            button={<Ellipsis size={14} aria-hidden="true" />}
            buttonClass="btn ghost small icon"
            items={[
              {
                label: asTable ? 'View as chart' : 'View as table',
                icon: <Table size={14} aria-hidden="true" />,
                keys: 'v',
                run: () => setAsTable(!asTable),
              },
              ...(chart.type !== 'BigNumber' && hasUnfiltered(chart, context)
                ? [
                    {
                      label: compared ? 'Hide unfiltered' : 'Compare with unfiltered',
                      icon: <ChartLine size={14} aria-hidden="true" />,
                      run: () => setCompared(!compared),
                    },
                  ]
                : []),
              ...(result
                ? [
                    {
                      label: 'Full size',
                      icon: <Maximize size={14} aria-hidden="true" />,
                      run: () => setLarge(true),
                    },
                    ...FILES.filter(
                      (type) => type === 'CSV' || type === 'Excel' || usesECharts(chart.type),
                    ).map((type) => ({
                      label: `Download ${type}`,
                      icon: <Download size={14} aria-hidden="true" />,
                      run: () => download.start(() => saveAs(type, chart, result.data, context)),
                    })),
                  ]
                : []),
              ...(onSubscribe
                ? [
                    {
                      label: 'Subscribe or alert…',
                      icon: <Mail size={14} aria-hidden="true" />,
                      run: () => onSubscribe(chart.name),
                    },
                  ]
                : []),
              ...(onDetails
                ? [
                    {
                      label: open ? 'Hide details' : 'Details',
                      icon: <Timer size={14} aria-hidden="true" />,
                      run: () => onDetails(chart.name),
                    },
                  ]
                : []),
            ]}
          />
        </span>
      </div>
      <div className="card-body">
        {missing.length > 0 ? (
          <p className="note mut">Choose {missing.map(filterTitle).join(' and ')} in the filter bar.</p>
        ) : denied ? (
          <p className="note mut">Not available</p>
        ) : question ? (
          <p className="note question" role="status">
            {question.message}
          </p>
        ) : (
          <ChartCardBody
            {...view}
            query={query}
            result={result}
            filterNames={props.filterNames}
            unfiltered={unfiltered}
            onRendered={reportRendered}
          />
        )}
      </div>
      <Busy on={(query.isFetching && result !== undefined) || download.pending} />
      {download.failure}
      {large && result && (
        <Dialog label={title} className="large-chart" onClose={() => setLarge(false)}>
          <div className="card-head">
            <h2 className="grow">{title}</h2>
            <button type="button" className="btn ghost small" onClick={() => setLarge(false)}>
              Close <kbd>Esc</kbd>
            </button>
          </div>
          <div className="card-body">
            <ChartView {...view} data={result.data} />
          </div>
        </Dialog>
      )}
    </section>
  );
});

/** Adds the notices of a result and of a click, which depend on the dashboard's filters. */
function useNotices(chart: RenderSpec, data: ChartData | undefined, ofClick: string | undefined): RenderSpec {
  const notices = data?.notices;
  const comparedRanges = data?.comparedRanges ?? undefined;
  return useMemo(() => {
    const added = [...(notices ?? []), ...(ofClick ? [ofClick] : [])];
    if (added.length === 0) return chart;
    return { ...chart, notices: [...(chart.notices ?? []), ...added], comparedRanges };
  }, [chart, notices, comparedRanges, ofClick]);
}

/** Shows a thin progress bar over the previous result if a refresh is slow. */
function Busy({ on }: { on: boolean }) {
  return useAfter(on, LOADING_DELAY_MILLIS) ? (
    <div className="thin-bar" role="status" aria-label="Refreshing">
      <i />
    </div>
  ) : null;
}
