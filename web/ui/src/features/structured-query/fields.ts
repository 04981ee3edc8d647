import type { QueryMeasure } from '../../api/structured.ts';
import { isIdentifier, typeKind } from '../../ui/format.ts';

/** A field of a table or model, with the statistics of its column if they are known. */
export interface Field {
  /** A column, `join.column`, or a calculated column. */
  name: string;
  /** The SQL type; empty for a calculated column that is not saved yet. */
  type: string;
  joined?: boolean;
  calculated?: boolean;
  description?: string | null;
  /** Whether field lists omit it. */
  hidden?: boolean | null;
  key?: boolean;
  min?: string | null;
  max?: string | null;
}

/** A named measure of a model. */
export interface NamedMeasure {
  name: string;
  title?: string | null;
  description?: string | null;
  hidden?: boolean | null;
}

export type Aggregate = NonNullable<QueryMeasure['aggregate']>;

export const AGGREGATES: Record<Aggregate, string> = {
  Count: 'Count',
  CountDistinct: 'Distinct count',
  Sum: 'Sum',
  Average: 'Average',
  Median: 'Median',
  Min: 'Minimum',
  Max: 'Maximum',
  P25: 'First quartile',
  P75: 'Third quartile',
  P90: 'P90',
};

/** The aggregates that also accept dates. */
const EXTREMES: Aggregate[] = ['Min', 'Max'];

export const isNumeric = (field: Field) => field.type === '' || typeKind(field.type) === 'number';

/** Returns the fields that an aggregate accepts, with quantities before keys and identifiers. */
export function fieldsFor(aggregate: Aggregate, fields: Field[]): Field[] {
  const allowed = [...fields.filter((field) => !field.hidden), ...fields.filter((field) => field.hidden)];
  if (aggregate === 'Count' || aggregate === 'CountDistinct') return allowed;
  const isQuantity = (field: Field) =>
    isNumeric(field) &&
    !field.key &&
    !field.hidden &&
    !isIdentifier(field.name.split('.').at(-1) ?? '', field.type, []);
  const isOrdered = (field: Field) => EXTREMES.includes(aggregate) && typeKind(field.type) === 'time';
  return [
    ...allowed.filter(isQuantity),
    ...allowed.filter((field) => !isQuantity(field) && (isNumeric(field) || isOrdered(field))),
  ];
}

/** Returns the field for another aggregate: `current` if the aggregate accepts it. A count starts with rows. */
export function fieldFor(aggregate: Aggregate, current: string | undefined, fields: Field[]) {
  if (aggregate === 'Count') return undefined;
  const accepted = fieldsFor(aggregate, fields);
  return (accepted.find((field) => field.name === current) ?? accepted[0])?.name;
}
