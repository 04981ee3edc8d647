import type { ReactNode } from 'react';
import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import { Markdown } from '../../ui/Markdown.tsx';
import { layoutOn, narrowWidth } from '../dashboard-model/layout.ts';

function TextCard({ chart }: { chart: ChartSpec }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <section className="card text-card scroll" tabIndex={0} aria-label={chart.title ?? 'Text'}>
      <Markdown text={chart.text ?? ''} />
    </section>
  );
}

/** Props of the grid, which has twelve columns, or fewer on narrow screens. */
interface DashboardGridProps {
  spec: DashboardSpec;
  tab: string;
  children: (chart: ChartSpec) => ReactNode;
}

export function DashboardGrid({ spec, tab, children }: DashboardGridProps) {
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
