import ReactGridLayout, { useContainerWidth } from 'react-grid-layout';
import type { ChartSpec, DashboardSpec, LayoutItem } from '../../api/types.ts';
import { COLUMNS } from '../dashboard-model/arrange.ts';
import { layoutOn } from '../dashboard-model/layout.ts';
import { withLayout } from '../dashboard-model/spec.ts';
import { EditCard } from './EditCard.tsx';
import { fromGrid, layoutAfterKey, toGrid } from './gridLayout.ts';

/**
 * The height of a grid row. It must match the CSS of `.dashboard-grid`, so that a dashboard looks the same in
 * the editor and on its page.
 */
const ROW_PX = 8;
const GAP_PX = 12;
/** Below this width, charts are stacked and cannot be moved. */
const NARROW_PX = 640;

export interface CardActions {
  onEdit: (chart: ChartSpec) => void;
  onDuplicate: (chart: ChartSpec) => void;
  onRemove: (chart: ChartSpec) => void;
  /** Moves the chart to another tab. */
  onTab: (chart: ChartSpec, tab: string) => void;
}

interface EditGridProps extends CardActions {
  slug: string;
  spec: DashboardSpec;
  stored: DashboardSpec | null;
  tab: string;
  onChange: (spec: DashboardSpec) => void;
}

const key = (items: LayoutItem[]) =>
  JSON.stringify(
    [...items].sort((a, b) => a.chart.localeCompare(b.chart)).map((i) => [i.chart, i.x, i.y, i.w, i.h]),
  );

/** The default handles add three tab stops to each card, which can already be resized by keyboard. */
const resizeHandle = (axis: string, ref: React.Ref<HTMLElement>) => (
  <span ref={ref} className={`react-resizable-handle react-resizable-handle-${axis}`} />
);

/** The editable grid of one tab. Cards are dragged by the header and resized at the edges, or by keyboard. */
export function EditGrid({ slug, spec, stored, tab, onChange, ...actions }: EditGridProps) {
  const { width, containerRef, mounted } = useContainerWidth();
  const items = layoutOn(spec, tab);
  const applyLayout = (next: LayoutItem[]) => {
    if (key(next) !== key(items)) onChange(withLayout(spec, tab, next));
  };
  const card = (item: LayoutItem) => {
    const chart = spec.charts.find((other) => other.name === item.chart);
    if (!chart) return null;
    const move = (event: React.KeyboardEvent) => {
      if (!event.altKey) return;
      const next = layoutAfterKey(items, chart.name, event.key, event.shiftKey);
      if (!next) return;
      event.preventDefault();
      applyLayout(next);
    };
    return <EditCard slug={slug} spec={spec} stored={stored} chart={chart} onKeyDown={move} {...actions} />;
  };
  return (
    <div ref={containerRef} className="edit-grid">
      {mounted && width >= NARROW_PX && (
        <ReactGridLayout
          width={width}
          layout={toGrid(items)}
          gridConfig={{
            cols: COLUMNS,
            rowHeight: ROW_PX,
            margin: [GAP_PX, GAP_PX],
            containerPadding: [0, 0],
          }}
          dragConfig={{ handle: '.card-head', cancel: 'button, input, .pop' }}
          resizeConfig={{ handles: ['se', 's', 'e'], handleComponent: resizeHandle }}
          onDragStop={(layout) => applyLayout(fromGrid(layout))}
          onResizeStop={(layout) => applyLayout(fromGrid(layout))}
        >
          {items.map((item) => (
            <div key={item.chart} className="edit-item">
              {card(item)}
            </div>
          ))}
        </ReactGridLayout>
      )}
      {mounted && width < NARROW_PX && (
        <div className="dashboard-grid">
          {items.map((item) => (
            <div
              key={item.chart}
              className="dashboard-item"
              style={{ '--h': item.h, '--narrow': 6 } as React.CSSProperties}
            >
              {card(item)}
            </div>
          ))}
        </div>
      )}
    </div>
  );
}
