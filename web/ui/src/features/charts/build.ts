import type { ChartSpec } from '../../api/types.ts';
import { barOption } from './barOption.ts';
import { encoded, measureName, numberAt, type ResultData, withUnit } from './data.ts';
import { histogramOption } from './histogramOption.ts';
import { tooltipLabel } from './incomplete.ts';
import { lineOption } from './lineOption.ts';
import type { ChartInput, Option } from './option.ts';
import { heatMapOption, pieOption, scatterOption } from './otherOptions.ts';

type Builders = Partial<Record<ChartSpec['type'], (input: ChartInput) => Option>>;

const BUILDERS: Builders = {
  TimeSeries: lineOption,
  Line: lineOption,
  Area: lineOption,
  Bar: barOption,
  Histogram: histogramOption,
  HeatMap: heatMapOption,
  Scatter: scatterOption,
  Pie: pieOption,
};

/** Chart types whose code is loaded lazily, only by pages that use them. */
const MORE: ChartSpec['type'][] = ['BoxPlot', 'Calendar', 'Funnel', 'Gauge', 'Sankey', 'Treemap'];
const MAPS: ChartSpec['type'][] = ['PointMap', 'RegionMap'];

export const addBuilders = (more: Builders) => Object.assign(BUILDERS, more);

/** Returns the code chunk that renders a chart type. */
export const engineOf = (type: ChartSpec['type']) =>
  MAPS.includes(type) ? 'map' : MORE.includes(type) ? 'more' : 'usual';

/** Builds the ECharts option of a chart; null for types that do not use ECharts. */
export const buildOption = (input: ChartInput): Option | null => BUILDERS[input.spec.type]?.(input) ?? null;

export const usesECharts = (type: ChartSpec['type']) => type in BUILDERS || engineOf(type) !== 'usual';

/** Describes a chart for screen readers: its measure, number of points, minimum and maximum. */
export function summary(spec: ChartSpec, data: ResultData): string {
  const e = encoded(spec, data);
  const y = spec.encoding?.value ? e.value : (e.y[0] ?? -1);
  const title = spec.title ?? spec.name;
  if (data.rows.length === 0) return `${title}: no rows.`;
  if (spec.type === 'Gauge' && !spec.encoding?.x) {
    const [first = []] = data.rows;
    const target = numberAt(first, e.compare) ?? spec.display?.gauge?.target ?? null;
    const of = target === null ? '' : ` of a target of ${withUnit(spec, target)}`;
    return `${title}. ${measureName(data, y)}: ${withUnit(spec, numberAt(first, y))}${of}.`;
  }
  let low = data.rows[0] ?? [];
  let high = low;
  for (const row of data.rows) {
    const value = numberAt(row, y);
    if (value === null) continue;
    if (value < (numberAt(low, y) ?? Infinity)) low = row;
    if (value > (numberAt(high, y) ?? -Infinity)) high = row;
  }
  const point = (row: unknown[]) => `${withUnit(spec, numberAt(row, y))} at ${tooltipLabel(data, row, e.x)}`;
  const count = `${data.rows.length} ${data.rows.length === 1 ? 'point' : 'points'}`;
  return `${title}. ${measureName(data, y)}, ${count}. Lowest ${point(low)}, highest ${point(high)}.`;
}
