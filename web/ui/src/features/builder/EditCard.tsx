import { memo } from 'react';
import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Copy, Ellipsis, LayoutDashboard, Pencil, Trash2 } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Markdown } from '../../ui/Markdown.tsx';
import { Menu } from '../../ui/Menu.tsx';
import { ChartView } from '../charts/ChartView.tsx';
import type { ResultData } from '../charts/data.ts';
import { tabOf } from '../dashboard-model/layout.ts';
import { sqlOfChart } from '../dashboard-model/spec.ts';
import { useChartData } from '../dashboards/useChartData.ts';
import { isSet } from '../filters/choice.ts';
import { isSame } from '../resources/changes.ts';
import { contextOf, type QueryContext } from './context.ts';
import type { CardActions } from './EditGrid.tsx';
import { useChartRows, useCompiled } from './useChartRows.ts';

interface EditCardProps extends CardActions {
  slug: string;
  spec: DashboardSpec;
  stored: DashboardSpec | null;
  chart: ChartSpec;
  onKeyDown: (event: React.KeyboardEvent) => void;
}

/** A chart card in the dashboard editor, with its edit actions. */
export function EditCard({ slug, spec, stored, chart, onKeyDown, ...actions }: EditCardProps) {
  const title = chart.title || chart.name;
  const tabs = (spec.tabs ?? []).filter((tab) => tab.name !== tabOf(spec, chart));
  return (
    <section
      className={`card chart-card edit-card ${chart.type === 'BigNumber' ? 'figure-card' : ''}`}
      aria-label={`${title}. Alt+arrow keys move the card, Shift+Alt+arrow keys resize it, Enter edits it.`}
      data-chart={chart.name}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the card is moved with the keyboard.
      tabIndex={0}
      onKeyDown={(event) => {
        if (event.target === event.currentTarget && event.key === 'Enter') actions.onEdit(chart);
        if (event.target === event.currentTarget && event.key === 'Delete') actions.onRemove(chart);
        onKeyDown(event);
      }}
      onDoubleClick={() => actions.onEdit(chart)}
    >
      <div className="card-head">
        <h2 title={title}>{chart.type === 'Text' ? 'Text' : title}</h2>
        <span className="grow" />
        <button
          type="button"
          className="btn ghost small icon"
          aria-label={`Edit ${title}`}
          title="Edit (Enter)"
          onClick={() => actions.onEdit(chart)}
        >
          <Pencil size={14} aria-hidden="true" />
        </button>
        <Menu
          label={`Menu of ${title}`}
          button={<Ellipsis size={14} aria-hidden="true" />}
          buttonClass="btn ghost small icon"
          items={[
            {
              label: 'Duplicate',
              icon: <Copy size={14} aria-hidden="true" />,
              run: () => actions.onDuplicate(chart),
            },
            ...tabs.map((tab) => ({
              label: `Move to ${tab.title || tab.name}`,
              icon: <LayoutDashboard size={14} aria-hidden="true" />,
              run: () => actions.onTab(chart, tab.name),
            })),
            {
              label: 'Remove',
              icon: <Trash2 size={14} aria-hidden="true" />,
              keys: 'Del',
              run: () => actions.onRemove(chart),
            },
          ]}
        />
      </div>
      <div className="card-body">
        <CardContent slug={slug} spec={spec} stored={stored} chart={chart} />
      </div>
    </section>
  );
}

interface CardContentProps {
  slug: string;
  spec: DashboardSpec;
  stored: DashboardSpec | null;
  chart: ChartSpec;
}

/** Returns all that determines the rows of a chart. */
const queryOf = (spec: DashboardSpec, chart: ChartSpec) => [
  chart.structuredQuery ?? sqlOfChart(spec, chart),
  chart.type,
  contextOf(spec),
];

/** The content of a card. Memoized so that moving one card does not re-render the other charts. */
const CardContent = memo(
  function CardContent({ slug, spec, stored, chart }: CardContentProps) {
    if (chart.type === 'Text') {
      return (
        <div className="text-card scroll">
          <Markdown text={chart.text ?? ''} />
        </div>
      );
    }
    const before = stored?.charts.find((old) => old.name === chart.name);
    const lacksValue = stored?.filters?.some((filter) => filter.required && !isSet(filter.default));
    // If the query is unchanged, reuse the rows that the dashboard page has already loaded.
    return before && stored && !lacksValue && isSame(queryOf(stored, before), queryOf(spec, chart)) ? (
      <StoredRows slug={slug} chart={chart} context={contextOf(spec)} />
    ) : (
      <NewRows chart={{ ...chart, sql: sqlOfChart(spec, chart) }} context={contextOf(spec)} />
    );
  },
  (old, now) =>
    old.chart === now.chart &&
    old.stored === now.stored &&
    isSame(queryOf(old.spec, old.chart), queryOf(now.spec, now.chart)),
);

const UNFILTERED = { choices: {}, asOf: null, refresh: 0, everySeconds: 0 };

interface RowsProps {
  chart: ChartSpec;
  context: QueryContext;
}

function StoredRows({ slug, ...props }: RowsProps & { slug: string }) {
  const rows = useChartData(props.chart, { slug, ...UNFILTERED });
  return <ChartResult {...props} data={rows.data?.data} error={rows.error} />;
}

function NewRows(props: RowsProps) {
  const rows = useChartRows(props.chart, props.context);
  // The rows of a previous query do not fit the chart.
  return <ChartResult {...props} data={rows.isPlaceholderData ? undefined : rows.data} error={rows.error} />;
}

function ChartResult({
  chart,
  context,
  data,
  error,
}: RowsProps & { data: ResultData | undefined; error: unknown }) {
  const { spec } = useCompiled(chart, context);
  if (error) return <ErrorNote error={error} />;
  if (!data) return <Loading label="Running the query" />;
  if (data.rows.length === 0) return <p className="note mut">No rows</p>;
  return <ChartView spec={spec} data={data} />;
}
