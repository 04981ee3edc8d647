import { percent } from '../../ui/format.ts';
import { colorsInOrder, valueColors } from './colors.ts';
import { encoded, formatted, numberAt, withUnit } from './data.ts';
import { specOf, styleOf } from './measures.ts';
import { type ChartInput, measureAxis, textColorOn } from './option.ts';
import type { PlottedSeries } from './seriesLayout.ts';

/** The opacity of the bars of a previous period. */
const PREVIOUS_OPACITY = 0.45;

/** The opacity of a measure behind its moving average, and of the marks of an incomplete period. */
export const LIGHTER = 0.4;

/** Returns the color of each series. A previous period and a moving average have the color of their measure. */
export function seriesColors(input: ChartInput, series: PlottedSeries[]): string[] {
  const { spec, data, tokens: t } = input;
  const at = encoded(spec, data).series;
  const given = (s: PlottedSeries) => styleOf(spec, data, s.y)?.color;
  // The faint bars of a time series have the color of the first line.
  const leaderOf = (s: PlottedSeries) =>
    given(s) ? undefined : series[s.faint && !s.averaged ? 1 : s.current];
  const leaders = series.filter((s) => !leaderOf(s) || (s.faint && series[1]?.previous));
  const colors =
    at >= 0
      ? valueColors(
          input,
          at,
          leaders.map(({ name }) => name),
        )
      : colorsInOrder(t, leaders.map(given));
  const colorOf = (s: PlottedSeries | undefined): string =>
    s ? (colors[leaders.indexOf(s)] ?? colorOf(leaderOf(s))) : '';
  return series.map(colorOf);
}

/** Builds the primary value axis, followed by the secondary one if a series uses it. */
export function valueAxes(input: ChartInput, series: PlottedSeries[]) {
  const { spec } = input;
  const hasRange = (spec.display?.secondaryAxis?.min ?? spec.display?.secondaryAxis?.max) !== undefined;
  const sides = series.some((s) => s.secondary) ? [false, true] : [false];
  return sides.map((secondary) => {
    const own = series.filter((s) => s.secondary === secondary);
    return {
      ...measureAxis(
        input,
        own.map((s) => s.y),
        secondary ? spec.display?.secondaryAxis : spec.display?.yAxis,
      ),
      // The axis of a line chart fits its values; bars and areas start at zero.
      scale: spec.type === 'Line' && own.every((s) => s.mark === 'Line'),
      ...(secondary && { position: 'right', alignTicks: !hasRange, splitLine: { show: false } }),
    };
  });
}

/** Formats the value of a mark for a tooltip. In a 100% stack, its share comes first. */
export function markText({ spec, data }: ChartInput, s: PlottedSeries, row: number): string {
  const amount = withUnit(specOf(spec, data, s.y), numberAt(data.rows[row] ?? [], s.y));
  const share = spec.display?.percent ? s.points.get(row)?.value : undefined;
  return `${s.name}: ${share === undefined ? amount : `${percent(share)} (${amount})`}`;
}

/** A stack segment that is smaller than this fraction of the highest stack has no room for a label. */
const LABELED_SHARE_MIN = 0.05;

/** Builds the data labels of a series, if the chart has them. Labels that would overlap are hidden. */
export function dataLabels(input: ChartInput, all: PlottedSeries[], s: PlottedSeries, color: string) {
  const { spec, data, tokens: t } = input;
  if (!spec.display?.labels) return {};
  const inside = s.mark === 'Bar' && s.stack !== undefined;
  const own = specOf(spec, data, s.y);
  let highest = 0;
  for (const other of all.filter(({ stack }) => inside && stack === s.stack))
    for (const { end } of other.points.values()) highest = Math.max(highest, Math.abs(end));
  const formatter = (p: { data: { row?: number } }) => {
    const value = s.points.get(p.data.row ?? -1)?.value;
    if (value === undefined || Math.abs(value) < highest * LABELED_SHARE_MIN) return '';
    return spec.display?.percent ? percent(value, 0) : formatted(own, value, true);
  };
  const outside = spec.type === 'Bar' && spec.horizontal ? 'right' : 'top';
  return {
    label: {
      show: true,
      position: inside ? 'inside' : outside,
      fontSize: 11,
      color: inside && !s.previous ? textColorOn(color) : t['text-2'],
      // A line's label may lie on a bar, so it needs a background.
      ...(s.mark === 'Line' && { backgroundColor: t.surface, padding: [1, 2], borderRadius: 2 }),
      formatter,
    },
    labelLayout: { hideOverlap: true },
  };
}

export const lineStyle = (s: PlottedSeries, color: string) =>
  s.previous ? { color, width: 1.5, type: [4, 3] } : { color, width: s.averaged ? 1.5 : 2 };

/** Returns the opacity of a series' bars, which its legend entry shares. */
export const opacityOf = (s: PlottedSeries) => (s.previous ? PREVIOUS_OPACITY : s.averaged ? LIGHTER : 1);

/** Returns the legend entry of a series. */
export const legendEntry = (s: PlottedSeries) => ({ name: s.name, itemStyle: { opacity: opacityOf(s) } });
