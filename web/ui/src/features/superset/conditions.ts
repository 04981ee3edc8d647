import { stringLiteral } from '../../ui/sql.ts';
import { type Fields, fieldsOf, listOf, textOf, UnsupportedError } from './archive.ts';
import type { ColumnKind, Dataset } from './dataset.ts';
import { describeSetting, type Settings } from './settings.ts';
import { rangeConditions } from './timeRange.ts';

const COMPARISONS: Record<string, string> = {
  '==': '=',
  '!=': '<>',
  '>': '>',
  '<': '<',
  '>=': '>=',
  '<=': '<=',
};
const NO_FILTER = 'No filter';

export const isNullValue = (value: unknown) => value === null || value === undefined || value === '<NULL>';

function literal(value: unknown, kind: ColumnKind): string {
  if (typeof value === 'number' && kind === 'time') return `epoch_ms(${Math.round(value)})`;
  const text = value === '<empty string>' ? '' : String(value);
  // Write numbers without quotes, because a quoted '2.5' would be rounded when compared with an integer
  // column.
  const numeric =
    /^-?\d+(\.\d+)?$/.test(text) && (kind === 'number' || (kind === 'other' && text.includes('.')));
  const scalar = typeof value === 'number' || typeof value === 'boolean';
  return numeric || (scalar && kind !== 'text') ? text : stringLiteral(text);
}

function membership(sql: string, values: unknown[], kind: ColumnKind, negated: boolean): string {
  const listed = values.filter((value) => !isNullValue(value)).map((value) => literal(value, kind));
  const not = negated ? 'NOT ' : '';
  const parts = [
    ...(listed.length > 0 ? [`${sql} ${not}IN (${listed.join(', ')})`] : []),
    ...(listed.length < values.length ? [`${sql} IS ${not}NULL`] : []),
  ];
  if (parts.length === 0) throw new UnsupportedError('one of its filters has an empty list of values');
  return parts.length === 1 ? parts.join('') : `(${parts.join(negated ? ' AND ' : ' OR ')})`;
}

/** A filter of the form column, operator, value as a SQL condition on the expression `sql`. */
function simpleCondition(dataset: Dataset, sql: string, { subject, operator, comparator }: Fields): string {
  const name = textOf(operator).toUpperCase();
  const kind = dataset.storedKind(subject);
  if (/^IS (NOT )?NULL$|^IS (TRUE|FALSE)$/.test(name)) return `${sql} ${name}`;
  const values = Array.isArray(comparator) ? comparator : [comparator];
  if (kind === 'text') dataset.noteStringComparison(/\bLIKE/.test(name));
  if (name === 'IN' || name === 'NOT IN') return membership(sql, values, kind, name === 'NOT IN');
  const [value] = values;
  if (isNullValue(value) && (name === '==' || name === '!='))
    return membership(sql, [null], kind, name === '!=');
  if (!isNullValue(value) && COMPARISONS[name]) return `${sql} ${COMPARISONS[name]} ${literal(value, kind)}`;
  if (!isNullValue(value) && /^(NOT )?I?LIKE$/.test(name))
    return `${kind === 'text' ? sql : `CAST(${sql} AS VARCHAR)`} ${name} ${literal(value, 'text')}`;
  throw new UnsupportedError(`its filter “${dataset.column(subject).name} ${name}” is not supported`);
}

/** The time restrictions of a chart, as Superset resolves them. */
export interface TimeFilters {
  /**
   * The time range of each filtered column; `range` may be “No filter”. A dashboard's time range filter
   * replaces these ranges.
   */
  ranges: { column: unknown; range: string }[];
  /** The ad hoc filters that still apply, without the temporal ones. */
  others: Fields[];
  /** The temporal ad hoc filters whose range is overridden by the chart's time range. */
  overridden: Fields[];
}

/**
 * Converts the legacy settings `since` and `until` to `time_range`. They take precedence over it, as they do
 * when Superset loads a saved chart.
 */
export function withLegacyRange(params: Fields): Fields {
  if (!('since' in params || 'until' in params)) return params;
  const { since, until, ...rest } = params;
  return { ...rest, time_range: `${textOf(since)} : ${textOf(until)}` };
}

/**
 * Resolves `time_range`, `granularity_sqla` and the temporal ad hoc filters. `time_range` replaces the range of every
 * temporal filter, and `granularity_sqla` replaces the filters on one column.
 */
export function timeFiltersOf(dataset: Dataset, settings: Settings): TimeFilters {
  const filters = listOf(settings.take('adhoc_filters')).map(fieldsOf);
  const temporal = filters.filter((filter) => filter.operator === 'TEMPORAL_RANGE');
  const granularity = textOf(settings.take('granularity_sqla'));
  const axis = settings.peek('x_axis');
  const chartRange = granularity || temporal.length > 0 ? textOf(settings.take('time_range')) : '';
  let ranges = temporal.map(({ subject, comparator }) => ({
    column: subject,
    range: chartRange || textOf(comparator),
  }));
  let others = filters.filter((filter) => !temporal.includes(filter));
  if (granularity) {
    const main = textOf(dataset.fields.main_dttm_col);
    const column = dataset.isTemporal(granularity) || !main ? granularity : main;
    const range = chartRange || ((ranges.find((each) => each.column === axis) ?? ranges[0])?.range ?? '');
    const replaced = dataset.isTemporal(axis)
      ? axis
      : (ranges.find((each) => each.column === granularity) ?? ranges[0])?.column;
    const columns =
      dataset.fields.always_filter_main_dttm && main && main !== column ? [column, main] : [column];
    ranges = [
      ...columns.map((each) => ({ column: each, range })),
      ...ranges.filter((each) => each.column !== replaced),
    ];
    if (replaced) others = others.filter((filter) => filter.subject !== replaced);
  }
  const overridden = temporal.filter(
    ({ subject, comparator }) =>
      (textOf(comparator) || NO_FILTER) !== NO_FILTER &&
      !ranges.some(({ column, range }) => column === subject && range === comparator),
  );
  return { ranges, others, overridden };
}

export interface Conditions {
  where: string[];
  having: string[];
  /** Reasons why the result may differ from Superset's. */
  changes: string[];
  notes: string[];
}

/** The WHERE and HAVING conditions of a chart. `fixed` holds dashboard filters that become part of its SQL. */
export function conditionsOf(dataset: Dataset, settings: Settings, fixed: Fields[]): Conditions {
  const { ranges, others, overridden } = timeFiltersOf(dataset, settings);
  const where = ranges.flatMap(({ column, range }) => rangeConditions(dataset.timeColumn(column).sql, range));
  const having: string[] = [];
  const changes: string[] = [];
  const notes = overridden.map(
    ({ comparator }) =>
      `the time filter “${comparator}” is overridden by the chart's time range, as in Superset`,
  );
  const unapplied = textOf(settings.take('time_range'));
  if (ranges.length === 0 && !/^(No filter| : |)$/.test(unapplied))
    changes.push(`${describeSetting('time_range', unapplied)} is not applied: the chart has no time column`);
  for (const filter of [...others, ...fixed]) {
    const name = textOf(filter.subject);
    if (filter.expressionType === 'SQL') {
      const sql = dataset.customSql(filter.sqlExpression);
      if (sql) (filter.clause === 'HAVING' ? having : where).push(`(${sql})`);
    } else if (!dataset.findColumn(name) && dataset.findMetric(name)) {
      having.push(simpleCondition(dataset, `(${dataset.metric(name).sql})`, filter));
    } else {
      const condition = simpleCondition(dataset, dataset.column(filter.subject).sql, filter);
      (filter.clause === 'HAVING' ? having : where).push(condition);
      if (name && !dataset.findColumn(name))
        changes.push(
          `the filter on “${name}” is applied; Superset skips it because the dataset lacks that column`,
        );
    }
  }
  return { where: [...new Set(where)], having, changes, notes };
}
