import type { ChartSpec } from '../../api/types.ts';
import { exact } from '../../ui/format.ts';
import { stringLiteral } from '../../ui/sql.ts';
import { type Fields, fieldsOf, listOf, textOf, UnsupportedError } from './archive.ts';
import { type Conditions, conditionsOf } from './conditions.ts';
import type { Dataset, Term } from './dataset.ts';
import { distinctTerms, Query, reference, type SortKey, selectItem, selectSql, unusedName } from './query.ts';
import { describeSetting, isSet, type Settings } from './settings.ts';
import { truncated } from './timeGrain.ts';

export type ChartBody = Omit<ChartSpec, 'name' | 'title'>;

/** A query that counts the rows of a chart. If there are more than `limit`, Superset and Weir use different rows. */
export interface RowCountProbe {
  sql: string;
  limit: number;
  change: string;
}

/**
 * The default row limit of both Superset and Weir. A limit this high or higher is treated as a safeguard
 * rather than as a top-N selection.
 */
const ROW_LIMIT_DEFAULT = 10_000;
/** The row limit that Superset applies when the control is empty. */
const ROW_LIMIT_UNSET = 50_000;
const CHART_ROWS_MAX = 100_000;

interface Request {
  columns: Term[];
  metrics?: Term[];
  raw?: boolean;
  where?: string[];
  /** The order in which Superset applies the row limit. Without one, it keeps arbitrary rows. */
  order?: SortKey[];
  /** The setting that holds the row limit. */
  limitKey?: string;
  /** Whether later query steps aggregate the rows. If so, a row limit without a sort order is not applied. */
  summarized?: boolean;
}

/** The rows of a chart before post-processing. The terms are references to its result columns. */
export interface Rows {
  query: Query;
  columns: Term[];
  metrics: Term[];
}

/** The state of one chart's translation: its settings, its dataset and the findings so far. */
export class Translation {
  /** Reasons why the numbers may differ from Superset's. */
  readonly changes: string[];
  /** Differences from Superset that do not affect the chart's numbers. */
  readonly notes: string[];
  /** Descriptions of limits and transformations, such as "At most 10 rows", for the chart's subtitle. */
  readonly captions: string[] = [];
  readonly inactiveKeys: string[] = [];
  probe: RowCountProbe | undefined;
  /** The chart's `limit`, if it needs more rows than Weir fetches by default. */
  rowsMax: number | undefined;
  private readonly conditions: Conditions;

  constructor(
    readonly type: string,
    readonly settings: Settings,
    readonly dataset: Dataset,
    fixedFilters: Fields[],
  ) {
    this.conditions = conditionsOf(dataset, settings, fixedFilters);
    this.changes = [...this.conditions.changes];
    this.notes = [...this.conditions.notes];
  }

  list(key: string): unknown[] {
    return listOf(this.settings.take(key));
  }

  /** Records that Superset does not use the setting for this chart. */
  inactive(key: string): void {
    if (isSet(this.settings.take(key))) this.inactiveKeys.push(key);
  }

  /**
   * Reads a setting that belongs to an older version of the chart type. The setting is always translated. If
   * the chart already has the newer type, Superset ignores the setting, so the chart is marked as changed.
   */
  legacy(key: string): unknown {
    const value = this.settings.take(key);
    if (isSet(value) && /^echarts_|_v2$|^box_plot$/.test(this.type))
      this.changes.push(
        `the legacy setting ${describeSetting(key, value)} is applied; current Superset ignores it`,
      );
    return value;
  }

  /** A time column, truncated to the chart's time grain. */
  timeAxis(column: unknown): Term {
    const grain = textOf(fieldsOf(column).timeGrain) || textOf(this.settings.take('time_grain_sqla'));
    const { name, sql } = this.dataset.timeColumn(column);
    return { name, sql: grain ? truncated(sql, grain, this.dataset.dialect) : sql };
  }

  /** The x axis. Only a temporal one has a time grain. */
  axis(column: unknown): Term {
    if (this.dataset.isTemporal(column)) return this.timeAxis(column);
    const grain = this.settings.peek('time_grain_sqla');
    const { sqlExpression } = fieldsOf(column);
    if (grain && sqlExpression && !this.dataset.findColumn(textOf(sqlExpression)))
      this.changes.push(
        `${describeSetting('time_grain_sqla', this.settings.take('time_grain_sqla'))} is not applied to the custom SQL axis`,
      );
    return this.dataset.column(column);
  }

  /** Whether the chart records that its time grain applies to the column. */
  hasGrain(column: unknown): boolean {
    return fieldsOf(this.settings.peek('temporal_columns_lookup'))[textOf(column)] === true;
  }

  /** A grouping column. Superset applies the time grain to the one that is the chart's time column. */
  group(column: unknown): Term {
    return column === this.settings.peek('granularity_sqla')
      ? this.timeAxis(column)
      : this.dataset.column(column);
  }

  groups(key: string): Term[] {
    return this.list(key).map((column) => this.group(column));
  }

  metrics(key: string): Term[] {
    return this.list(key).map((metric) => this.dataset.metric(metric));
  }

  /** The metric of a chart type that shows one, from `metric` or the first of `metrics`. */
  singleMetric(): Term {
    const [first, ...rest] = this.metrics(isSet(this.settings.peek('metric')) ? 'metric' : 'metrics');
    if (!first) throw new UnsupportedError('it names no metric');
    if (rest.length > 0) this.changes.push(`only the first of its ${rest.length + 1} metrics is shown`);
    return first;
  }

  /** The “Sort by” metric, if there is one. */
  sortMetric(): Term | undefined {
    return [...this.metrics('series_limit_metric'), ...this.metrics('timeseries_limit_metric')][0];
  }

  sortKey(term: Term): SortKey {
    return { term, descending: this.settings.take('order_desc') !== false };
  }

  /**
   * Returns the conditions that keep only the top series. They exclude a NULL series, as Superset's own query
   * does.
   */
  seriesLimit(series: Term[], key: SortKey): string[] {
    const limit = Math.trunc(Number(this.settings.take('series_limit') ?? this.settings.take('limit')));
    if (series.length === 0 || !(limit > 0)) return [];
    this.captions.push(`${key.descending ? 'Top' : 'Bottom'} ${exact(limit)} series by ${key.term.name}`);
    const top = selectSql({
      relation: this.dataset.relation(),
      columns: series,
      metrics: [],
      where: this.conditions.where,
      having: [],
      order: [key],
      limit,
    });
    const expressions = series.map(({ sql }) => sql);
    const operand = series.length === 1 ? expressions.join('') : `(${expressions.join(', ')})`;
    return [...expressions.map((sql) => `${sql} IS NOT NULL`), `${operand} IN (\n${top}\n)`];
  }

  /** A scalar subquery: the metric over all rows that pass the chart's WHERE conditions. */
  overall(metric: Term): string {
    const { where } = this.conditions;
    return `(${selectSql({ relation: this.dataset.relation(), columns: [], metrics: [metric], where, having: [] })})`;
  }

  /** Selects the chart's rows, with its filters and its row limit. */
  rows(request: Request): Rows {
    const columns = distinctTerms(request.columns);
    const metrics = distinctTerms(request.metrics ?? [], columns);
    const selection = {
      relation: this.dataset.relation(),
      columns,
      metrics,
      raw: request.raw ?? false,
      where: [...this.conditions.where, ...(request.where ?? [])],
      having: this.conditions.having,
    };
    const given = this.settings.take(request.limitKey ?? 'row_limit');
    const limit =
      given === undefined ? ROW_LIMIT_DEFAULT : Math.max(0, Math.trunc(Number(given))) || ROW_LIMIT_UNSET;
    const ordered = (request.order ?? []).length > 0;
    const applied = columns.length > 0 && limit < ROW_LIMIT_DEFAULT && (ordered || !request.summarized);
    if (applied) this.captions.push(`At most ${exact(limit)} ${limit === 1 ? 'row' : 'rows'}`);
    if (columns.length > 0 && !(applied && ordered)) {
      this.probe = {
        sql: `SELECT count(*) FROM (\n${selectSql({ ...selection, limit: limit + 1 })}\n) AS probe`,
        limit,
        change: applied
          ? `its row limit of ${exact(limit)} has no sort order, so Superset may show other rows`
          : `Superset stops at its row limit of ${exact(limit)}; the imported query uses all rows`,
      };
      if (limit > ROW_LIMIT_DEFAULT && !request.summarized) this.rowsMax = Math.min(limit, CHART_ROWS_MAX);
    }
    const largestFirst = metrics
      .slice(0, columns.length > 0 ? 1 : 0)
      .map((term) => ({ term, descending: true }));
    const order = ordered ? request.order : largestFirst;
    return {
      query: new Query(selectSql({ ...selection, order, limit: applied ? limit : undefined })),
      columns: columns.map(reference),
      metrics: metrics.map(reference),
    };
  }
}

/** Turns several metric columns into one `value` column and a `metric` column with their names. */
export function unpivotMetrics({ query, columns, metrics }: Rows): {
  query: Query;
  metric: Term;
  value: Term;
} {
  const metric = reference({ name: unusedName('metric', columns) });
  const value = reference({ name: unusedName('value', columns) });
  const branch = (input: string, { name, sql }: Term) => {
    const terms = [...columns, { ...metric, sql: stringLiteral(name) }, { ...value, sql }];
    return `SELECT ${terms.map(selectItem).join(', ')} FROM ${input}`;
  };
  return {
    query: query.pipe((input) => metrics.map((each) => branch(input, each)).join('\nUNION ALL ')),
    metric,
    value,
  };
}
