import type { ChartSpec, DashboardSpec, LayoutItem } from '../../api/types.ts';

const HALF = 6;
const BIG_NUMBER_ROWS = 5;
const CHART_ROWS = 17;

/**
 * Returns a position for every chart. Charts missing from the layout are appended below, in default sizes.
 */
export function completeLayout(charts: ChartSpec[], layout: LayoutItem[]): LayoutItem[] {
  const known = layout.filter((item) => charts.some((chart) => chart.name === item.chart));
  const rest = charts.filter((chart) => !known.some((item) => item.chart === chart.name));
  let y = Math.max(0, ...known.map((item) => item.y + item.h));
  let x = 0;
  let tallest = 0;
  const added = rest.map((chart) => {
    const isBigNumber = chart.type === 'BigNumber';
    const w = isBigNumber ? HALF / 2 : HALF;
    const h = isBigNumber ? BIG_NUMBER_ROWS : CHART_ROWS;
    if (x + w > 12) {
      x = 0;
      y += tallest;
      tallest = 0;
    }
    const item = { chart: chart.name, x, y, w, h };
    x += w;
    tallest = Math.max(tallest, h);
    return item;
  });
  // Sort in reading order, which determines the tab order and the stacking on narrow screens.
  return [...known, ...added].sort((a, b) => a.y - b.y || a.x - b.x);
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
