import type { ChartType } from '../../api/types.ts';
import { textOf, UnsupportedError } from './archive.ts';
import type { Term } from './dataset.ts';
import { combinedLabel, reference, referenceList, unusedName } from './query.ts';
import { describeSetting, isSet } from './settings.ts';
import { type ChartBody, type Rows, type Translation, unpivotMetrics } from './translation.ts';

const Y_COLUMNS_MAX = 20;
const ROLLING: Record<string, string> = { sum: 'sum', mean: 'avg', std: 'stddev_samp' };
const AGGREGATIONS: Record<string, string> = {
  sum: 'sum',
  mean: 'avg',
  min: 'min',
  max: 'max',
  median: 'median',
};

/** In all functions here, the first of `Rows.columns` is the x axis and the others identify the series. */
const axisOf = ({ columns }: Rows) => referenceList(columns.slice(0, 1));
const perSeries = ({ columns }: Rows) =>
  columns.length > 1 ? `PARTITION BY ${referenceList(columns.slice(1))} ` : '';

/** Replaces each of the metrics `changed` with an expression over it. */
function mapMetrics(rows: Rows, changed: Term[], expression: (metric: string) => string, clauses = ''): Rows {
  const mapped = rows.metrics.map((term) =>
    changed.includes(term) ? { ...term, sql: expression(term.sql) } : term,
  );
  return { ...rows, query: rows.query.select([...rows.columns, ...mapped], clauses) };
}

/**
 * Adds a row for each missing combination of x value and series. This makes window functions match Superset,
 * which computes them on a pivoted table that has every combination.
 */
function densified(rows: Rows): Rows {
  const { query, columns, metrics } = rows;
  if (columns.length === 1) return rows;
  const keys = columns.map(({ sql }, i) => ({ own: `${i === 0 ? 'axis' : 'series'}.${sql}`, sql }));
  const select = [...keys.map(({ own }) => own), ...metrics.map(({ sql }) => `cell.${sql}`)];
  return {
    ...rows,
    query: query.pipe((input) =>
      [
        `SELECT ${select.join(', ')}`,
        `FROM (SELECT DISTINCT ${axisOf(rows)} FROM ${input}) AS axis`,
        `CROSS JOIN (SELECT DISTINCT ${referenceList(columns.slice(1))} FROM ${input}) AS series`,
        `LEFT JOIN ${input} AS cell`,
        `  ON ${keys.map(({ own, sql }) => `cell.${sql} IS NOT DISTINCT FROM ${own}`).join(' AND ')}`,
      ].join('\n'),
    ),
  };
}

/** Applies `rolling_type`: a running total, or a window over the last `rolling_periods` values of x. */
function withRollingWindow(chart: Translation, given: Rows): Rows {
  const type = textOf(chart.settings.peek('rolling_type'));
  const aggregate = ROLLING[type];
  if (type !== 'cumsum' && !aggregate) return given;
  chart.settings.take('rolling_type');
  const rows = densified(given);
  const ordered = `${perSeries(rows)}ORDER BY ${axisOf(rows)}`;
  if (!aggregate) {
    chart.captions.push('Running total');
    return mapMetrics(rows, rows.metrics, (metric) => `sum(coalesce(${metric}, 0)) OVER (${ordered})`);
  }
  const periods = Math.max(1, Math.trunc(Number(chart.settings.take('rolling_periods'))) || 1);
  const required = Math.trunc(Number(chart.settings.take('min_periods'))) || 0;
  chart.captions.push(`Rolling ${type} of ${periods} periods`);
  const window = `OVER (${ordered} ROWS ${periods - 1} PRECEDING)`;
  return mapMetrics(
    rows,
    rows.metrics,
    (metric) => {
      const value = `${aggregate}(${metric}) ${window}`;
      if (required > 0) return `CASE WHEN count(${metric}) ${window} >= ${required} THEN ${value} END`;
      return type === 'sum' ? `coalesce(${value}, 0)` : value;
    },
    required > 1 ? `QUALIFY row_number() OVER (${ordered}) >= ${required}` : '',
  );
}

/** Each value as a share of all values at its x (`row`), or of its series (`column`). */
function withShares(rows: Rows, orientation: string, metrics: Term[]): Rows {
  if (orientation === 'column')
    return mapMetrics(
      densified(rows),
      metrics,
      (metric) => `coalesce(${metric}, 0) / nullif(sum(${metric}) OVER (${perSeries(rows).trim()}), 0)`,
    );
  const values = metrics.map(({ sql }) => `coalesce(${sql}, 0)`).join(' + ');
  return mapMetrics(
    rows,
    metrics,
    (metric) => `${metric} / nullif(sum(${values}) OVER (PARTITION BY ${axisOf(rows)}), 0)`,
  );
}

/** The stacking mode in lower case: `stack`, `stream`, `expand` or empty. */
function stackOf(chart: Translation): string {
  const { settings, type } = chart;
  const stack = settings.take('stack');
  const style = textOf(settings.peek('stacked_style'));
  if (style === 'expand' && stack === undefined) return textOf(chart.legacy('stacked_style'));
  const legacy =
    [settings.take('stacked_style'), settings.take('bar_stacked')].some(isSet) || type === 'area';
  if (stack === undefined) return legacy ? 'stack' : '';
  return stack === true ? 'stack' : textOf(stack).toLowerCase();
}

function contributionOf(chart: Translation): string {
  const mode = chart.settings.peek('contributionMode');
  if (mode === 'row' || mode === 'column') return textOf(chart.settings.take('contributionMode'));
  return chart.legacy('contribution') ? 'row' : '';
}

/** The x column and the series columns. Superset replaces a temporal x axis with `granularity_sqla`. */
function dimensionsOf(chart: Translation): { x: unknown; series: Term[] } {
  if (chart.type === 'dist_bar') {
    const [x, ...series] = [...chart.list('groupby'), ...chart.list('columns')];
    return { x, series: series.map((column) => chart.group(column)) };
  }
  return { x: xColumnOf(chart), series: chart.groups('groupby') };
}

function xColumnOf({ settings, dataset }: Translation): unknown {
  const axis = settings.take('x_axis');
  const granularity = settings.peek('granularity_sqla');
  return granularity && (!axis || dataset.isTemporal(axis)) ? granularity : axis;
}

/** The column by which a categorical axis is sorted; undefined for the axis itself. */
function axisSortOf(chart: Translation, candidates: Term[], byCategory: boolean): Term | undefined {
  const { settings } = chart;
  if (chart.type === 'dist_bar')
    return settings.take('order_bars') || !byCategory ? undefined : candidates[0];
  const name = textOf(settings.take('x_axis_sort'));
  const found = byCategory ? candidates.find((term) => term.name === name) : undefined;
  if (!found && name && name !== 'name' && name !== textOf(settings.peek('x_axis')))
    chart.notes.push(
      `${describeSetting('x_axis_sort', name)} is not applied; the axis is sorted by its values`,
    );
  return found;
}

/** Line, area, bar and scatter charts. */
export function seriesChart(chart: Translation, wanted: ChartType): ChartBody {
  const { settings, dataset } = chart;
  const { x, series } = dimensionsOf(chart);
  const metrics = chart.metrics(isSet(settings.peek('metrics')) ? 'metrics' : 'metric');
  const [first] = metrics;
  if (!x) throw new UnsupportedError('it names no column for its axis');
  if (!first) throw new UnsupportedError('it names no metric');
  const type =
    wanted === 'Scatter' && !dataset.isTemporal(x) && dataset.storedKind(x) === 'text' ? 'Bar' : wanted;
  if (type !== wanted)
    chart.notes.push('it is imported as a bar chart, because a scatter chart needs a numeric or time axis');
  const key = chart.sortKey(chart.sortMetric() ?? first);
  const sortBy = axisSortOf(chart, [...metrics, key.term], series.length === 0 && !dataset.isTemporal(x));
  const hidden = sortBy && !metrics.includes(sortBy) ? [sortBy] : [];
  const selected = chart.rows({
    columns: [chart.axis(x), ...series],
    metrics: [...metrics, ...hidden],
    where: chart.seriesLimit(series, key),
    order: [key],
  });
  const shown = selected.metrics.slice(0, selected.metrics.length - hidden.length);
  const stack = stackOf(chart);
  const shares = [contributionOf(chart), stack === 'expand' ? 'row' : ''].filter(Boolean);
  let rows = withRollingWindow(chart, withoutEmptyPeriods(chart, selected));
  for (const orientation of shares) rows = withShares(rows, orientation, shown);

  const [axis = first, ...groups] = rows.columns;
  const descending = chart.type === 'dist_bar' ? Boolean(sortBy) : settings.take('x_axis_sort_asc') === false;
  const sorted =
    sortBy && (hidden.length > 0 ? rows.metrics.at(-1) : shown.find(({ name }) => name === sortBy.name));
  const order = `ORDER BY ${sorted ? sorted.sql : '1'}${descending ? ' DESC' : ''}${sorted ? ', 1' : ''}`;
  const style = {
    type,
    ...(stack && (type === 'Area' || type === 'Bar') && { stacked: true }),
    ...(settings.take('orientation') === 'horizontal' && { horizontal: true }),
    ...(shares.length > 0 && { format: { kind: 'Percent' as const } }),
  };
  if (stack && !style.stacked) chart.notes.push('its series are not stacked');
  if (shown.length > 1 && (groups.length > 0 || type === 'Scatter' || shown.length > Y_COLUMNS_MAX)) {
    const { query, metric, value } = unpivotMetrics({ ...rows, metrics: shown });
    const label = combinedLabel([metric, ...groups]);
    return {
      ...style,
      sql: query.select([axis, label, value], 'ORDER BY 1, 2').sql,
      encoding: { x: axis.name, y: [value.name], series: label.name },
    };
  }
  const label = groups.length > 0 ? [combinedLabel(groups)] : [];
  return {
    ...style,
    sql: rows.query.select([axis, ...label, ...shown], label.length > 0 ? `${order}, 2` : order).sql,
    encoding: { x: axis.name, y: shown.map(({ name }) => name), ...(label[0] && { series: label[0].name }) },
  };
}

/** With `show_empty_columns` off, Superset's pivot drops a NULL x and every row without a value. */
function withoutEmptyPeriods(chart: Translation, rows: Rows): Rows {
  if (chart.settings.take('show_empty_columns') !== false) return rows;
  const anyValue = rows.metrics.map(({ sql }) => `${sql} IS NOT NULL`).join(' OR ');
  const clause = `WHERE ${axisOf(rows)} IS NOT NULL AND (${anyValue})`;
  return { ...rows, query: rows.query.select([...rows.columns, ...rows.metrics], clause) };
}

/** A big number, either of all rows or derived from a time series. */
export function bigNumber(chart: Translation): ChartBody {
  const { settings } = chart;
  const metric = chart.singleMetric();
  chart.captions.push(...['subheader', 'subtitle'].map((key) => textOf(settings.take(key))).filter(Boolean));
  const x = chart.type === 'big_number' ? xColumnOf(chart) : undefined;
  const aggregation = (x ? textOf(settings.take('aggregation')) : '') || 'LAST_VALUE';
  if (aggregation !== 'LAST_VALUE') chart.notes.push('its trend line and comparison are not shown');
  if (!x || aggregation === 'raw') {
    const { query } = chart.rows({ columns: [], metrics: [metric] });
    return { type: 'BigNumber', sql: query.sql, encoding: { value: metric.name } };
  }
  const rows = withRollingWindow(
    chart,
    chart.rows({ columns: [chart.axis(x)], metrics: [metric], summarized: true }),
  );
  const [time = metric] = rows.columns;
  const [value = metric] = rows.metrics;
  if (aggregation !== 'LAST_VALUE') {
    const aggregate = AGGREGATIONS[aggregation];
    if (!aggregate) throw new UnsupportedError(`its aggregation “${aggregation}” is not supported`);
    const { sql } = rows.query.select([{ ...value, sql: `${aggregate}(${value.sql})` }]);
    return { type: 'BigNumber', sql, encoding: { value: value.name } };
  }
  const lag = Math.trunc(Number(settings.take('compare_lag')));
  const earlier = {
    name: unusedName(`${lag} ${lag === 1 ? 'period' : 'periods'} earlier`, [time, value]),
    sql: `lag(${value.sql}, ${lag}) OVER (ORDER BY ${time.sql})`,
  };
  const terms = [time, value, ...(lag > 0 ? [earlier] : [])];
  const query = lag > 0 ? rows.query.select(terms) : rows.query;
  return {
    type: 'BigNumber',
    // The first row is the displayed value: the latest period that has one.
    sql: query.select(terms.map(reference), `WHERE ${value.sql} IS NOT NULL\nORDER BY 1 DESC`).sql,
    encoding: { value: value.name, x: time.name, y: [value.name], ...(lag > 0 && { compare: earlier.name }) },
  };
}
