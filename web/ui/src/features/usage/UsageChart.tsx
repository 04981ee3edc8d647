import { useMemo, useState } from 'react';
import type { Usage } from '../../api/activity.ts';
import type { ChartSpec } from '../../api/types.ts';
import { ChartView } from '../charts/ChartView.tsx';
import { FilterSelect } from './ScopeFilters.tsx';

const MEASURES = {
  cpuSeconds: 'CPU seconds',
  cost: 'Cost',
  queries: 'Queries',
  bytesScanned: 'Bytes scanned',
};
type Measure = keyof typeof MEASURES;

/** Charts one measure by day. */
export function UsageChart({ usage }: { usage: Usage }) {
  const [chosen, setChosen] = useState<Measure>('cpuSeconds');
  const measure = chosen === 'cost' && !usage.price ? 'cpuSeconds' : chosen;
  const title = measure === 'cost' ? `Cost in ${usage.price?.currency}` : MEASURES[measure];
  const chart = useMemo(() => {
    const spec: ChartSpec = {
      name: 'usage',
      title: `${title} by day`,
      type: 'Bar',
      encoding: { x: 'Day', y: [title] },
      ...(measure === 'bytesScanned' && { format: { kind: 'Bytes' } }),
    };
    const columns = [
      { name: 'Day', type: 'DATE', nullable: false },
      { name: title, type: 'DOUBLE', nullable: false },
    ];
    return { spec, data: { columns, rows: usage.days.map((day) => [day.key, day.usage[measure]]) } };
  }, [usage, measure, title]);
  return (
    <section className="card" aria-label="Usage by day">
      <div className="card-head">
        <h2>{title} by day</h2>
        <span className="grow" />
        <FilterSelect
          label="Measure"
          value={measure}
          options={Object.entries(MEASURES).filter(([name]) => name !== 'cost' || usage.price)}
          onChange={(name) => setChosen(name as Measure)}
        />
      </div>
      <div className="usage-chart">
        <ChartView {...chart} />
      </div>
    </section>
  );
}
