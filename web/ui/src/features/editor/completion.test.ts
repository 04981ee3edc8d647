import { CompletionContext } from '@codemirror/autocomplete';
import { StandardSQL, schemaCompletionSource } from '@codemirror/lang-sql';
import { EditorState } from '@codemirror/state';
import { QueryClient } from '@tanstack/react-query';
import { describe, expect, it } from 'vitest';
import type { Catalog } from '../../api/types.ts';
import { findColumn } from './columnValues.ts';
import { SOURCES } from './dataCompletion.ts';
import { type EditorScope, modelFieldsRequest, modelsRequest, savedQueriesRequest } from './editorScope.ts';
import { completionSchema } from './editorSetup.ts';
import { afterParsing } from './parsedCompletion.ts';
import { comparedColumn, literalAt } from './valueSite.ts';

const columns = (...names: string[]) => names.map((name) => ({ name, type: 'VARCHAR', nullable: true }));
const table = (name: string, ...names: string[]) => ({ name, kind: 'TABLE', columns: columns(...names) });
const catalog = {
  namespaces: [
    {
      name: 'default',
      tables: [table('orders', 'country', 'Ship Via'), table('customers', 'country', 'city')],
    },
    { name: 'raw', tables: [table('orders', 'state')] },
  ],
} as unknown as Catalog;

const client = new QueryClient();
client.setQueryData(modelsRequest.queryKey, [{ slug: 'sales', title: 'Sales' }]);
client.setQueryData(modelFieldsRequest('sales').queryKey, {
  fields: columns('day', 'customer.country'),
  measures: [{ name: 'revenue' }],
});
client.setQueryData(savedQueriesRequest.queryKey, [{ title: 'Late orders', sql: 'late > 0', owner: 'ana' }]);
const NAMES = { columns: columns('name'), rows: [["O'Brien"], ['Olsen'], ['Olsen'], [null], ['Berg']] };
const scope: EditorScope = {
  client,
  catalog,
  namespace: 'default',
  cluster: null,
  cellResult: (name) => (name === 'people' ? NAMES : undefined),
};

/** Returns the column whose values are completed at the `|`. */
async function columnAt(text: string, namespace = 'default') {
  const site = literalAt(text.replace('|', ''), text.indexOf('|'));
  const compared = site && comparedColumn(site.before);
  const column = compared && (await findColumn({ ...scope, namespace }, site.scopes, compared.parts));
  return column && `${column.relation}: ${column.name}`;
}

/** Returns the text after each completion at the `|`. */
async function completed(source: keyof typeof SOURCES, text: string) {
  const [doc, at] = [text.replace('|', ''), text.indexOf('|')];
  const result = await SOURCES[source](new CompletionContext(EditorState.create({ doc }), at, false), scope);
  return result?.options.map(
    ({ apply, label }) => doc.slice(0, result.from) + (apply ?? label) + doc.slice(result.to ?? at),
  );
}

describe('values', () => {
  it.each([
    ["SELECT * FROM orders WHERE Country = '|", 'orders: country'],
    ["FROM orders o JOIN customers AS c USING (id) WHERE c.country <> 'G|'", 'customers: country'],
    ["FROM orders o, customers WHERE city NOT IN ('a', '|')", 'customers: city'],
    [`SELECT CASE WHEN "ship via" = '| THEN 'x' END FROM orders`, 'orders: Ship Via'],
    ["FROM orders WHERE EXISTS (FROM customers WHERE country = '|')", 'customers: country'],
    ["FROM orders o WHERE EXISTS (FROM customers WHERE o.country = '|')", 'orders: country'],
    ["FROM orders UNION FROM customers WHERE country = '|'; FROM orders", 'customers: country'],
    ["UPDATE raw.orders SET x = 1 WHERE raw.orders.state = '|'", 'raw.orders: state'],
    ["FROM MODEL('sales') s WHERE s.customer.country = '|'", "MODEL('sales'): customer.country"],
    ["WITH orders AS (FROM orders WHERE country = '|') FROM orders", 'orders: country'],
    ["WITH orders AS (SELECT 'x' AS country) FROM orders WHERE country = '|'", null],
    ["FROM orders WHERE 1 IN (FROM (SELECT 'x' AS country) WHERE country = '|')", null],
    ["FROM orders WHERE lower(country) = '|'", null],
    ["FROM orders -- country = '|", null],
    ["FROM orders WHERE country = 'x'|", null],
  ])('should belong to the compared column in %s', async (text, column) => {
    expect(await columnAt(text)).toBe(column);
  });

  it('should resolve a table in the namespace of the notebook', async () => {
    expect(await columnAt("FROM orders WHERE state = '|'", 'raw')).toBe('orders: state');
  });

  it('should be quoted, most frequent first, and omit those of the list', async () => {
    expect(await completed('literals', "FROM people WHERE name = 'o|'")).toEqual([
      "FROM people WHERE name = 'Olsen'",
      "FROM people WHERE name = 'O''Brien'",
    ]);
    expect(await completed('literals', "FROM people WHERE name IN ('O''Brien', 'Olsen', '|)")).toEqual([
      "FROM people WHERE name IN ('O''Brien', 'Olsen', 'Berg')",
    ]);
  });

  it('should not replace the code between an open quote and the next string', async () => {
    expect(await completed('literals', "FROM people WHERE name = 'be| OR name = 'x'")).toEqual([
      "FROM people WHERE name = 'Berg' OR name = 'x'",
    ]);
  });
});

it('should complete the columns of a table after its name', async () => {
  const doc = 'SELECT * FROM customers WHERE customers.c';
  const source = schemaCompletionSource({ schema: completionSchema(catalog), defaultSchema: 'default' });
  const state = EditorState.create({ doc, extensions: StandardSQL.language });
  const result = await afterParsing(source)(new CompletionContext(state, doc.length, false));
  expect(result?.options.map(({ label }) => label)).toEqual(['country', 'city']);
});

it('should complete models, their fields and their measures', async () => {
  expect(await completed('models', 'SELECT 1 FROM mo|')).toEqual(["SELECT 1 FROM MODEL('sales')"]);
  expect(await completed('literals', "FROM model('|')")).toEqual(["FROM model('sales')"]);
  const from = " FROM MODEL('sales')";
  const selected = async (text: string) =>
    (await completed('models', text + from))?.map((sql) => sql.replace(from, ''));
  expect(await selected('SELECT r|')).toEqual([
    'SELECT MEASURE(revenue)',
    'SELECT day',
    'SELECT "customer.country"',
  ]);
  expect(await selected('SELECT MEASURE(|)')).toEqual(['SELECT MEASURE(revenue)']);
  expect(await selected('SELECT customer.|')).toEqual(['SELECT customer.country']);
});

it('should complete the title of a snippet to its SQL, except in a string', async () => {
  expect(await completed('snippets', 'FROM orders WHERE la|')).toEqual(['FROM orders WHERE late > 0']);
  expect(await completed('snippets', "SELECT 'la|'")).toBeUndefined();
});
