import { textOf, UnsupportedError } from './archive.ts';
import type { Term } from './dataset.ts';
import { combinedLabel, reference } from './query.ts';
import { type ChartBody, type Translation, unpivotMetrics } from './translation.ts';

const BINS_DEFAULT = 5;
const BINS_MAX = 500;

/**
 * Translates a histogram. The bins have equal width and the same edges as in NumPy: the last bin includes its
 * upper edge, and if all values are equal the bins span a range of 1.
 */
export function histogram(chart: Translation): ChartBody {
  const { settings, dataset } = chart;
  const [column, ...others] = chart.list(chart.type === 'histogram' ? 'all_columns_x' : 'column');
  if (others.length > 0) chart.changes.push(`only the first of its ${others.length + 1} columns is shown`);
  const legacyBins = settings.take('link_length');
  const bins =
    Math.trunc(Number(settings.take('bins') ?? (legacyBins && chart.legacy('link_length')))) || BINS_DEFAULT;
  if (bins < 1 || bins > BINS_MAX)
    throw new UnsupportedError(`it has ${bins} bins; the limit is ${BINS_MAX}`);
  const measured = dataset.column(column);
  const groups = chart.groups('groupby');
  const label = groups.length > 0 ? combinedLabel(groups) : undefined;
  const { query } = chart.rows({
    columns: [
      { name: 'observed', sql: `CAST(${measured.sql} AS DOUBLE)` },
      { name: 'label', sql: label?.sql ?? '1' },
    ],
    raw: true,
    summarized: true,
  });
  const counted = query.pipe((input) =>
    [
      `SELECT bin_start, labels.label, count(cell.observed) AS frequency`,
      'FROM (',
      '  SELECT bin, low + bin * width AS bin_start, low + (bin + 1) * width AS bin_end',
      `  FROM (SELECT unnest(range(${bins})) AS bin), (`,
      `    SELECT min(observed) - if(min(observed) = max(observed), 0.5, 0) AS low,`,
      `      if(min(observed) = max(observed), 1, max(observed) - min(observed)) / ${bins} AS width`,
      `    FROM ${input})`,
      ') AS bins',
      `CROSS JOIN (SELECT DISTINCT label FROM ${input} WHERE observed IS NOT NULL) AS labels`,
      `LEFT JOIN ${input} AS cell ON cell.label IS NOT DISTINCT FROM labels.label`,
      `  AND cell.observed >= bin_start AND cell.observed < if(bin = ${bins - 1}, CAST('infinity' AS DOUBLE), bin_end)`,
      'GROUP BY 1, 2',
    ].join('\n'),
  );
  const running = 'sum(frequency) OVER (PARTITION BY label ORDER BY bin_start)';
  const accumulated = settings.take('cumulative')
    ? counted.pipe((input) => `SELECT bin_start, label, ${running} AS frequency FROM ${input}`)
    : counted;
  const normalized = Boolean(settings.take(chart.type === 'histogram' ? 'normalized' : 'normalize'));
  const y = normalized
    ? { name: 'share_of_rows', sql: 'frequency / sum(frequency) OVER ()' }
    : { name: 'number_of_rows', sql: 'frequency' };
  const series = label ? [{ name: label.name, sql: 'label' }] : [];
  if (label)
    chart.notes.push(
      'it is imported as a bar chart with the start of each bin on its axis, because it has series',
    );
  return {
    type: label || normalized ? 'Bar' : 'Histogram',
    sql: accumulated.select([{ name: measured.name, sql: 'bin_start' }, ...series, y], 'ORDER BY 1, 2').sql,
    encoding: { x: measured.name, y: [y.name], ...(label && { series: label.name }) },
    ...(normalized && { format: { kind: 'Percent' } }),
  };
}

/** The lower and upper whisker as aggregates over `observed`. */
function whiskersOf(chart: Translation): [low: string, high: string] {
  const option = textOf(chart.settings.take('whiskerOptions') ?? chart.legacy('whisker_options')) || 'Tukey';
  if (option === 'Min/max (no outliers)') return ['min(observed)', 'max(observed)'];
  chart.changes.push('outliers beyond the whiskers are not drawn');
  if (option === 'Tukey')
    return [
      'min(observed) FILTER (WHERE observed >= q1 - 1.5 * (q3 - q1))',
      'max(observed) FILTER (WHERE observed <= q3 + 1.5 * (q3 - q1))',
    ];
  const [, low, high] = /^(\d+)\/(\d+) percentiles$/.exec(option) ?? [];
  if (!low) throw new UnsupportedError(`its whisker option “${option}” is not supported`);
  return [`quantile_cont(observed, ${Number(low) / 100})`, `quantile_cont(observed, ${Number(high) / 100})`];
}

/** Superset's quartiles are the midpoint of the two nearest values, not a linear interpolation. */
const quartile = (fraction: number) =>
  `avg(observed) FILTER (WHERE abs(place - ${fraction} * last_place) < 1) OVER (PARTITION BY label)`;

/**
 * Translates a box plot. Each series and metric gets one box, which summarizes the metric's values across the
 * groups of Superset's “Distribute across” setting.
 */
export function boxPlot(chart: Translation): ChartBody {
  const given = chart.list('columns');
  const across = (given.length > 0 ? given : chart.list('granularity_sqla')).map((column) =>
    chart.hasGrain(column) ? chart.timeAxis(column) : chart.group(column),
  );
  const series = chart.groups('groupby');
  const metrics = chart.metrics('metrics');
  const [first] = metrics;
  if (!first) throw new UnsupportedError('it names no metric');
  const where = chart.seriesLimit(series, chart.sortKey(chart.sortMetric() ?? first));
  const rows = chart.rows({ columns: [...series, ...across], metrics, where, summarized: true });
  const { query, metric, value } = unpivotMetrics(rows);
  const groups = rows.columns.slice(0, series.length);
  const label = combinedLabel(metrics.length > 1 || groups.length === 0 ? [...groups, metric] : groups);
  const [low, high] = whiskersOf(chart);
  const parts: Term[] = [
    { name: 'lower whisker', sql: low },
    { name: 'first quartile', sql: 'min(q1)' },
    { name: 'median', sql: 'median(observed)' },
    { name: 'third quartile', sql: 'min(q3)' },
    { name: 'upper whisker', sql: high },
  ];
  const observed = reference({ name: 'observed' });
  const { sql } = query
    .select(
      [
        { ...label, name: 'label' },
        { ...observed, sql: `CAST(${value.sql} AS DOUBLE)` },
      ],
      `WHERE ${value.sql} IS NOT NULL`,
    )
    .pipe(
      (input) =>
        `SELECT *, row_number() OVER (PARTITION BY label ORDER BY observed) - 1 AS place,\n  count(*) OVER (PARTITION BY label) - 1 AS last_place\nFROM ${input}`,
    )
    .pipe((input) => `SELECT *,\n  ${quartile(0.25)} AS q1,\n  ${quartile(0.75)} AS q3\nFROM ${input}`)
    .select([{ name: label.name, sql: 'label' }, ...parts], 'GROUP BY 1\nORDER BY 1');
  return { type: 'BoxPlot', sql, encoding: { x: label.name, y: parts.map(({ name }) => name) } };
}
