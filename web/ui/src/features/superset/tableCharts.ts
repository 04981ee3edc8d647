import { listOf, parsedJson, textOf, UnsupportedError } from './archive.ts';
import type { Term } from './dataset.ts';
import { combinedLabel, type SortKey, unusedName } from './query.ts';
import { isSet } from './settings.ts';
import { type ChartBody, type Translation, unpivotMetrics } from './translation.ts';

/** Pivot aggregations that leave a cell unchanged. The query returns one row per cell. */
const IDENTITY_AGGREGATIONS = ['Sum', 'Average', 'Median', 'Minimum', 'Maximum', 'First', 'Last'];

function rawTable(chart: Translation): ChartBody {
  for (const key of ['groupby', 'metrics', 'percent_metrics', 'timeseries_limit_metric']) chart.inactive(key);
  const order = chart.list('order_by_cols').map((entry): SortKey => {
    const [column, ascending] = listOf(parsedJson(entry));
    return { term: chart.dataset.column(column), descending: !ascending };
  });
  const columns = chart.list('all_columns').map((column) => chart.dataset.column(column));
  return { type: 'Table', sql: chart.rows({ columns, raw: true, order }).query.sql };
}

/** A table of raw rows, or of groups with metrics and percentage metrics. */
export function table(chart: Translation): ChartBody {
  const { settings } = chart;
  const mode = settings.take('query_mode');
  if (mode === 'raw' || (mode !== 'aggregate' && isSet(settings.peek('all_columns')))) return rawTable(chart);
  const given = chart.list('groupby');
  const time = given.find((column) => chart.hasGrain(column));
  const columns = given.map((column) => (column === time ? chart.timeAxis(column) : chart.group(column)));
  const metrics = chart.metrics('metrics');
  const percentages = chart.metrics('percent_metrics');
  const sortBy = chart.sortMetric();
  // Without a “Sort by” metric, Superset sorts by the first metric, descending, whatever `order_desc` is.
  const order = sortBy
    ? [chart.sortKey(sortBy)]
    : metrics.slice(0, 1).map((term) => ({ term, descending: true }));
  if (percentages.length === 0)
    return { type: 'Table', sql: chart.rows({ columns, metrics, order }).query.sql };

  const ofAllRecords = settings.take('percent_metric_calculation') === 'all_records';
  const internal = (term: Term, name: string) => ({
    ...term,
    name: unusedName(name, [...columns, ...metrics]),
  });
  const parts = percentages.map((term, i) => internal(term, `part_${i + 1}`));
  const [key] = order;
  const sortColumn = internal(key?.term ?? (parts[0] as Term), 'sort_key');
  const rows = chart.rows({ columns, metrics: [...metrics, ...parts, sortColumn], order });
  const shares = percentages.map((term, i) => {
    const part = parts[i]?.name;
    const total = ofAllRecords ? chart.overall(term) : `sum(${part}) OVER ()`;
    return { name: `%${term.name}`, sql: `coalesce(${part}, 0) / nullif(${total}, 0)` };
  });
  const plain = [...rows.columns, ...rows.metrics.slice(0, -parts.length - 1)];
  return {
    type: 'Table',
    sql: rows.query.select(
      [...plain, ...shares],
      `ORDER BY ${sortColumn.name}${key?.descending === false ? '' : ' DESC'}`,
    ).sql,
    columns: [
      ...plain.map(({ name }) => ({ name })),
      ...shares.map(({ name }) => ({ name, format: { kind: 'Percent' as const, decimals: 1 } })),
    ],
  };
}

/** A pivot table. Several row or column groups become one combined label. */
export function pivotTable(chart: Translation): ChartBody {
  const { settings } = chart;
  const groups = (key: string) =>
    chart.list(key).map((column) => (chart.hasGrain(column) ? chart.timeAxis(column) : chart.group(column)));
  const sides = [groups('groupbyRows'), groups('groupbyColumns')];
  const [down = [], across = []] = settings.take('transposePivot') ? sides.toReversed() : sides;
  const metrics = chart.metrics('metrics');
  const [first] = metrics;
  if (!first) throw new UnsupportedError('it names no metric');
  const rows = chart.rows({
    columns: [...down, ...across],
    metrics,
    order: [chart.sortKey(chart.sortMetric() ?? first)],
  });
  const selected = (terms: Term[]) =>
    rows.columns.filter(({ name }) => terms.some((term) => term.name === name));
  const inRows = settings.take('metricsLayout') === 'ROWS';
  const unpivoted = unpivotMetrics(rows);
  const side = (terms: Term[], hasMetrics: boolean, fallback: string): Term => {
    const named = hasMetrics && (metrics.length > 1 || terms.length === 0);
    const parts = [...(named ? [unpivoted.metric] : []), ...selected(terms)];
    return parts.length > 0
      ? combinedLabel(parts)
      : { name: unusedName(fallback, rows.columns), sql: `'Total'` };
  };
  const y = side(down, inRows, 'rows');
  const column = side(across, !inRows, 'columns');
  const x = { ...column, name: unusedName(column.name, [y]) };
  const value = {
    name: metrics.length > 1 ? unpivoted.value.name : (rows.metrics[0]?.name ?? ''),
    sql: unpivoted.value.sql,
  };

  const aggregation = textOf(settings.peek('aggregateFunction'));
  const whole = /^Sum as Fraction of (Total|Rows|Columns)$/.exec(aggregation)?.[1];
  const isShare = whole !== undefined && metrics.length === 1;
  if (isShare || IDENTITY_AGGREGATIONS.includes(aggregation)) settings.take('aggregateFunction');
  if (isShare) {
    const partition = whole === 'Total' ? '' : `PARTITION BY ${(whole === 'Rows' ? y : x).sql}`;
    value.sql = `${value.sql} / nullif(sum(${value.sql}) OVER (${partition}), 0)`;
  }
  return {
    type: 'PivotTable',
    sql: unpivoted.query.select([y, x, value], 'ORDER BY 1, 2').sql,
    encoding: { x: x.name, y: [y.name], value: value.name },
    ...(isShare && { format: { kind: 'Percent' } }),
  };
}
