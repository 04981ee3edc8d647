import type { ModelResource } from '../../api/structured.ts';
import { quoteIdentifier } from '../../ui/sql.ts';
import { tokenizeSql } from '../../ui/sqlLexer.ts';
import { metadataOf } from '../resources/names.ts';
import type { Field } from '../structured-query/fields.ts';
import { isComplete } from '../structured-query/filters.ts';
import { freeName, patched, replaced } from '../structured-query/patch.ts';
import { type CatalogRelation, findRelation, unquoted } from '../structured-query/tables.ts';

export type ModelSpec = ModelResource['spec'];
export type Join = NonNullable<ModelSpec['joins']>[number];
export type CalculatedColumn = NonNullable<ModelSpec['columns']>[number];
export type ModelMeasure = NonNullable<ModelSpec['measures']>[number];

export type ModelField = NonNullable<ModelSpec['fields']>[number];

export const NAME_MAX = 63;
/** Leaves room for the suffix that makes a name unique. */
const STEM_MAX = NAME_MAX - 3;

/** Turns text into an unused name for a join, column or measure. */
export function identifierFrom(text: string, taken: string[] = []): string {
  const plain = text.trim().normalize('NFKD').replace(/\p{M}/gu, '').replace(/\W+/g, '_');
  return freeName((/^[A-Za-z_]/.test(plain) ? plain : `_${plain}`).slice(0, STEM_MAX), taken);
}

export const namesOf = (items: { name: string }[] = []) => items.map(({ name }) => name);

export function newModel(warehouse: string, table: string): ModelSpec {
  const name = (table.split('.').at(-1) ?? '').replaceAll('_', ' ');
  return { warehouseRef: { name: warehouse }, title: name.charAt(0).toUpperCase() + name.slice(1), table };
}

/**
 * Returns the fields of a model that may be unsaved. Only the server can infer the type of a calculated
 * column, so it is empty here.
 */
export function fieldsOf(spec: ModelSpec, relations: CatalogRelation[]): Field[] {
  const columnsOf = (table: string) => findRelation(relations, table, spec.namespace)?.fields ?? [];
  const joins = spec.joins ?? [];
  return [
    ...columnsOf(spec.table),
    ...joins.flatMap(({ name, table }) =>
      columnsOf(table).map((column) => ({ ...column, name: `${name}.${column.name}`, joined: true })),
    ),
    ...(spec.columns ?? []).map(({ name }) => ({ name, type: '', calculated: true })),
  ];
}

/** Returns a field as it is written in an expression. */
export function fieldSql({ name, joined }: Pick<Field, 'name' | 'joined'>): string {
  const dot = joined ? name.indexOf('.') : -1;
  return (dot < 0 ? [name] : [name.slice(0, dot), name.slice(dot + 1)]).map(quoteIdentifier).join('.');
}

/** Renames an identifier in an expression: a qualifier (`from.x`), or else a name that stands alone. */
function renamedIn(expression: string, from: string, to: string, isQualifier = false): string {
  const tokens = tokenizeSql(expression);
  const renamed = tokens.map(({ kind, text }, i) => {
    const next = tokens[i + 1]?.text;
    const isName =
      (kind === 'WORD' || kind === 'QUOTED_NAME') && unquoted(text).toLowerCase() === from.toLowerCase();
    const fits = tokens[i - 1]?.text !== '.' && next !== '(' && (next === '.') === isQualifier;
    return isName && fits ? quoteIdentifier(to) : text;
  });
  return renamed.join('');
}

function withFields(
  spec: ModelSpec,
  field: (name: string) => string,
  sql: (expression: string) => string,
): ModelSpec {
  return patched(spec, {
    joins: spec.joins?.map((join) => ({
      ...join,
      keys: join.keys.map((key) => ({ ...key, field: field(key.field) })),
    })),
    fields: spec.fields?.map((entry) => ({ ...entry, name: field(entry.name) })),
    columns: spec.columns?.map((column) => ({ ...column, expression: sql(column.expression) })),
    measures: spec.measures?.map((measure) =>
      patched(measure, {
        field: measure.field && field(measure.field),
        filters: measure.filters?.map((filter) => ({ ...filter, field: field(filter.field ?? '') })),
      }),
    ),
  });
}

/** Updates the references to a renamed join. */
export const followJoin = (spec: ModelSpec, from: string, to: string) =>
  from === to
    ? spec
    : withFields(
        spec,
        (name) => (name.startsWith(`${from}.`) ? to + name.slice(from.length) : name),
        (expression) => renamedIn(expression, from, to, true),
      );

/** Updates the references to a renamed calculated column. */
export const followColumn = (spec: ModelSpec, from: string, to: string) =>
  from === to
    ? spec
    : withFields(
        spec,
        (name) => (name === from ? to : name),
        (expression) => renamedIn(expression, from, to),
      );

/** Updates the references to a renamed measure. */
export function followMeasure(spec: ModelSpec, from: string, to: string): ModelSpec {
  if (from === to) return spec;
  const follow = (name: string) => (name === from ? to : name);
  const measures = spec.measures?.map((measure) =>
    patched(measure, {
      ratio: measure.ratio && {
        numerator: follow(measure.ratio.numerator),
        denominator: follow(measure.ratio.denominator),
      },
      expression: measure.expression && renamedIn(measure.expression, from, to),
    }),
  );
  return { ...spec, measures };
}

/** Replaces the label, description, format and visibility of a field. An entry without any is removed. */
export function withField(spec: ModelSpec, entry: ModelField): ModelSpec {
  const { fields = [] } = spec;
  const index = fields.findIndex(({ name }) => name.toLowerCase() === entry.name.toLowerCase());
  const next = Object.keys(entry).length > 1 ? entry : null;
  return {
    ...spec,
    fields: index < 0 ? [...fields, ...(next ? [next] : [])] : replaced(fields, index, next),
  };
}

/** Removes the entries of the fields that an edit has removed, such as those of a join. */
export function withoutLostFields(old: ModelSpec, next: ModelSpec, relations: CatalogRelation[]): ModelSpec {
  const namesIn = (spec: ModelSpec) => namesOf(fieldsOf(spec, relations)).map((name) => name.toLowerCase());
  const [before, after] = [namesIn(old), namesIn(next)];
  const isLost = (name: string) => before.includes(name) && !after.includes(name);
  return patched(next, { fields: next.fields?.filter(({ name }) => !isLost(name.toLowerCase())) });
}

const orNone = <T>(list: T[] | undefined) => (list?.length ? list : undefined);

/** Wraps a spec in a Model resource, without empty lists and incomplete filters. */
export const resourceOf = (slug: string, spec: ModelSpec, old?: ModelResource): ModelResource => ({
  apiVersion: 'weir.dev/v1alpha1',
  kind: 'Model',
  metadata: metadataOf(slug, old?.metadata.labels),
  spec: patched(spec, {
    joins: orNone(spec.joins),
    columns: orNone(spec.columns),
    fields: orNone(spec.fields),
    measures: orNone(
      spec.measures?.map((m) => patched(m, { filters: orNone(m.filters?.filter(isComplete)) })),
    ),
  }),
});
