import type { ReactNode } from 'react';
import type { ChartSpec, DashboardSpec, LayoutItem } from '../../api/types.ts';
import { Markdown } from '../../ui/Markdown.tsx';
import { layoutOn, narrowWidths } from '../dashboard-model/layout.ts';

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
  const items = layoutOn(spec, tab);
  const narrow = narrowWidths(items);
  const isNumber = (item: LayoutItem | undefined) =>
    spec.charts.some(({ name, type }) => name === item?.chart && type === 'BigNumber');
  /** Whether two numbers touch in one row, and therefore form a strip. */
  const joins = (left: LayoutItem | undefined, right: LayoutItem | undefined) =>
    left &&
    right &&
    left.y === right.y &&
    left.h === right.h &&
    left.x + left.w === right.x &&
    isNumber(left) &&
    isNumber(right);
  return (
    <div className="dashboard-grid">
      {items.map((item, i) => {
        const chart = spec.charts.find((c) => c.name === item.chart);
        if (!chart) return null;
        const position = {
          '--x': item.x + 1,
          '--y': item.y + 1,
          '--w': item.w,
          '--h': item.h,
          '--narrow': narrow[i],
        } as React.CSSProperties;
        return (
          <div
            key={item.chart}
            className={`dashboard-item${joins(items[i - 1], item) ? ' after-number' : ''}${joins(item, items[i + 1]) ? ' before-number' : ''}`}
            style={position}
          >
            {chart.type === 'Text' ? <TextCard chart={chart} /> : children(chart)}
          </div>
        );
      })}
    </div>
  );
}
