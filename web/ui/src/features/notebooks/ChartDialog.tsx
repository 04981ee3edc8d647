import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { ChartSpec, NotebookCell, NotebookSpec } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { ColumnsPanel } from '../builder/ColumnsPanel.tsx';
import { KindPicker } from '../builder/KindPicker.tsx';
import { appearanceOf, kindOf, shapeOf, suggestKind } from '../builder/kinds.ts';
import { OptionsPanel } from '../builder/OptionsPanel.tsx';
import { applicableDisplay } from '../charts/display.ts';
import { ResultChart } from './ResultChart.tsx';
import { runCell, useResult } from './results.ts';

type CellChart = NonNullable<NotebookCell['chart']>;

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

/** Configures the chart of a query cell's result, with a preview. */
export function ChartDialog({
  slug,
  spec,
  chart: initial,
  isNew,
  queries,
  onDone,
  onClose,
}: ChartDialogProps) {
  const client = useQueryClient();
  const [chart, setChart] = useState(initial);
  const [chosen, setChosen] = useState(!isNew);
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

  const named = { ...chart, name: 'chart' };
  return (
    <Dialog label="Chart" className="chart-dialog" onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">{isNew ? 'New chart' : chart.title || 'Chart'}</h2>
      </div>
      <div className="builder">
        <div className="builder-side scroll">
          <fieldset>
            <legend>Source cell</legend>
            <select
              className="field"
              aria-label="Cell"
              value={chart.query}
              onChange={(event) => {
                setChart({ query: event.target.value, type: 'Table', title: chart.title });
                setChosen(false);
              }}
            >
              {queries.map((query) => (
                <option key={query}>{query}</option>
              ))}
            </select>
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
      <div className="dialog-foot">
        <button type="button" className="btn" onClick={onClose}>
          Cancel
        </button>
        <button type="button" className="btn primary" onClick={() => onDone(chart)}>
          {isNew ? 'Add chart' : 'Done'}
        </button>
      </div>
    </Dialog>
  );
}
