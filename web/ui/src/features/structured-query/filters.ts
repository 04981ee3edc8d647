import type { QueryFilter } from '../../api/structured.ts';
import { type TypeKind, typeKind } from '../../ui/format.ts';
import { fieldLabel, type Titles } from '../../ui/labels.ts';
import type { Calendar } from '../../ui/periods.ts';
import { periodOf, rangeOf } from '../../ui/relativePeriods.ts';
import { filterSentence } from '../charts/describeFilters.ts';
import type { Field } from './fields.ts';
import { patched } from './patch.ts';

/** An entry of the filter editor's condition list. `Relative` is a `DateRange` that ends near today. */
export type Condition = QueryFilter['operator'] | 'Relative';

const CONDITIONS: Record<Condition, string> = {
  In: 'is',
  NotIn: 'is not',
  Range: 'is between',
  GreaterThan: 'is greater than',
  LessThan: 'is less than',
  DateRange: 'is between dates',
  Relative: 'is in the last',
  Contains: 'contains',
  NotContains: 'does not contain',
  StartsWith: 'starts with',
  EndsWith: 'ends with',
  IsNull: 'is null',
  IsNotNull: 'is not null',
};

const COMPARISONS: Condition[] = ['Range', 'GreaterThan', 'LessThan'];
const TEXT: Condition[] = ['Contains', 'NotContains', 'StartsWith', 'EndsWith'];
const NULLS: Condition[] = ['IsNull', 'IsNotNull'];
const VALUES: Condition[] = ['In', 'NotIn'];
/** The conditions for each kind of type. The first is the default. */
const BY_KIND: Record<TypeKind, Condition[]> = {
  text: [...VALUES, ...TEXT, ...NULLS],
  number: [...COMPARISONS, ...VALUES, ...NULLS],
  time: ['DateRange', 'Relative', ...NULLS],
  boolean: [...VALUES, ...NULLS],
  other: NULLS,
};

function conditionsOf(field: Field | undefined): Condition[] {
  return field?.type ? BY_KIND[typeKind(field.type)] : (Object.keys(CONDITIONS) as Condition[]);
}

export const conditionOf = (filter: QueryFilter): Condition =>
  filter.operator === 'DateRange' && periodOf(filter) ? 'Relative' : filter.operator;

/** Returns the conditions that a filter can have, with their titles. */
export function conditionsFor(filter: QueryFilter, field: Field | undefined) {
  const isBucket = filter.grain !== undefined || filter.binWidth !== undefined;
  const offered = filter.measure ? COMPARISONS : isBucket ? VALUES : conditionsOf(field);
  const all = [...new Set([...offered, conditionOf(filter)])];
  return Object.fromEntries(all.map((condition) => [condition, CONDITIONS[condition]]));
}

/** Returns a filter on a field that still lacks its values. */
export const newFilter = (field: Field): QueryFilter =>
  withCondition({ field: field.name, operator: 'IsNull' }, conditionsOf(field)[0] ?? 'In');

/** Changes the condition of a filter. The values stay if they mean the same to both conditions. */
export function withCondition(filter: QueryFilter, condition: Condition): QueryFilter {
  const related = [VALUES, TEXT, ['GreaterThan', 'LessThan']] as Condition[][];
  const keeps = related.some((group) => group.includes(condition) && group.includes(filter.operator));
  const base = keeps
    ? filter
    : patched(filter, { values: undefined, withNull: undefined, min: undefined, max: undefined });
  return condition === 'Relative'
    ? { ...base, operator: 'DateRange', ...rangeOf({ count: 30, unit: 'day', current: true }) }
    : { ...base, operator: condition };
}

/** Whether a filter has the values that its operator needs. Incomplete filters are neither run nor saved. */
export function isComplete({ operator, values = [], withNull, min, max }: QueryFilter): boolean {
  if (NULLS.includes(operator)) return true;
  if (operator === 'Range' || operator === 'DateRange') return min !== undefined || max !== undefined;
  return values.length > 0 || withNull === true;
}

export const valueTitle = (value: string | null) =>
  value === null ? 'null' : value.trim() ? value : `'${value}'`;

/** Describes a filter in a few words, such as "Origin is ORD, JFK". */
export function describeFilter(filter: QueryFilter, titles?: Titles, calendar?: Calendar): string {
  const subject = fieldLabel(filter.field ?? filter.measure ?? '', titles);
  return isComplete(filter) ? filterSentence(subject, filter, calendar) : `${subject}: not set`;
}
