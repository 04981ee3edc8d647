import { memo, useCallback, useEffect, useRef, useState } from 'react';
import type { ChartData, ChartSpec, FilterChoice } from '../../api/types.ts';
import { PROGRESS_MILLIS, QUIET_MILLIS, useAfter } from '../../ui/Delayed.tsx';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { duration, timeOfDay, zone } from '../../ui/format.ts';
import { CircleCheck, Download, Ellipsis, Maximize, Table, Timer } from '../../ui/icons.ts';
import { Menu } from '../../ui/Menu.tsx';
import { Popover } from '../../ui/Popover.tsx';
import { isDrawn } from '../charts/build.ts';
import { ChartView } from '../charts/ChartView.tsx';
import { type Asked, type ChartAnswer, loadRowsFile, useChartData, useUnfiltered } from './useChartData.ts';
import { useDownload } from './useDownload.tsx';

const FILES = ['CSV', 'Excel', 'PNG', 'SVG'] as const;

/**
 * Downloads a chart; the code is loaded on first use. The server generates CSV and Excel files, because
 * `data` may be truncated.
 */
async function saveAs(type: (typeof FILES)[number], chart: ChartSpec, data: ChartData, asked: Asked) {
  const files = await import('../charts/files.ts');
  if (type === 'CSV' || type === 'Excel') files.saveRows(type, chart, await loadRowsFile(type, chart, asked));
  else await files.saveChart(type, chart, data);
}

/** The state that a card reports to the dashboard page. */
export interface CardNews {
  answer?: ChartAnswer | undefined;
  drawMillis?: number | undefined;
}

interface ChartCardProps {
  chart: ChartSpec;
  asked: Asked;
  /** The snapshot time that the dashboard's header shows, in epoch milliseconds. */
  pageSnapshot: number | null;
  /** Whether charts show different snapshots of the same table. */
  mixed: boolean;
  selected: FilterChoice | undefined;
  /** A description of the filters that apply to this chart. */
  filterNames: string;
  open: boolean;
  /** Opens the details panel; undefined where details are unavailable, as in embeds. */
  onDetails: ((chart: string) => void) | undefined;
  /** Merges `status` into the state that the card reported before. */
  onNews: (chart: string, news: CardNews) => void;
  onCross: (chart: ChartSpec, data: ChartData, row: number) => void;
}

/**
 * A dashboard chart with its title, state and menu, at a fixed size. Memoized because the page re-renders on
 * every response of every chart.
 */
export const ChartCard = memo(function ChartCard(props: ChartCardProps) {
  const { chart, asked, selected, open, onDetails, onNews, onCross } = props;
  const query = useChartData(chart, asked);
  const unfiltered = useUnfiltered(chart, asked);
  const [asTable, setAsTable] = useState(false);
  const download = useDownload();
  const [large, setLarge] = useState(false);
  // If a refresh fails, keep showing the last result and mark it as stale.
  const last = useRef<ChartAnswer>(undefined);
  last.current = query.data ?? last.current;
  const answer = query.data ?? (query.error ? last.current : undefined);
  const stale = answer !== undefined && query.error !== null;

  useEffect(() => onNews(chart.name, { answer }), [chart.name, answer, onNews]);
  const tellDrawn = useCallback(
    (drawMillis: number) => onNews(chart.name, { drawMillis }),
    [chart.name, onNews],
  );

  const mark = (row: number) => {
    if (answer) onCross(chart, answer.data, row);
  };
  const title = chart.title ?? chart.name;

  return (
    <section
      className={`card chart-card ${chart.type === 'BigNumber' ? 'figure-card' : ''}`}
      aria-label={title}
      aria-busy={query.isFetching}
      data-chart={chart.name}
      data-cache={answer ? (answer.data.freshness.cacheHit ? 'hit' : 'miss') : undefined}
      onKeyDown={(event) => {
        if (event.key !== 'v' || event.ctrlKey || event.metaKey || chart.type === 'Table') return;
        event.preventDefault();
        setAsTable(!asTable);
      }}
    >
      <div className="card-head">
        <h2 title={title}>{title}</h2>
        {chart.type !== 'BigNumber' && chart.subtitle && <span className="sub">{chart.subtitle}</span>}
        <span className="grow" />
        {stale && <span className="tag warn">stale</span>}
        <span className="card-tools">
          {answer && onDetails && <Badge {...props} onDetails={onDetails} answer={answer} />}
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
              ...(answer
                ? [
                    {
                      label: 'Full size',
                      icon: <Maximize size={14} aria-hidden="true" />,
                      run: () => setLarge(true),
                    },
                    ...FILES.filter((type) => type === 'CSV' || type === 'Excel' || isDrawn(chart.type)).map(
                      (type) => ({
                        label: `Download ${type}`,
                        icon: <Download size={14} aria-hidden="true" />,
                        run: () => download.start(() => saveAs(type, chart, answer.data, asked)),
                      }),
                    ),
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
        <Body
          {...props}
          query={query}
          answer={answer}
          unfiltered={unfiltered}
          selected={selected}
          asTable={asTable}
          onMark={chart.crossFilter ? mark : undefined}
          onDrawn={tellDrawn}
        />
      </div>
      <Busy on={(query.isFetching && answer !== undefined) || download.pending} />
      {download.failure}
      {large && answer && (
        <Dialog label={title} className="large-chart" onClose={() => setLarge(false)}>
          <div className="card-head">
            <h2 className="grow">{title}</h2>
            <button type="button" className="btn ghost small" onClick={() => setLarge(false)}>
              Close <kbd>Esc</kbd>
            </button>
          </div>
          <div className="card-body">
            <ChartView spec={chart} data={answer.data} selected={selected} asTable={asTable} />
          </div>
        </Dialog>
      )}
    </section>
  );
});

/** Props of the badge, which shows only a differing snapshot time or the duration of an uncached query. */
interface BadgeProps extends ChartCardProps {
  answer: ChartAnswer;
  onDetails: (chart: string) => void;
}

function Badge(props: BadgeProps) {
  const { chart, answer, pageSnapshot, mixed, open, onDetails } = props;
  const { freshness, stats } = answer.data;
  const differs = freshness.snapshotEpochMillis != null && freshness.snapshotEpochMillis !== pageSnapshot;
  if (freshness.cacheHit && !differs) return null;
  const parts = [
    differs && freshness.snapshotEpochMillis != null && timeOfDay(freshness.snapshotEpochMillis),
    freshness.cacheHit ? 'cache' : duration(stats.totalMicros / 1000),
  ].filter(Boolean);
  const figure = chart.type === 'BigNumber';
  return (
    <button
      type="button"
      className={`fresh ${differs && mixed ? 'differs' : ''}`}
      aria-expanded={open}
      aria-label={`${chart.title ?? chart.name}: ${parts.join(', ')}. Why?`}
      title={`Times in ${zone()}`}
      onClick={() => onDetails(chart.name)}
    >
      {freshness.cacheHit ? (
        <CircleCheck size={12} aria-hidden="true" />
      ) : (
        <Timer size={12} aria-hidden="true" />
      )}
      {parts.join(' · ')}
      {!figure && ' · why?'}
    </button>
  );
}

/** Shows a thin progress bar over the previous result if a refresh is slow. */
function Busy({ on }: { on: boolean }) {
  return useAfter(on, QUIET_MILLIS) ? (
    <div className="thin-bar" role="status" aria-label="Refreshing">
      <i />
    </div>
  ) : null;
}

interface BodyProps extends ChartCardProps {
  query: ReturnType<typeof useChartData>;
  answer: ChartAnswer | undefined;
  unfiltered: ReturnType<typeof useUnfiltered>;
  asTable: boolean;
  onMark: ((row: number) => void) | undefined;
  onDrawn: (millis: number) => void;
}

function Body({
  chart,
  query,
  answer,
  unfiltered,
  selected,
  asTable,
  onMark,
  onDrawn,
  filterNames,
}: BodyProps) {
  if (!answer && query.error) {
    return chart.type === 'BigNumber' ? (
      <ShortFailure query={query} />
    ) : (
      <ErrorNote error={query.error} action={<Again query={query} />} />
    );
  }
  if (!answer) return <Waiting figure={chart.type === 'BigNumber'} />;
  if (answer.data.rows.length === 0) {
    const words = filterNames ? `No rows match ${filterNames}.` : 'The query returned no rows.';
    // A big number has room only for a short message.
    return (
      <p className="note mut" title={words}>
        {chart.type === 'BigNumber' ? 'No rows' : words}
      </p>
    );
  }
  return (
    <>
      <ChartView
        spec={chart}
        data={answer.data}
        unfiltered={unfiltered}
        selected={selected}
        asTable={asTable}
        onMark={onMark}
        onDrawn={onDrawn}
      />
      {query.error && chart.type !== 'BigNumber' && (
        <div className="stale-note">
          <ErrorNote error={query.error} action={<Again query={query} />} />
        </div>
      )}
    </>
  );
}

/** The error state of a big number, which has no room for the message and shows it in a popover. */
function ShortFailure({ query }: { query: ReturnType<typeof useChartData> }) {
  return (
    <div className="note row">
      <span className="bad">Failed</span>
      <Popover title="Error details" width={320} buttonClass="btn small" button="Why?">
        {() => <ErrorNote error={query.error} action={<Again query={query} />} />}
      </Popover>
    </div>
  );
}

function Again({ query }: { query: ReturnType<typeof useChartData> }) {
  return (
    <button type="button" className="btn small" onClick={() => query.refetch()}>
      Try again
    </button>
  );
}

/** The loading state: blank at first, then a skeleton, then a message. */
function Waiting({ figure }: { figure: boolean }) {
  const shape = useAfter(true, QUIET_MILLIS);
  const words = useAfter(true, PROGRESS_MILLIS);
  if (!shape) return null;
  return (
    <div className={figure ? 'waiting figure' : 'waiting'} role="status" aria-label="Loading">
      <div className="skeleton" />
      {words && !figure && <span className="sm mut">Running the query</span>}
    </div>
  );
}
