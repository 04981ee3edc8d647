import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { ChartBuilder } from './ChartBuilder.tsx';
import { useBuilder } from './useBuilder.ts';

interface ChartEditorProps {
  chart: ChartSpec;
  isNew: boolean;
  spec: DashboardSpec;
  onDone: (chart: ChartSpec) => void;
  onCancel: () => void;
}

/** Opens one chart of a dashboard in the chart builder, replacing the dashboard editor. */
export function ChartEditor({ chart, isNew, spec, onDone, onCancel }: ChartEditorProps) {
  const builder = useBuilder(chart, spec.namespace, isNew);
  const done = () => onDone(builder.chart);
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
        <button type="button" className="btn" onClick={onCancel}>
          Cancel
        </button>
        <button type="button" className="btn primary" disabled={!builder.chart.sql} onClick={done}>
          {isNew ? 'Add to dashboard' : 'Done'}
        </button>
      </header>
      <ChartBuilder builder={builder} filters={spec.filters ?? []} />
    </>
  );
}
