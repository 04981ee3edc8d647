import type { ECharts } from 'echarts/core';
import { useEffect, useMemo, useRef, useState } from 'react';
import { tokensOf, useTheme } from '../../ui/theme.ts';
import { buildOption, loadEngine, summary } from './build.ts';
import { ChartFrame } from './ChartFrame.tsx';
import type { ChartInput } from './option.ts';
import { planChart } from './plan.ts';

type ChartContent = Pick<ChartInput, 'spec' | 'data' | 'selected' | 'unfiltered'>;

interface ChartCanvasProps extends ChartContent {
  /** Called with the row index of the selected mark. */
  onMark?: ((row: number) => void) | undefined;
  /** Called after each render, with its duration in milliseconds. */
  onRendered?: ((millis: number) => void) | undefined;
}

interface Size {
  width: number;
  height: number;
}

/** Observes the size of an element. Measuring it directly would force a layout for each chart. */
function useSize(box: React.RefObject<HTMLDivElement | null>): Size | null {
  const [size, setSize] = useState<Size | null>(null);
  useEffect(() => {
    const element = box.current;
    if (!element) return;
    const observer = new ResizeObserver(([entry]) => {
      if (!entry) return;
      const width = Math.round(entry.contentRect.width);
      const height = Math.round(entry.contentRect.height);
      setSize((old) => (old?.width === width && old.height === height ? old : { width, height }));
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [box]);
  return size;
}

function useChart(
  box: React.RefObject<HTMLDivElement | null>,
  size: Size | null,
  type: ChartInput['spec']['type'],
): ECharts | null {
  const [chart, setChart] = useState<ECharts | null>(null);
  const latest = useRef(size);
  latest.current = size;
  // Once the chart has been visible, retain the instance, so that hiding it does not recreate it.
  const seen = useRef(false);
  seen.current ||= size !== null && size.width > 0 && size.height > 0;
  const visible = seen.current;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of engine remounts this component.
  useEffect(() => {
    let instance: ECharts | undefined;
    let disposed = false;
    void loadEngine(type).then(({ init }) => {
      if (!visible || disposed || !box.current) return;
      instance = init(box.current, null, { renderer: 'canvas', ...latest.current });
      setChart(instance);
    });
    return () => {
      disposed = true;
      instance?.dispose();
    };
  }, [box, visible]);
  return chart;
}

/** A chart rendered by ECharts. Arrow keys move between its points, and Enter selects one. */
export function ChartCanvas({ spec, data, selected, unfiltered, onMark, onRendered }: ChartCanvasProps) {
  const frame = useRef<HTMLDivElement>(null);
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const chart = useChart(box, size, spec.type);
  // Plan for the size of the whole frame, including the notices. Using only the space that the notices leave
  // could loop, because the plan determines the notices.
  const viewport = useSize(frame);
  // Plan only once `chart` exists, because the planning code for maps is loaded lazily with the chart engine.
  const plan = useMemo(
    () => (chart && viewport ? planChart(spec, data, viewport) : null),
    [chart, spec, data, viewport],
  );
  const theme = useTheme();
  const [rendered, setRendered] = useState(false);
  const at = useRef(-1);
  const choose = (row: number | undefined) => {
    const source = plan?.sourceRows[row ?? -1] ?? -1;
    if (source >= 0) onMark?.(source);
  };
  const calls = useRef({ choose, onDrawn: onRendered });
  calls.current = { choose, onDrawn: onRendered };

  useEffect(() => {
    if (!chart || !plan || !size?.width || !size.height) return;
    const started = performance.now();
    const option = buildOption({
      spec: plan.spec,
      data: plan.data,
      selected,
      unfiltered,
      tokens: tokensOf(theme),
      dark: theme === 'dark',
      ...size,
    });
    if (!option) return;
    if (chart.getWidth() !== size.width || chart.getHeight() !== size.height) chart.resize(size);
    chart.setOption(option, { notMerge: true });
    calls.current.onDrawn?.(performance.now() - started);
    setRendered(true);
  }, [chart, size, plan, selected, unfiltered, theme]);

  useEffect(() => {
    if (!chart) return;
    const click = (event: { data?: unknown }) =>
      calls.current.choose((event.data as { row?: number } | undefined)?.row);
    chart.on('click', click as (event: unknown) => void);
    return () => {
      if (!chart.isDisposed()) chart.off('click', click);
    };
  }, [chart]);

  const points = () => {
    const option = chart?.getOption() as
      | { series?: { data?: { row?: number }[]; silent?: boolean }[] }
      | undefined;
    const series =
      option?.series?.findIndex((s) => !s.silent && s.data?.some((d) => d?.row !== undefined)) ?? -1;
    return { series, data: option?.series?.[series]?.data ?? [] };
  };
  const handleKeyDown = (event: React.KeyboardEvent) => {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (!chart || (!step && event.key !== 'Enter')) return;
    const { series, data: marks } = points();
    if (event.key === 'Enter') {
      choose(marks[at.current]?.row);
      return;
    }
    event.preventDefault();
    at.current = Math.min(Math.max(at.current + (step ?? 0), 0), marks.length - 1);
    chart.dispatchAction({ type: 'showTip', seriesIndex: series, dataIndex: at.current });
  };

  return (
    <ChartFrame ref={frame} notices={plan?.notices ?? []}>
      <div
        className="chart"
        role="img"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: arrow keys move between the points.
        tabIndex={0}
        aria-label={summary(spec, plan?.data ?? data)}
        data-drawn={rendered}
        onKeyDown={handleKeyDown}
        onBlur={() => chart?.dispatchAction({ type: 'hideTip' })}
      >
        <div ref={box} style={{ position: 'absolute', inset: 0 }} />
      </div>
    </ChartFrame>
  );
}
