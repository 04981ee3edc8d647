import type { Completion, CompletionSource } from '@codemirror/autocomplete';
import type { Catalog, CatalogTable } from '../../api/types.ts';
import { quoteIdentifier } from '../../ui/sql.ts';
import { isTrivia, type SqlToken, tokenizeSql } from '../../ui/sqlLexer.ts';
import { nameOf } from './relations.ts';

/** Longer texts get no column completion, which reads the whole text for each word. */
export const TEXT_MAX = 200_000;

/** Returns the tokens of the statement at `position`; none inside a string, comment or parameter. */
function statementAt(sql: string, position: number): SqlToken[] {
  let tokens: SqlToken[] = [];
  let end = 0;
  for (const token of tokenizeSql(sql)) {
    const start = end;
    end += token.text.length;
    const touched = start < position && position <= end;
    if (touched && !['WORD', 'WHITESPACE', 'SYMBOL'].includes(token.kind)) return [];
    if (token.text === ';' && start >= position) break;
    if (token.text === ';') tokens = [];
    else if (!isTrivia(token)) tokens.push(token);
  }
  return tokens;
}

/** Returns the catalog's tables that a statement names. */
function tablesIn(tokens: SqlToken[], catalog: Catalog, home: string): CatalogTable[] {
  const names = new Set(
    tokens.map((token, i) => {
      const qualifier = tokens[i - 1]?.text === '.' ? tokens[i - 2] : undefined;
      return `${qualifier ? nameOf(qualifier) : home.toLowerCase()}.${nameOf(token)}`;
    }),
  );
  return catalog.namespaces.flatMap((namespace) =>
    namespace.tables.filter((table) => names.has(`${namespace.name}.${table.name}`.toLowerCase())),
  );
}

/** Returns the columns of the tables that the statement at `position` names. */
export function columnsAt(
  sql: string,
  position: number,
  catalog: Catalog,
  namespace = 'default',
): Completion[] {
  return tablesIn(statementAt(sql, position), catalog, namespace).flatMap((table) =>
    table.columns.map((column) => ({
      label: column.name,
      apply: quoteIdentifier(column.name),
      type: 'property',
      detail: `${table.name} · ${column.type.toLowerCase()}`,
      // Before keywords and functions.
      boost: 1,
    })),
  );
}

/** Completes unqualified column names. The SQL language package completes those after a table or alias. */
export const columnCompletion =
  (catalog: Catalog | undefined, namespace: string): CompletionSource =>
  (context) => {
    const word = context.matchBefore(/[\w\u00c0-\uffff]*/);
    const { doc } = context.state;
    if (!catalog || !word || doc.length > TEXT_MAX || (word.text === '' && !context.explicit)) return null;
    if (doc.sliceString(Math.max(0, word.from - 1), word.from) === '.') return null;
    const options = columnsAt(doc.toString(), context.pos, catalog, namespace);
    return { from: word.from, options, validFor: /^\w*$/ };
  };
