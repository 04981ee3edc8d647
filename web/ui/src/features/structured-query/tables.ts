import type { Catalog } from '../../api/types.ts';
import { tokenizeSql } from '../../ui/sqlLexer.ts';
import type { Field } from './fields.ts';

/** A table or view of the catalog. */
export interface CatalogRelation {
  /** `namespace.name` without quotes, as structured queries and models name tables. */
  path: string;
  namespace: string;
  name: string;
  fields: Field[];
}

export const relationsOf = (catalog: Catalog | undefined): CatalogRelation[] =>
  (catalog?.namespaces ?? []).flatMap((namespace) =>
    namespace.tables.map((table) => ({
      path: `${namespace.name}.${table.name}`,
      namespace: namespace.name,
      name: table.name,
      fields: table.columns,
    })),
  );

/** Adds the namespace to an unqualified table name. */
export const qualified = (table: string, namespace = 'default') =>
  table.includes('.') ? table : `${namespace}.${table}`;

export function findRelation(relations: CatalogRelation[], table: string, namespace?: string) {
  const path = qualified(table, namespace).toLowerCase();
  return relations.find((relation) => relation.path.toLowerCase() === path);
}

export const unquoted = (name: string) =>
  name.startsWith('"') ? name.slice(1, -1).replaceAll('""', '"') : name;

/** Converts a SQL name of one or two identifiers to plain text; null for any other SQL. */
export function plainName(sql: string): string | null {
  const tokens = [...tokenizeSql(sql)];
  const isName = tokens.every(({ kind, text }, i) =>
    i % 2 === 1 ? text === '.' : kind === 'WORD' || kind === 'QUOTED_NAME',
  );
  return isName && (tokens.length === 1 || tokens.length === 3)
    ? tokens.map(({ text }) => unquoted(text)).join('')
    : null;
}
