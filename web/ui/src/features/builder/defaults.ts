import type { Catalog, ResultColumn, TableInfo } from '../../api/types.ts';
import { isIdentifier, toTime, typeKind } from '../../ui/format.ts';
import { quoteIdentifier, tableName } from '../../ui/sql.ts';
import {
  type BuilderQuery,
  columnNames,
  type Field,
  type Grain,
  type Group,
  groupBy,
} from './builderQuery.ts';
import { isCoordinate } from './kinds.ts';

const DAY = 86_400_000;
/**
 * The default time grain for data that spans up to the given number of days. The limits give a chart about a
 * hundred points.
 */
const GRAIN_BY_DAYS: [number, Grain][] = [
  [3, 'hour'],
  [120, 'day'],
  [800, 'week'],
  [4000, 'month'],
];

/** A table column with its statistics. */
export interface KnownField extends Field {
  key?: boolean;
  min?: string | null;
  max?: string | null;
}

/** Returns a group for a column, with a grain or bin width that suits its value range. */
export function groupFor(field: KnownField): Group {
  const [min, max] = [field.min, field.max];
  if (isCoordinate(field.name)) return { column: field.name };
  if (typeKind(field.type) === 'time') {
    const from = min == null ? null : toTime(min);
    const to = max == null ? null : toTime(max);
    if (from === null || to === null) return groupBy(field);
    const days = (to - from) / DAY;
    return { column: field.name, grain: GRAIN_BY_DAYS.find(([most]) => days <= most)?.[1] ?? 'year' };
  }
  return groupBy(field, min != null && max != null ? { min: Number(min), max: Number(max) } : undefined);
}

/** Returns the default query for a table: the row count over time, or else by category. */
export function defaultQuery(table: string, fields: KnownField[]): BuilderQuery {
  const free = fields.filter((field) => !field.key);
  const time = free.find((field) => typeKind(field.type) === 'time');
  const category = free.find((field) => ['text', 'boolean'].includes(typeKind(field.type)));
  const field = time ?? category;
  return {
    table,
    groups: field ? [groupFor(field)] : [],
    measures: [{ aggregate: 'count' }],
    order: time || !field ? 'groups' : 'largest',
    limit: time || !field ? null : LIMIT,
  };
}

/** Returns the numeric columns, with keys and identifiers last. */
export function numbersOf(fields: KnownField[]): KnownField[] {
  const numbers = fields.filter((field) => typeKind(field.type) === 'number');
  const names = (field: KnownField) => field.key || isIdentifier(field.name, field.type, []);
  return [...numbers.filter((field) => !names(field)), ...numbers.filter(names)];
}

/** The default number of groups in a ranking. */
export const LIMIT = 15;

export interface TableChoice {
  /** The table name in SQL syntax. */
  table: string;
  namespace: string;
  name: string;
  fields: KnownField[];
}

/** Every table and view of the catalog. */
export const tablesOf = (catalog: Catalog | undefined): TableChoice[] =>
  (catalog?.namespaces ?? []).flatMap((namespace) =>
    namespace.tables.map((table) => ({
      table: tableName(namespace.name, table.name),
      namespace: namespace.name,
      name: table.name,
      fields: table.columns,
    })),
  );

/** Returns the columns of a table with their value bounds. */
export const fieldsOf = (info: TableInfo): KnownField[] => info.columns;

function groupType({ grain, step }: Group, field: Field | undefined): string {
  if (step !== undefined) return 'DOUBLE';
  if (grain === 'hour of day') return 'BIGINT';
  if (grain === 'weekday' || grain === 'month of year') return 'VARCHAR';
  return grain ? 'TIMESTAMP' : (field?.type ?? 'VARCHAR');
}

/** Predicts the result columns of a builder query without running it. */
export function columnsOf(query: BuilderQuery, fields: Field[]): ResultColumn[] {
  const names = columnNames(query);
  const types = [
    ...query.groups.map((group) =>
      groupType(
        group,
        fields.find((field) => field.name === group.column),
      ),
    ),
    ...query.measures.map(() => 'DOUBLE'),
  ];
  return names.map((name, i) => ({ name, type: types[i] ?? '', nullable: true }));
}

/** Returns the initial text of a custom SQL query. */
export const defaultSql = (table: string) =>
  `SELECT *\nFROM ${table || quoteIdentifier('table')}\nLIMIT 1000`;
