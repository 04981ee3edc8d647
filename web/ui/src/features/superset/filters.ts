import type { FilterSpec } from '../../api/types.ts';
import { nameFrom, uniqueName } from '../resources/names.ts';
import { type Fields, fieldsOf, listOf, textOf, UnsupportedError } from './archive.ts';
import { isNullValue, timeFiltersOf } from './conditions.ts';
import type { Dataset } from './dataset.ts';
import { FILTER_KEYS } from './knownSettings.ts';
import type { Tile } from './layout.ts';
import { isSet, Settings, untranslated } from './settings.ts';
import { rangeAsDays } from './timeRange.ts';

const FILTERS_MAX = 30;
const TARGETS_MAX = 20;
const DEFAULT_VALUES_MAX = 1000;
const NO_FILTER = 'No filter';

/** A chart, and the effects of the dashboard's filters on it. `translateFilters` modifies it. */
export interface FilteredChart {
  tile: Tile;
  dataset: Dataset;
  params: Fields;
  /**
   * Filter defaults that are written into the chart's SQL as ad hoc filters, because no Weir filter can apply
   * them to this chart.
   */
  fixedFilters: Fields[];
  ignoreFilters: string[];
  captions: string[];
  changes: string[];
}

/** Describes how one Superset dashboard filter (a “native filter”) restricts charts. */
interface Restriction {
  /** The equivalent Weir filter, or the reason why there is none. */
  control: Pick<FilterSpec, 'type' | 'default'> | string;
  /** A description of the default; empty if there is none. */
  summary: string;
  /** The columns that Superset restricts in a chart; none if the filter does not affect it. */
  columnsOf(chart: FilteredChart): string[];
  /** Writes the filter's default value into the chart's query. */
  fix(chart: FilteredChart): void;
}

function isInScope(filter: Fields, { id, meta, ancestors }: Tile): boolean {
  const { rootPath = ['ROOT_ID'], excluded } = fieldsOf(filter.scope);
  const identifiers = [textOf(meta.chartId), textOf(meta.uuid)];
  return (
    listOf(rootPath).some((root) => root === id || ancestors.includes(textOf(root))) &&
    !listOf(excluded).some((chart) => identifiers.includes(textOf(chart)))
  );
}

/**
 * Returns the conditions of a filter's default value. Reads them from `extraFormData`, and falls back to the
 * value stored for the filter's input control.
 */
function defaultConditions(filter: Fields, column: string): Fields[] {
  const { extraFormData, filterState } = fieldsOf(filter.defaultDataMask);
  const stored = listOf(fieldsOf(extraFormData).filters).map(fieldsOf);
  if (stored.length > 0)
    return stored.map(({ op, val }) => ({ subject: column, operator: op, comparator: val }));
  const { value, excludeFilterValues = true } = fieldsOf(filterState);
  const values = listOf(value);
  if (filter.filterType === 'filter_range')
    return ['>=', '<=']
      .map((operator, i) => ({ subject: column, operator, comparator: values[i] }))
      .filter(({ comparator }) => !isNullValue(comparator));
  const inverse = fieldsOf(filter.controlValues).inverseSelection && excludeFilterValues;
  return values.length > 0
    ? [{ subject: column, operator: inverse ? 'NOT IN' : 'IN', comparator: values }]
    : [];
}

function valuesControl(conditions: Fields[], temporal: boolean): Restriction['control'] {
  const [first] = conditions;
  if (!first) return { type: 'Values' };
  const values = listOf(first.comparator);
  const exclude = first.operator === 'NOT IN';
  if (conditions.length > 1 || (first.operator !== 'IN' && !exclude) || values.length > DEFAULT_VALUES_MAX)
    return 'its default is not a list of at most 1,000 values';
  if (values.some(isNullValue)) return 'the default of a Weir filter cannot include NULL';
  const text = (value: unknown) => {
    if (temporal && typeof value === 'number')
      return new Date(value)
        .toISOString()
        .replace('T', ' ')
        .replace(/( 00:00:00)?\.000Z$|Z$/, '');
    return value === '<empty string>' ? '' : String(value);
  };
  return { type: 'Values', default: { values: values.map(text), ...(exclude && { exclude }) } };
}

function rangeControl(conditions: Fields[]): Restriction['control'] {
  const bounds: { min?: string; max?: string } = {};
  for (const { operator, comparator } of conditions) {
    if (operator !== '>=' && operator !== '<=' && operator !== '==')
      return 'its default is not an inclusive range';
    if (operator !== '<=') bounds.min = textOf(comparator);
    if (operator !== '>=') bounds.max = textOf(comparator);
  }
  return { type: 'Range', ...(conditions.length > 0 && { default: bounds }) };
}

/**
 * Translates a value or range filter. Superset applies such a filter to every dataset that
 * has a column with the filter's column name.
 */
function columnRestriction(filter: Fields, charts: FilteredChart[]): Restriction {
  const column = textOf(fieldsOf(fieldsOf(listOf(filter.targets)[0]).column).name);
  const conditions = defaultConditions(filter, column);
  const temporal = charts.some(({ dataset }) => dataset.storedKind(column) === 'time');
  const describe = ({ operator, comparator }: Fields) =>
    `${column} ${textOf(operator).toLowerCase()} ${listOf(comparator).map(String).join(', ')}`;
  return {
    control:
      filter.filterType === 'filter_range' ? rangeControl(conditions) : valuesControl(conditions, temporal),
    summary: conditions.map(describe).join(' and '),
    columnsOf: ({ dataset }) => (dataset.findColumn(column) ? [column] : []),
    fix: (chart) => chart.fixedFilters.push(...conditions),
  };
}

const timeRangesOf = ({ dataset, params }: FilteredChart) =>
  timeFiltersOf(dataset, new Settings(params)).ranges;

/**
 * Returns the restriction of a time range filter. In Superset it replaces a chart's own time range, and does
 * not affect charts without a time column.
 */
function timeRestriction(filter: Fields): Restriction {
  const { extraFormData, filterState } = fieldsOf(filter.defaultDataMask);
  const given = textOf(fieldsOf(extraFormData).time_range) || textOf(fieldsOf(filterState).value);
  const range = given === NO_FILTER ? '' : given;
  let control: Restriction['control'] =
    'its default is not a range of whole days that a Weir filter can express';
  try {
    const days = rangeAsDays(range);
    if (days) control = { type: 'DateRange', ...(isSet(days) && { default: days }) };
  } catch (cause) {
    // An unsupported range is ignored here, because each affected chart reports it.
    if (!(cause instanceof UnsupportedError)) throw cause;
  }
  return {
    control,
    summary: range,
    columnsOf: (chart) => [...new Set(timeRangesOf(chart).map(({ column }) => textOf(column)))],
    fix: (chart) => {
      chart.params = { ...chart.params, time_range: range };
    },
  };
}

/** A time grain or time column filter, whose default replaces one setting of the charts. */
function settingRestriction(filter: Fields, key: string): Restriction {
  const { extraFormData, filterState } = fieldsOf(filter.defaultDataMask);
  const value = textOf(fieldsOf(extraFormData)[key]) || textOf(listOf(fieldsOf(filterState).value)[0]);
  return {
    control: 'Weir has no filter of this type',
    summary: value,
    columnsOf: () => [key],
    fix: (chart) => {
      chart.params = { ...chart.params, [key]: value };
    },
  };
}

function restrictionOf(filter: Fields, charts: FilteredChart[]): Restriction {
  switch (filter.filterType) {
    case 'filter_select':
    case 'filter_range':
      return columnRestriction(filter, charts);
    case 'filter_time':
      return timeRestriction(filter);
    case 'filter_timegrain':
      return settingRestriction(filter, 'time_grain_sqla');
    case 'filter_timecolumn':
      return settingRestriction(filter, 'granularity_sqla');
    default:
      return {
        control: 'Weir has no filter of this type',
        summary: '',
        columnsOf: () => [],
        fix: () => undefined,
      };
  }
}

/**
 * Chooses the column that a Weir filter restricts in each table, and returns the charts that it then filters
 * as Superset does.
 */
function bind(restriction: Restriction, type: string, charts: FilteredChart[]) {
  const targets = new Map<string, string>();
  const bound = charts.filter((chart) => {
    const { dataset } = chart;
    const [column = '', ...others] = restriction.columnsOf(chart);
    const table = dataset.target;
    if (table === null || others.length > 0 || !column || !dataset.isFilterable(column)) return false;
    if (type === 'DateRange' && dataset.storedKind(column) !== 'time') return false;
    if (!targets.has(table) && targets.size < TARGETS_MAX) targets.set(table, column);
    return targets.get(table) === column;
  });
  return { targets, bound };
}

/**
 * Handles a chart that has its own time range, and records the difference: a Weir filter narrows that range,
 * whereas Superset's filter replaces it.
 */
function replaceOwnRange(chart: FilteredChart, title: string, hasDefault: boolean): void {
  const own = timeRangesOf(chart).find(({ range }) => !/^(No filter| : |)$/.test(range))?.range;
  if (own === undefined) return;
  if (hasDefault) chart.params = { ...chart.params, time_range: NO_FILTER };
  chart.changes.push(
    hasDefault
      ? `its own time range “${own}” is not restored when the filter “${title}” is cleared`
      : `the filter “${title}” narrows its own time range “${own}” instead of replacing it`,
  );
}

/**
 * Marks the charts that a filter applies to as changed if part of the filter's default cannot be translated.
 */
function markUntranslatedDefault(filter: Fields, title: string, charts: FilteredChart[]): void {
  const extra = fieldsOf(fieldsOf(filter.defaultDataMask).extraFormData);
  const known = {
    filter_time: 'time_range',
    filter_timegrain: 'time_grain_sqla',
    filter_timecolumn: 'granularity_sqla',
    filter_select: 'filters',
    filter_range: 'filters',
  }[textOf(filter.filterType)];
  const changes = untranslated(extra, new Set([known ?? ''])).map(
    (setting) => `the default ${setting} of the filter “${title}” is not translated`,
  );
  if (fieldsOf(filter.controlValues).defaultToFirstItem)
    changes.push(`the filter “${title}” does not select its first value automatically`);
  for (const chart of charts) chart.changes.push(...changes);
}

/**
 * Translates the native filters of a dashboard. Where a control cannot restrict a chart as Superset does, the default
 * becomes part of the chart's SQL, so that the dashboard opens with the same numbers.
 *
 * @param rejected reasons why the server refused controls, by filter name
 */
export function translateFilters(
  configuration: Fields[],
  charts: FilteredChart[],
  rejected: Map<string, string>,
): { filters: FilterSpec[]; notes: string[] } {
  const filters: FilterSpec[] = [];
  const notes: string[] = [];
  const names: string[] = [];
  // Translate time column filters first, because they decide which column a time range filter restricts.
  const early = (filter: Fields) => Number(filter.filterType === 'filter_timecolumn');
  for (const filter of configuration.toSorted((a, b) => early(b) - early(a))) {
    if (filter.type === 'DIVIDER') continue;
    const title = textOf(filter.name).slice(0, 200);
    const name = uniqueName(nameFrom(title, 'filter'), names);
    names.push(name);
    const inScope = charts.filter(({ tile }) => isInScope(filter, tile));
    const restriction = restrictionOf(filter, inScope);
    const affected = inScope.filter((chart) => restriction.columnsOf(chart).length > 0);
    const full =
      filters.length === FILTERS_MAX ? `a dashboard has at most ${FILTERS_MAX} filters` : undefined;
    const control = rejected.get(name) ?? full ?? restriction.control;
    const { targets, bound } = bind(
      restriction,
      typeof control === 'string' ? '' : control.type,
      typeof control === 'string' ? [] : affected,
    );
    const unbound = affected.filter((chart) => !bound.includes(chart));
    markUntranslatedDefault(filter, title, inScope);
    for (const chart of restriction.summary ? unbound : []) {
      restriction.fix(chart);
      chart.captions.push(`${title}: ${restriction.summary}`);
    }
    if (typeof control === 'string' || bound.length === 0) {
      const reason =
        typeof control === 'string' ? control : 'it restricts no table column of an imported chart';
      const fixed =
        restriction.summary && unbound.length > 0
          ? `; its default (${restriction.summary}) is part of the charts' SQL`
          : '';
      notes.push(`Filter “${title}” is not imported: ${reason}${fixed}`);
      continue;
    }
    filters.push({
      name,
      title,
      ...control,
      targets: [...targets].map(([table, column]) => ({ table, column })),
    });
    for (const chart of unbound) chart.changes.push(`it does not follow the filter “${title}”`);
    const excludes = control.default?.exclude;
    // Superset's NOT IN also removes the rows in which the column is NULL.
    for (const chart of excludes ? bound : [])
      chart.changes.push(`the filter “${title}” keeps rows with NULL, which Superset excludes`);
    if (control.type === 'DateRange')
      for (const chart of bound) replaceOwnRange(chart, title, restriction.summary !== '');
    // A Weir filter restricts its tables in every query, including the query of a virtual dataset.
    for (const chart of charts) {
      const table = chart.dataset.target;
      if (!bound.includes(chart) && (table === null || targets.has(table))) chart.ignoreFilters.push(name);
    }
    const options = fieldsOf(filter.controlValues);
    const dropped = untranslated({ ...filter, ...options }, FILTER_KEYS);
    if (options.inverseSelection && !excludes) dropped.push('inverseSelection = true');
    if (options.multiSelect === false) dropped.push('multiSelect = false');
    notes.push(...dropped.map((setting) => `Filter “${title}”: ${setting} is not translated`));
  }
  return { filters, notes };
}
