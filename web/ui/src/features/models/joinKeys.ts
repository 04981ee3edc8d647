import { typeKind } from '../../ui/format.ts';
import type { Field } from '../structured-query/fields.ts';
import type { CatalogRelation } from '../structured-query/tables.ts';
import { identifierFrom, type Join } from './modelSpec.ts';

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
