import { typeKind } from '../../ui/format.ts';
import type { Field } from '../structured-query/fields.ts';
import { type CatalogRelation, findRelation } from '../structured-query/tables.ts';
import { fieldsOf, identifierFrom, type Join, type ModelSpec, namesOf } from './modelSpec.ts';

const KEY_SUFFIX = /(id|code|key|no|number)$/;

const normal = (name: string) => (name.split('.').at(-1) ?? '').toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
const singular = (word: string) =>
  word
    .replace(/ies$/, 'y')
    .replace(/(ss|x|ch|sh)es$/, '$1')
    .replace(/([^s])s$/, '$1');

/** Rates how likely it is that `field` refers to `column` of a table; 0 if nothing suggests it. */
function likelihood(field: Field, table: string, column: Field): number {
  if (typeKind(field.type) !== typeKind(column.type)) return 0;
  const [left, right] = [normal(field.name), normal(column.name)];
  const nouns = [normal(table), ...table.toLowerCase().split(/[^\p{L}]+/u)].filter(Boolean).map(singular);
  // `customer_id` refers to `customers.id` or to `customers.customer_id`.
  if (nouns.some((noun) => left === noun + right || (left === right && left.startsWith(noun)))) return 4;
  if (nouns.includes(left) && (column.key || KEY_SUFFIX.test(right))) return 3;
  // Two tables that both have `id` or a generated key are not related by it.
  if (left !== right || left === 'id' || (field.key && column.key && !KEY_SUFFIX.test(left))) return 0;
  return column.key || KEY_SUFFIX.test(left) ? 2 : 1;
}

function bestKey(fields: Field[], relation: CatalogRelation) {
  const pairs = fields.flatMap((field) =>
    relation.fields.map((column) => ({
      field: field.name,
      column: column.name,
      score: likelihood(field, relation.name, column),
    })),
  );
  return pairs.reduce((best, pair) => (pair.score > best.score ? pair : best), {
    field: '',
    column: '',
    score: 0,
  });
}

/** Returns a join to a table, with the keys that its names suggest. They are empty if nothing matches. */
export function joinTo(relation: CatalogRelation, fields: Field[], taken: string[]): Join {
  const { field, column } = bestKey(fields, relation);
  return {
    name: identifierFrom(singular(relation.name), taken),
    table: relation.path,
    keys: [{ field, column }],
  };
}

/** Returns the table that the fields most likely refer to. */
export function likeliestTable(fields: Field[], relations: CatalogRelation[]): CatalogRelation | undefined {
  const scored = relations.map((relation) => ({ relation, score: bestKey(fields, relation).score }));
  return scored.sort((a, b) => b.score - a.score)[0]?.relation;
}

const JOINS_MAX = 20;

/** Returns the column by which `field` names a row of the table: `customerID` in `customers` or `crm_customers`. */
function keyNamedBy(field: Field, relation: CatalogRelation): Field | undefined {
  const name = normal(field.name);
  const noun = name.replace(KEY_SUFFIX, '');
  const nouns = [normal(relation.name), normal(relation.name.split('_').at(-1) ?? '')].map(singular);
  if (noun === name || !nouns.includes(noun)) return undefined;
  return relation.fields.find(
    (column) =>
      typeKind(column.type) === typeKind(field.type) &&
      [name, name.slice(noun.length)].includes(normal(column.name)),
  );
}

/** Suggests a join for each field that names the key of another table in the base table's namespace. */
export function suggestJoins(spec: ModelSpec, relations: CatalogRelation[]): Join[] {
  const { joins = [] } = spec;
  const relationOf = (table: string) => findRelation(relations, table, spec.namespace);
  const base = relationOf(spec.table);
  const used = [base, ...joins.map(({ table }) => relationOf(table))];
  // With `territories` and `employee_territories`, the shorter name is the table of the noun.
  const candidates = relations
    .filter(({ namespace }) => namespace === base?.namespace)
    .sort((a, b) => a.name.length - b.name.length);
  const prefix = base?.name.slice(0, base.name.lastIndexOf('_') + 1) ?? '';
  const suggested: Join[] = [];
  for (const field of fieldsOf(spec, relations)) {
    const matches = candidates.filter((candidate) => keyNamedBy(field, candidate));
    const relation = matches.find(({ name }) => name.startsWith(prefix)) ?? matches[0];
    const column = relation && keyNamedBy(field, relation);
    const isJoined = joins.some(({ keys }) => keys.some((key) => key.field === field.name));
    if (!relation || !column || isJoined || used.includes(relation)) continue;
    used.push(relation);
    const taken = [base?.name ?? '', ...namesOf(joins), ...namesOf(suggested)];
    suggested.push({
      name: identifierFrom(singular(relation.name), taken),
      table: relation.path,
      keys: [{ field: field.name, column: column.name }],
    });
  }
  return suggested.slice(0, Math.max(0, JOINS_MAX - joins.length));
}

/** Adds the suggested joins, and those that their fields suggest in turn. */
export function withSuggestedJoins(spec: ModelSpec, relations: CatalogRelation[]): ModelSpec {
  const more = suggestJoins(spec, relations);
  return more.length === 0
    ? spec
    : withSuggestedJoins({ ...spec, joins: [...(spec.joins ?? []), ...more] }, relations);
}
