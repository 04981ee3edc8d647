import type { ChartSpec, DashboardSpec, LayoutItem } from '../../api/types.ts';
import { arrange, bottomOf, COLUMNS, isNumber, isText, sizeOf } from './arrange.ts';

/** The height of a gap that a chart may fill, relative to its default height. */
const FILL = { min: 0.75, max: 1.75 };
const NARROW_COLUMNS = 6;

/** The reading order, which determines the tab order and the stacking on narrow screens. */
const sorted = (items: LayoutItem[]) => [...items].sort((a, b) => a.y - b.y || a.x - b.x);

export const sharesColumn = (a: Pick<LayoutItem, 'x' | 'w'>, b: LayoutItem) =>
  a.x < b.x + b.w && b.x < a.x + a.w;

/** Moves every chart up as far as there is room, as the editor's grid does. */
function compact(items: LayoutItem[]): LayoutItem[] {
  const placed: LayoutItem[] = [];
  for (const item of sorted(items))
    placed.push({ ...item, y: bottomOf(placed.filter((other) => sharesColumn(item, other))) });
  return placed;
}

/** Returns the first gap between charts that suits another chart, which then fills all of it. */
function findGap(items: LayoutItem[], chart: ChartSpec): LayoutItem | undefined {
  const size = sizeOf(chart);
  const edges = (ends: number[]) => [...new Set([0, ...ends])].sort((a, b) => a - b);
  for (const y of edges(items.map((item) => item.y + item.h))) {
    const beside = items.filter((item) => item.y <= y && y < item.y + item.h);
    for (const x of edges(beside.map((item) => item.x + item.w))) {
      const w = Math.min(COLUMNS, ...beside.filter((item) => item.x + item.w > x).map((item) => item.x)) - x;
      const below = items.filter((item) => item.y > y && sharesColumn({ x, w }, item));
      const h = Math.min(bottomOf(items), ...below.map((item) => item.y)) - y;
      if (w >= size.w && h >= size.h * FILL.min && h <= size.h * FILL.max)
        return { chart: chart.name, x, y, w, h };
    }
  }
  return undefined;
}

/** Returns the row below the texts and numbers with which a layout starts; 0 if charts stand beside them. */
function headEnd(items: LayoutItem[], charts: ChartSpec[]): number {
  const body = charts.filter((chart) => !isNumber(chart) && !isText(chart)).map(({ name }) => name);
  const y = Math.min(
    bottomOf(items),
    ...items.filter((item) => body.includes(item.chart)).map((item) => item.y),
  );
  return items.some((item) => item.y < y && y < item.y + item.h) ? 0 : y;
}

/**
 * Returns a position for every chart. Charts in `layout` retain their sizes and their order. The others fill
 * its gaps, or else form full rows: numbers above its charts, and the rest below.
 */
export function completeLayout(charts: ChartSpec[], layout: LayoutItem[]): LayoutItem[] {
  const placed = compact(layout.filter((item) => charts.some((chart) => chart.name === item.chart)));
  if (placed.length === 0) return arrange(charts);
  const rest: ChartSpec[] = [];
  for (const chart of charts.filter(({ name }) => !layout.some((item) => item.chart === name))) {
    const gap = findGap(placed, chart);
    if (gap) placed.push(gap);
    else rest.push(chart);
  }
  const top = headEnd(placed, charts);
  const numbers = arrange(rest.filter(isNumber), top);
  const shift = Math.max(0, bottomOf(numbers) - top);
  const upper = [...numbers, ...placed.map((item) => (item.y < top ? item : { ...item, y: item.y + shift }))];
  const others = rest.filter((chart) => !isNumber(chart));
  return sorted(compact([...upper, ...arrange(others, bottomOf(upper))]));
}

/** Returns the tab of a chart; an empty string if the dashboard has no tabs. */
export const tabOf = (spec: DashboardSpec, chart: ChartSpec | undefined) =>
  chart?.tab ?? spec.tabs?.[0]?.name ?? '';

export const chartsOn = (spec: DashboardSpec, tab: string) =>
  spec.charts.filter((chart) => tabOf(spec, chart) === tab);

/** Returns the positions of one tab's charts, including those missing from the layout. */
export const layoutOn = (spec: DashboardSpec, tab: string) =>
  completeLayout(chartsOn(spec, tab), spec.layout ?? []);

/** Converts a width in the twelve-column grid to the six-column grid of narrow screens. */
export const narrowWidth = (w: number) => (w >= 8 ? 6 : w >= 4 ? 3 : 2);

/** Returns the width of each item in the six-column grid of narrow screens, in which every row is full. */
export function narrowWidths(items: LayoutItem[]): number[] {
  const rows: LayoutItem[][] = [];
  for (const item of items) {
    const row = rows.at(-1) ?? [];
    const used = row.reduce((sum, other) => sum + narrowWidth(other.w), narrowWidth(item.w));
    if (row[0]?.h === item.h && used <= NARROW_COLUMNS) row.push(item);
    else rows.push([item]);
  }
  return rows.flatMap((row) => row.map(() => NARROW_COLUMNS / row.length));
}
