import { exact } from '../../ui/format.ts';
import { encoded, formatted, numberAt, type RenderSpec } from './data.ts';
import { specOf } from './measures.ts';
import type { AxisOptions } from './option.ts';
import { counted, type PlanState, resultOf } from './planRows.ts';
import { layOutSeries } from './seriesLayout.ts';

/** The shares of a 100% stack can add up to slightly more than 1. */
const TOLERANCE = 1e-9;

interface AxisValues {
  name: string;
  options: AxisOptions | undefined;
  values: (number | null)[];
  write: (value: number) => string;
  /** Whether the axis has bars, whose lengths are compared. */
  bars: boolean;
}

function axesOf(state: PlanState): AxisValues[] {
  const { spec } = state;
  const data = resultOf(state);
  const e = encoded(spec, data);
  const { xAxis, yAxis, secondaryAxis, percent } = spec.display ?? {};
  const cells = (columns: number[]) => columns.flatMap((at) => data.rows.map((row) => numberAt(row, at)));
  const writer = (at: number) => (value: number) => {
    const own: RenderSpec = percent ? { ...spec, format: { kind: 'Percent' } } : specOf(spec, data, at);
    const isPlain = (own.format?.kind ?? 'Number') === 'Number' && !own.format?.compact;
    return isPlain ? exact(value) : formatted(own, value);
  };
  const x = { name: 'X axis', options: xAxis, values: cells([e.x]), write: String, bars: false };
  if (!['Bar', 'Line', 'Area', 'TimeSeries'].includes(spec.type)) {
    const values = cells(spec.type === 'BoxPlot' ? e.y : e.y.slice(0, 1));
    const bars = spec.type === 'Histogram';
    return [x, { name: 'Y axis', options: yAxis, values, write: bars ? exact : writer(e.value), bars }];
  }
  const series = layOutSeries(spec, data);
  const side = (name: string, options: AxisOptions | undefined, secondary: boolean): AxisValues => {
    const own = series.filter((s) => s.secondary === secondary);
    const values = own.flatMap((s) => [...s.points.values()].map(({ end }) => end));
    return { name, options, values, write: writer(own[0]?.y ?? -1), bars: own.some((s) => s.mark === 'Bar') };
  };
  return [x, side('Y axis', yAxis, false), side('secondary axis', secondaryAxis, true)];
}

/** Adds a notice for each fixed axis range that hides marks or shortens bars. */
export function reportRanges(state: PlanState) {
  const { xAxis, yAxis, secondaryAxis } = state.spec.display ?? {};
  if ([xAxis, yAxis, secondaryAxis].every((axis) => axis?.min == null && axis?.max == null)) return;
  for (const { name, options, values, write, bars } of axesOf(state)) {
    const { min = -Infinity, max = Infinity } = options ?? {};
    const numbers = values.filter((value) => value !== null);
    const above = numbers.filter((value) => value > max + Math.abs(max) * TOLERANCE).length;
    const below = numbers.filter((value) => value < min).length;
    if (above > 0)
      state.notices.push(`The ${name} ends at ${write(max)} and cuts off ${counted(above, 'value')}.`);
    if (below > 0)
      state.notices.push(`The ${name} starts at ${write(min)} and cuts off ${counted(below, 'value')}.`);
    else if (bars && min > 0) state.notices.push(`The bars start at ${write(min)}, not at zero.`);
  }
}
