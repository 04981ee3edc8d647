import type { ChartSpec } from '../../api/types.ts';
import { limitsCategories } from '../charts/plan.ts';
import { type BuilderQuery, CYCLES, columnNames, parseBuilderQuery, sqlOf, titleOf } from './builderQuery.ts';
import { columnsOf, type KnownField, LIMIT, numbersOf } from './defaults.ts';
import {
  appearanceOf,
  type ChartKind,
  KINDS,
  type ResultShape,
  shapeOf,
  suggestKind,
  unencoded,
} from './kinds.ts';

/** The default row limit of a treemap with two groups. */
const TREEMAP_LIMIT = 100;
/**
 * The number of measures of a box plot. When the user switches to another chart kind, only the median is
 * retained.
 */
const BOX_MEASURES = 5;
/** Chart types that render every row separately, so they accept any number of group columns. */
const ROW_TYPES: ChartSpec['type'][] = ['Table', 'Scatter', 'PointMap'];

export const queryShape = (query: BuilderQuery, fields: KnownField[]) =>
  shapeOf(columnsOf(query, fields), columnNames(query).slice(0, query.groups.length));

/**
 * Parses a chart's SQL into a builder query; null for custom SQL. The query's limit is the LIMIT of the SQL,
 * or else the chart's `limit`.
 */
export function builderQueryOf(chart: ChartSpec): BuilderQuery | null {
  const query = parseBuilderQuery(chart.sql ?? '');
  return query && { ...query, limit: query.limit ?? chart.limit ?? null };
}

/**
 * Returns the group columns that a chart kind cannot display. Keeping such a column would map several rows to
 * the same bar or point.
 */
const surplusGroups = (kind: ChartKind, shape: ResultShape) =>
  ROW_TYPES.includes(kind.type) ? [] : unencoded(shape.groups, appearanceOf(kind, shape).encoding ?? {});

const isCycle = (query: BuilderQuery) =>
  query.groups.some((group) => (CYCLES as readonly string[]).includes(group.grain ?? ''));

function kindFor(query: BuilderQuery, shape: ResultShape, chosen: ChartKind | null): ChartKind {
  const candidates = [...(chosen?.fits(shape) ? [chosen] : []), suggestKind(shape, isCycle(query))];
  const table = KINDS.find((kind) => kind.type === 'Table') as ChartKind;
  return candidates.find((kind) => surplusGroups(kind, shape).length === 0) ?? table;
}

/**
 * Applies a builder query to a chart, using the chart kind `chosen` if it fits the columns. The query's limit
 * becomes the chart's `limit` rather than a SQL LIMIT, because the chart needs all rows to compute
 * percentages, the Other category and notices such as "first 10 of 29".
 */
export function withQuery(
  chart: ChartSpec,
  query: BuilderQuery,
  fields: KnownField[],
  chosen: ChartKind | null,
): ChartSpec {
  const before = parseBuilderQuery(chart.sql ?? '');
  const shape = queryShape(query, fields);
  const appearance = appearanceOf(kindFor(query, shape, chosen), shape);
  const { category: _category, limit, ...plain } = query;
  const category = columnNames(query).indexOf(appearance.encoding?.x ?? '');
  const whole = query.groups.length > 1 && limitsCategories(appearance.type);
  // Preserve a title that the user wrote.
  const hasCustomTitle = chart.title && !(before && chart.title === titleOf(before));
  const { query: _query, limit: _limit, ...rest } = chart;
  return {
    ...rest,
    ...appearance,
    ...(limit !== null && query.groups.length > 0 && { limit }),
    sql: sqlOf({ ...plain, limit: null, ...(whole && { category }) }),
    title: hasCustomTitle ? (chart.title ?? '') : titleOf(query),
  };
}

/** Returns the column that a box plot summarizes; undefined if the table has no numeric column. */
export const measuredColumn = (query: BuilderQuery, fields: KnownField[]) =>
  query.measures.find((measure) => measure.column)?.column ?? numbersOf(fields)[0]?.name;

/** Removes the groups that a kind cannot encode, so that the query aggregates over them. */
function regrouped(kind: ChartKind, query: BuilderQuery, fields: KnownField[]): BuilderQuery {
  const surplus = surplusGroups(kind, queryShape(query, fields));
  const names = columnNames(query);
  const groups = query.groups.filter((_, i) => !surplus.includes(names[i] ?? ''));
  const byDay = kind.type === 'Calendar';
  return { ...query, groups: byDay ? groups.map(({ column }) => ({ column, grain: 'day' })) : groups };
}

/** Adapts the groups, order and measures of a builder query to a chart kind. */
export function queryForKind(kind: ChartKind, original: BuilderQuery, fields: KnownField[]): BuilderQuery {
  const column = kind.measures && measuredColumn(original, fields);
  const left =
    original.measures.length === BOX_MEASURES && !kind.measures
      ? original.measures.slice(2, 3)
      : original.measures;
  const measures = column ? (kind.measures ?? []).map((aggregate) => ({ aggregate, column })) : left;
  const query = regrouped(kind, { ...original, measures }, fields);
  if (kind.type === 'BigNumber') return { ...query, order: 'newest', limit: null };
  if (kind.type === 'Pie') return { ...query, order: 'largest', limit: null };
  if (kind.is?.horizontal || kind.type === 'Funnel' || kind.type === 'Treemap') {
    const pairs = kind.type === 'Treemap' && query.groups.length > 1;
    return { ...query, order: 'largest', limit: query.limit ?? (pairs ? TREEMAP_LIMIT : LIMIT) };
  }
  return { ...query, order: 'groups', limit: kind.measures ? 2 * LIMIT : null };
}
