import { useEffect, useMemo, useRef, useState } from 'react';
import { tokensOf, useTheme } from '../../ui/theme.ts';
import { buildOption, summary } from './build.ts';
import { ChartFrame } from './ChartFrame.tsx';
import { useEngine, useFailure, useSize } from './chartHooks.ts';
import { shownColors } from './colors.ts';
import { type MarkListener, plannedSelection } from './mark.ts';
import type { ChartInput } from './option.ts';
import { planChart } from './plan.ts';
import { scheduleRender, trackVisibility } from './renderQueue.ts';
import { useColorMemory } from './SeriesColorScope.tsx';
import { useCanvasMarks } from './useCanvasMarks.ts';

interface ChartCanvasProps extends Pick<ChartInput, 'spec' | 'data' | 'isSelected' | 'unfiltered'> {
  onMark?: MarkListener | undefined;
  /** Called after each render, with its duration in milliseconds. */
  onRendered?: ((millis: number) => void) | undefined;
}

/** A chart rendered by ECharts. Arrow keys move between its marks, and Enter selects one. */
export function ChartCanvas({ spec, data, isSelected, unfiltered, onMark, onRendered }: ChartCanvasProps) {
  const frame = useRef<HTMLDivElement>(null);
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const fail = useFailure();
  const engine = useEngine(spec, data, fail);
  // Plan for the size of the whole frame, including the notices. Using only the space that the notices leave
  // could loop, because the plan determines the notices.
  const viewport = useSize(frame);
  // Plan only once the engine has loaded, because it includes the planning code for maps.
  const plan = useMemo(
    () => (engine && viewport ? planChart(spec, data, viewport) : null),
    [engine, spec, data, viewport],
  );
  const theme = useTheme();
  const colors = useColorMemory();
  const [rendered, setRendered] = useState(false);
  const { drawing, listen, onKeyDown, current } = useCanvasMarks(onMark);
  const clickable = onMark !== undefined;
  const reportRendered = useRef(onRendered);
  reportRendered.current = onRendered;

  useEffect(() => {
    const untrack = box.current && trackVisibility(box.current);
    return () => {
      untrack?.();
      drawing.current?.chart.dispose();
      drawing.current = null;
    };
  }, [drawing]);

  useEffect(() => {
    const element = box.current;
    if (!engine || !element || !plan || !size?.width || !size.height) return;
    shownColors.set(data, colors);
    const render = () => {
      const started = performance.now();
      const option = buildOption({
        spec: plan.spec,
        data: plan.data,
        isSelected: isSelected && plannedSelection(plan, data.rows, isSelected),
        unfiltered: unfiltered && planChart(spec, unfiltered).data,
        tokens: tokensOf(theme),
        dark: theme === 'dark',
        colors,
        clickable,
        ...size,
      });
      if (!option) return;
      const chart = drawing.current?.chart ?? engine.init(element, null, { renderer: 'canvas', ...size });
      if (!drawing.current) listen(chart);
      drawing.current = { chart, plan, option };
      if (chart.getWidth() !== size.width || chart.getHeight() !== size.height) chart.resize(size);
      chart.setOption(option, { notMerge: true });
      reportRendered.current?.(performance.now() - started);
      setRendered(true);
    };
    return scheduleRender(element, () => {
      try {
        render();
      } catch (error) {
        fail(error);
      }
    });
  }, [
    engine,
    size,
    plan,
    spec,
    data,
    isSelected,
    unfiltered,
    theme,
    colors,
    clickable,
    drawing,
    listen,
    fail,
  ]);

  const label = useMemo(() => summary(plan?.spec ?? spec, plan?.data ?? data), [spec, plan, data]);

  return (
    <ChartFrame ref={frame} plan={plan}>
      <div
        className="chart"
        role="img"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: arrow keys move between the marks.
        tabIndex={0}
        aria-label={label}
        data-drawn={rendered}
        onKeyDown={onKeyDown}
        onBlur={() => drawing.current?.chart.dispatchAction({ type: 'hideTip' })}
      >
        <div ref={box} style={{ position: 'absolute', inset: 0 }} />
      </div>
      <span className="sr" aria-live="polite">
        {current}
      </span>
    </ChartFrame>
  );
}
