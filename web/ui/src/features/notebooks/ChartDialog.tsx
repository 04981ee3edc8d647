import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect, useId, useState } from 'react';
import type { ChartSpec, NotebookSpec } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { lazyComponent } from '../../ui/lazyComponent.tsx';
import { Tabs } from '../../ui/Tabs.tsx';
import { ColumnsPanel } from '../builder/ColumnsPanel.tsx';
import { KindPicker } from '../builder/KindPicker.tsx';
import { appearanceOf, kindOf, shapeOf, suggestKind } from '../builder/kinds.ts';
import { OptionsPanel } from '../builder/OptionsPanel.tsx';
import { applicableDisplay } from '../charts/display.ts';
import { chartSpecOf, needsSummary } from './cellChart.ts';
import type { CellChart } from './notebook.ts';
import { ResultChart } from './ResultChart.tsx';
import { runCell, useResult } from './results.ts';
import type { ChartFormProps } from './SummaryForm.tsx';

interface ChartDialogProps {
  slug: string;
  spec: NotebookSpec;
  chart: CellChart;
  isNew: boolean;
  /** The query cells that the chart can use as its source. */
  queries: string[];
  onDone: (chart: CellChart) => void;
  onClose: () => void;
}

const SummaryForm = lazyComponent(
  () => import('./SummaryForm.tsx').then((m) => m.SummaryForm),
  () => <Loading label="Loading the chart builder" />,
);

type Mode = 'rows' | 'summary';

/** Configures the chart of a query cell: either its rows as they are, or a structured query on all of them. */
export function ChartDialog({ slug, spec, chart, isNew, queries, onDone, onClose }: ChartDialogProps) {
  const panel = useId();
  const [query, setQuery] = useState(chart.query);
  const saved: Mode = chart.structuredQuery ? 'summary' : 'rows';
  const [chosen, setChosen] = useState<Mode | null>(isNew ? null : saved);
  const result = useResult(slug, query).data;
  const mode = chosen ?? (result && needsSummary(result) ? 'summary' : 'rows');
  const isSaved = !isNew && mode === saved && query === chart.query;
  const form = {
    slug,
    spec,
    chart: isSaved ? chart : { query, type: 'Table' as const, ...(chart.title && { title: chart.title }) },
    source: (
      <select
        className="field"
        aria-label="Cell"
        value={query}
        onChange={(event) => setQuery(event.target.value)}
      >
        {queries.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
    ),
    footer: (edited: CellChart | null, tools?: ReactNode) => (
      <div className="dialog-foot">
        {tools}
        <button type="button" className="btn" onClick={onClose}>
          Cancel
        </button>
        <button
          type="button"
          className="btn primary"
          disabled={!edited}
          onClick={() => edited && onDone(edited)}
        >
          {isNew ? 'Add chart' : 'Done'}
        </button>
      </div>
    ),
  };
  return (
    <Dialog label="Chart" className={`chart-dialog ${mode}`} onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">{isNew ? 'New chart' : chart.title || 'Chart'}</h2>
        <Tabs<Mode>
          label="Data of the chart"
          panel={panel}
          selected={mode}
          tabs={[
            { name: 'summary', title: 'Summarize all rows' },
            { name: 'rows', title: 'Rows as they are' },
          ]}
          onSelect={setChosen}
        />
      </div>
      <div id={panel} className="chart-form" role="tabpanel" aria-label="Settings and preview">
        {mode === 'summary' ? (
          <SummaryForm key={query} {...form} />
        ) : (
          <RowsForm {...form} isSaved={isSaved} />
        )}
      </div>
    </Dialog>
  );
}

/** Maps the columns of a cell's loaded rows to a chart, with a preview. */
function RowsForm({
  slug,
  spec,
  chart: initial,
  isSaved,
  source,
  footer,
}: ChartFormProps & { isSaved: boolean }) {
  const client = useQueryClient();
  const [chart, setChart] = useState(initial);
  const [chosen, setChosen] = useState(isSaved);
  if (chart.query !== initial.query) {
    setChart({ query: initial.query, type: 'Table', title: chart.title });
    setChosen(false);
  }
  const result = useResult(slug, chart.query);
  const columns = result.data?.columns;
  const shape = shapeOf(columns ?? []);
  const change = (part: Partial<ChartSpec>) => {
    setChosen(true);
    setChart((old) => ({ ...old, ...part, display: applicableDisplay({ ...old, ...part }) }) as CellChart);
  };

  const missing = !result.data && !result.isFetching && !result.error;
  useEffect(() => {
    // The rejection is ignored here, because the dialog displays `result.error`.
    if (missing) void runCell(client, slug, spec, chart.query).catch(() => {});
  }, [missing, client, slug, spec, chart.query]);
  // Until the user chooses a chart type, suggest one from the columns.
  useEffect(() => {
    if (chosen || !columns) return;
    const now = shapeOf(columns);
    setChart((old) => ({ ...old, ...appearanceOf(suggestKind(now), now, old.display) }));
  }, [chosen, columns]);

  const named = chartSpecOf('chart', chart);
  return (
    <>
      <div className="builder">
        <div className="builder-side scroll">
          <fieldset>
            <legend>Source cell</legend>
            {source}
            <input
              className="field"
              aria-label="Chart title"
              placeholder="Title"
              maxLength={200}
              value={chart.title ?? ''}
              onChange={({ target: { value } }) => setChart((old) => ({ ...old, title: value }))}
            />
          </fieldset>
          <KindPicker
            isAvailable={(kind) => kind.fits(shape)}
            kind={kindOf(chart)}
            onChoose={(kind) => change(appearanceOf(kind, shape, chart.display))}
          />
          <ColumnsPanel chart={named} columns={columns ?? []} onChange={change} />
          <OptionsPanel
            chart={named}
            columns={columns ?? []}
            rows={result.data?.rows}
            filters={[]}
            onChange={change}
          />
        </div>
        <div className="chart-preview">
          {result.data && <ResultChart spec={named} result={result.data} notebook={spec} />}
          {result.isFetching && !result.data && <Loading label={`Running ${chart.query}`} />}
          {result.error && !result.isFetching && <ErrorNote error={result.error} />}
        </div>
      </div>
      {footer(chart)}
    </>
  );
}
