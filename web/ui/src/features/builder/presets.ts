import type { StructuredQuery } from '../../api/structured.ts';
import type { ChartSpec } from '../../api/types.ts';
import { limitsCategories } from '../charts/plan.ts';
import { isSame } from '../resources/changes.ts';
import { patched } from '../structured-query/patch.ts';
import { dimensionName, measureName, plainMeasures } from './outputs.ts';

export type StructuredChart = ChartSpec & { structuredQuery: StructuredQuery };

const RANKING_LIMIT = 15;
const TREEMAP_LIMIT = 100;
const BOX_PLOT_LIMIT = 30;
/** Leaves the last color of the palette for Other. */
const TOP_COLORS = { count: 7 };

/** The order and limit with which a chart type starts. */
function orderOf({ type, horizontal, encoding: { x } = {}, structuredQuery: query }: StructuredChart) {
  const { dimensions = [], measures: [first] = [] } = query;
  const [lead] = dimensions.map(dimensionName);
  const none = { sort: undefined, limit: undefined };
  if (!lead || !first || type === 'PivotTable') return none;
  if (type === 'BigNumber') return { ...none, sort: [{ by: lead, descending: true }] };
  if (type === 'BoxPlot') return { ...none, limit: BOX_PLOT_LIMIT };
  const largest = [{ by: measureName(first), descending: true }];
  if (type === 'Treemap')
    return { sort: largest, limit: dimensions.length > 1 ? TREEMAP_LIMIT : RANKING_LIMIT };
  if (type === 'Funnel' || type === 'Gauge') return { sort: largest, limit: RANKING_LIMIT };
  if (type === 'Bar' && horizontal) {
    const [total] = plainMeasures(query);
    const whole = dimensions.length > 1 && x && total;
    return { sort: whole ? [{ by: x, total, descending: true }] : largest, limit: RANKING_LIMIT };
  }
  return x && x !== lead && limitsCategories(type) ? { ...none, sort: [{ by: x }] } : none;
}

/** The dimension that a chart distinguishes by color, unless it is a date or a number in bins. */
function coloredDimension({ type, encoding = {}, structuredQuery: query }: StructuredChart) {
  const name = type === 'Pie' ? encoding.x : limitsCategories(type) ? encoding.series : undefined;
  return query.dimensions?.find((d) => dimensionName(d) === name && !d.grain && !d.binWidth);
}

function withOrder(before: StructuredChart | null, chart: StructuredChart): StructuredChart {
  const { sort: oldSort, limit: sqlLimit } = before?.structuredQuery ?? chart.structuredQuery;
  const current = { sort: oldSort?.length ? oldSort : undefined, limit: sqlLimit ?? (before ?? chart).limit };
  const isUntouched = isSame(current, before ? orderOf(before) : {});
  // A big number shows the first row, which must be the latest.
  if (!isUntouched && chart.type !== 'BigNumber') return chart;
  const { sort, limit } = orderOf(chart);
  const query = patched(chart.structuredQuery, { sort, limit: undefined });
  // A top N already limits the categories.
  const isTopped = query.dimensions?.some((d) => d.top && dimensionName(d) === chart.encoding?.x);
  return patched(chart, { limit: isTopped ? undefined : limit, structuredQuery: query });
}

function withTop(before: StructuredChart | null, chart: StructuredChart): StructuredChart {
  const old = before && coloredDimension(before);
  if (old && !isSame(old.top, TOP_COLORS)) return chart;
  const colored = coloredDimension(chart);
  const dimensions = chart.structuredQuery.dimensions?.map((d) => {
    if (d === colored) return { ...d, top: d.top ?? TOP_COLORS };
    return old && isSame(d.top, TOP_COLORS) ? patched(d, { top: undefined }) : d;
  });
  return { ...chart, structuredQuery: { ...chart.structuredQuery, dimensions } };
}

/**
 * Gives a chart whose type or columns have changed the order, limit and top N that suit it. Settings that the
 * user has changed stay. `before` is null for a new chart.
 */
export const withPresets = (before: StructuredChart | null, chart: StructuredChart) =>
  withTop(before, withOrder(before, chart));
