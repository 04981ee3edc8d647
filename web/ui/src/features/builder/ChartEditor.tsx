import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { ChartBuilder, UndoButtons } from './ChartBuilder.tsx';
import { contextOf } from './context.ts';
import { DashboardOptions } from './DashboardOptions.tsx';
import { draftOf } from './draft.ts';
import { useBuilder } from './useBuilder.ts';

interface ChartEditorProps {
  chart: ChartSpec;
  isNew: boolean;
  /** Empty for a new dashboard. */
  slug: string;
  spec: DashboardSpec;
  onDone: (chart: ChartSpec) => void;
  onCancel: () => void;
}

/** Opens one chart of a dashboard in the chart builder, replacing the dashboard editor. */
export function ChartEditor({ chart, isNew, slug, spec, onDone, onCancel }: ChartEditorProps) {
  const builder = useBuilder(() => draftOf(chart, isNew), contextOf(spec));
  // Opening a chart converts the SQL of an earlier builder, but only a change stores the conversion.
  const done = () => builder.hasQuery && (builder.undo || isNew ? onDone(builder.chart) : onCancel());
  useHotkeys([{ keys: 'ctrl+s', description: 'Apply changes', run: done, inInputs: true }]);
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <span>{spec.title}</span>
          <span className="sep">/</span>
          <h1>{isNew ? 'New chart' : chart.title || chart.name}</h1>
        </div>
        <span className="grow" />
        <UndoButtons builder={builder} />
        <button type="button" className="btn" onClick={onCancel}>
          Cancel
        </button>
        <button type="button" className="btn primary" disabled={!builder.hasQuery} onClick={done}>
          {isNew ? 'Add to dashboard' : 'Done'}
        </button>
      </header>
      <ChartBuilder builder={builder} filters={spec.filters ?? []}>
        <DashboardOptions builder={builder} slug={slug} spec={spec} />
      </ChartBuilder>
    </>
  );
}
