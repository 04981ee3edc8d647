import type { ChartType } from '../../api/types.ts';
import { fieldsOf, textOf, UnsupportedError } from './archive.ts';
import type { Term } from './dataset.ts';
import { combinedLabel, type SortKey } from './query.ts';
import { describeSetting, isSet } from './settings.ts';
import { truncated } from './timeGrain.ts';
import type { ChartBody, Translation } from './translation.ts';

const nameAt = (terms: Term[], index: number) => terms[index]?.name ?? '';

/**
 * Returns the sort order that `sort_by_metric` selects. Without that setting, Superset's query is unordered.
 */
function byMetric({ settings }: Translation, term: Term, byDefault = false): SortKey[] {
  return (settings.take('sort_by_metric') ?? byDefault) ? [{ term, descending: true }] : [];
}

/**
 * Translates a pie, funnel or treemap. If a treemap has several group columns, the first is its outer level.
 */
export function partsChart(chart: Translation, type: ChartType): ChartBody {
  const metric = chart.singleMetric();
  const groups = chart.groups('groupby');
  if (groups.length === 0) throw new UnsupportedError('it names no column to group by');
  const order = byMetric(chart, metric, type !== 'Treemap');
  const { query, columns, metrics } = chart.rows({ columns: groups, metrics: [metric], order });
  const outer = type === 'Treemap' && columns.length > 1 ? columns.slice(0, 1) : [];
  const inner = columns.slice(outer.length);
  const label = combinedLabel(inner);
  const terms = [...outer, label, ...metrics];
  return {
    type,
    sql: (inner.length > 1 ? query.select(terms, `ORDER BY ${terms.length} DESC`) : query).sql,
    encoding: { x: label.name, value: nameAt(metrics, 0), ...(outer[0] && { series: outer[0].name }) },
  };
}

/** A chart of one metric by two columns. */
function matrix(
  chart: Translation,
  type: ChartType,
  pair: Term[],
  metric: Term,
  order: SortKey[],
): ChartBody {
  const { query, columns, metrics } = chart.rows({ columns: pair, metrics: [metric], order });
  if (columns.length !== 2) throw new UnsupportedError('it needs two different columns and a metric');
  return {
    type,
    sql: query.sql,
    encoding: { x: nameAt(columns, 0), y: [nameAt(columns, 1)], value: nameAt(metrics, 0) },
  };
}

export function heatMap(chart: Translation): ChartBody {
  const metric = chart.singleMetric();
  if (chart.type === 'heatmap') {
    const pair = [...chart.groups('all_columns_x'), ...chart.groups('all_columns_y')];
    return matrix(chart, 'HeatMap', pair, metric, byMetric(chart, metric));
  }
  const pair = [chart.axis(chart.settings.take('x_axis')), ...chart.groups('groupby')];
  const order = ['sort_x_axis', 'sort_y_axis'].flatMap((key, i) => {
    const sort = textOf(chart.settings.peek(key));
    const term = sort.includes('value') ? metric : pair[i];
    return sort && term ? [{ term, descending: !sort.includes('asc') }] : [];
  });
  return matrix(chart, 'HeatMap', pair, metric, order);
}

export function sankey(chart: Translation): ChartBody {
  const metric = chart.singleMetric();
  const pair =
    chart.type === 'sankey'
      ? chart.groups('groupby')
      : [...chart.groups('source'), ...chart.groups('target')];
  const order = [...byMetric(chart, metric), ...pair.map((term) => ({ term, descending: false }))];
  return matrix(chart, 'Sankey', pair, metric, order);
}

export function bubbleChart(chart: Translation): ChartBody {
  const wanted = [...chart.metrics('x'), ...chart.metrics('y'), ...chart.metrics('size')];
  if (wanted.length < 2) throw new UnsupportedError('it needs metrics for x and y');
  const legacy = chart.type === 'bubble';
  if (legacy) chart.inactive('row_limit');
  const series = chart.groups('series');
  const { query, columns, metrics } = chart.rows({
    columns: [...chart.groups('entity'), ...series],
    metrics: wanted,
    order: chart.metrics('orderby').map((term) => chart.sortKey(term)),
    limitKey: legacy ? 'limit' : 'row_limit',
  });
  // A metric that is used for two channels appears only once in the result.
  const [x = '', y = '', size] = wanted.map(({ name }, i) =>
    metrics.length === wanted.length ? nameAt(metrics, i) : name,
  );
  const label = nameAt(columns, 0);
  return {
    type: 'Scatter',
    sql: query.sql,
    encoding: {
      x,
      y: [y],
      ...(size && { size }),
      ...(label && { label }),
      ...(series.length > 0 && { series: nameAt(columns, columns.length - 1) }),
    },
  };
}

export function worldMap(chart: Translation): ChartBody {
  const { settings } = chart;
  const metric = chart.singleMetric();
  const bubbles = chart.metrics('secondary_metric')[0];
  if (bubbles && settings.take('show_bubbles')) {
    const findings = bubbles.sql.toLowerCase() === metric.sql.toLowerCase() ? chart.notes : chart.changes;
    findings.push(`the bubbles for “${bubbles.name}” are not drawn`);
  }
  if (settings.take('country_fieldtype') === 'cioc')
    chart.changes.push('its IOC country codes are read as ISO codes, which differ for many countries');
  const order = byMetric(chart, metric);
  const { query, columns, metrics } = chart.rows({
    columns: chart.groups('entity'),
    metrics: [metric],
    order,
  });
  if (columns.length === 0) throw new UnsupportedError('it names no country column');
  return {
    type: 'RegionMap',
    sql: query.sql,
    encoding: { x: nameAt(columns, 0), value: nameAt(metrics, 0) },
  };
}

export function pointMap(chart: Translation): ChartBody {
  const { settings, dataset } = chart;
  const { lonCol, latCol, type } = fieldsOf(settings.take('spatial'));
  if (!lonCol || !latCol || (type && type !== 'latlong'))
    throw new UnsupportedError('its positions are not a longitude and a latitude column');
  chart.inactive('size');
  const position = [dataset.column(lonCol), dataset.column(latCol)];
  const radius = fieldsOf(settings.take('point_radius_fixed'));
  const sizes = radius.type === 'metric' ? [dataset.metric(radius.value)] : [];
  const { query, columns, metrics } = chart.rows({
    columns: [...position, ...chart.groups('dimension')],
    metrics: sizes,
    raw: sizes.length === 0,
    where: settings.take('filter_nulls') === false ? [] : position.map(({ sql }) => `${sql} IS NOT NULL`),
    order: sizes.map((term) => ({ term, descending: true })),
  });
  return {
    type: 'PointMap',
    sql: query.sql,
    encoding: {
      x: nameAt(columns, 0),
      y: [nameAt(columns, 1)],
      ...(metrics[0] && { size: metrics[0].name }),
      ...(columns[2] && { series: columns[2].name }),
    },
  };
}

export function calendar(chart: Translation): ChartBody {
  const { settings, dataset } = chart;
  const cell = settings.take('subdomain_granularity');
  if (isSet(cell) && cell !== 'day')
    chart.changes.push(
      `${describeSetting('subdomain_granularity', cell)} is not applied; each cell is one day`,
    );
  const time = dataset.timeColumn(settings.take('granularity_sqla'));
  const day = { ...time, sql: truncated(time.sql, 'P1D', dataset.dialect) };
  const { query, columns, metrics } = chart.rows({ columns: [day], metrics: [chart.singleMetric()] });
  return { type: 'Calendar', sql: query.sql, encoding: { x: nameAt(columns, 0), value: nameAt(metrics, 0) } };
}
