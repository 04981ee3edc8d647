/** Loads the values of a column for completion. Ordinary queries read them, so the user's policies apply. */
import { WeirError } from '../../api/client.ts';
import { runStatement } from '../../api/run.ts';
import { typeKind } from '../../ui/format.ts';
import { stringLiteral } from '../../ui/sql.ts';
import type { ResultData } from '../charts/data.ts';
import { CACHE_MILLIS, type EditorScope, loadModelFields } from './editorScope.ts';
import type { Relation } from './relations.ts';

/** The limits of one lookup: the values returned, their length, the rows counted, and the time. */
const VALUES_MAX = 200;
const CHARACTERS_MAX = 200;
const ROWS_MAX = 5_000_000;
const TIMEOUT_MILLIS = 5000;

/** The time after which an unavailable cluster is tried again, because the user may have resumed it. */
const UNAVAILABLE_MILLIS = 2000;

/** A column of a table, model or notebook cell. */
export interface ValueColumn {
  /** The SQL of its relation. */
  relation: string;
  name: string;
  type: string;
  /** The loaded rows of a cell, which is never run just for completion. */
  result?: ResultData | undefined;
}

/** The most frequent values of a column, with their numbers of rows. */
export interface ColumnValues {
  values: { text: string; rows: number }[];
  /** Whether further values were omitted. */
  more: boolean;
  /** The number of rows that were counted, if there are more. */
  sampled: number | null;
  failure?: 'unavailable' | 'other';
}

async function listColumns(scope: EditorScope, { table, model, sql }: Relation): Promise<ValueColumn[]> {
  const of = (columns: { name: string; type: string }[], result?: ResultData) =>
    columns.map(({ name, type }) => ({ relation: sql, name, type, result }));
  if (model !== undefined) return of((await loadModelFields(scope, model)).fields);
  if (table === undefined) return [];
  const names = [table, `${scope.namespace.toLowerCase()}.${table}`];
  const found = scope.catalog?.namespaces
    .flatMap((space) =>
      space.tables.filter(({ name }) => names.includes(`${space.name}.${name}`.toLowerCase())),
    )
    .at(0);
  const result = found ? undefined : scope.cellResult?.(table);
  return of(found?.columns ?? result?.columns ?? [], result);
}

/** Finds the column that a dotted name means, in the innermost query that has it. */
export async function findColumn(
  scope: EditorScope,
  scopes: Relation[][],
  parts: string[],
): Promise<ValueColumn | null> {
  for (const relations of scopes) {
    for (const relation of relations) {
      // The name of a model's joined field contains a dot.
      const names = [parts.join('.')];
      const qualifier = parts.indexOf(relation.alias);
      if (qualifier >= 0) names.push(parts.slice(qualifier + 1).join('.'));
      const column = (await listColumns(scope, relation)).find(({ name }) =>
        names.includes(name.toLowerCase()),
      );
      if (column) return typeKind(column.type) === 'other' ? null : column;
    }
    // The name may belong to a subquery, whose columns are unknown.
    const isOpaque = ({ table, model, alias }: Relation) =>
      !table && !model && (parts.length === 1 || alias === parts[0]);
    if (relations.some(isOpaque)) return null;
  }
  return null;
}

/** Returns the query of the most frequent values that contain `search`, which is in lower case. */
export function valuesSql({ relation, name }: ValueColumn, search: string): string {
  const value = `CAST("${name.replaceAll('"', '""')}" AS VARCHAR)`;
  const matches = search && ` AND strpos(lower(${value}), ${stringLiteral(search)}) > 0`;
  const rows = `SELECT ${value} AS v FROM ${relation} WHERE length(${value}) <= ${CHARACTERS_MAX}${matches} LIMIT ${ROWS_MAX}`;
  return `SELECT v, count(*), sum(count(*)) OVER () FROM (${rows}) GROUP BY v ORDER BY 2 DESC, 1 LIMIT ${VALUES_MAX + 1}`;
}

function limited(values: ColumnValues['values'], sampled: number | null): ColumnValues {
  return { values: values.slice(0, VALUES_MAX), more: values.length > VALUES_MAX, sampled };
}

function countLoaded({ columns, rows, truncated }: ResultData, name: string, search: string): ColumnValues {
  const index = columns.findIndex((column) => column.name === name);
  const counts = new Map<string, number>();
  for (const row of rows) {
    const text = String(row[index]);
    if (row[index] != null && text.length <= CHARACTERS_MAX && text.toLowerCase().includes(search))
      counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  const values = [...counts].map(([text, count]) => ({ text, rows: count })).sort((a, b) => b.rows - a.rows);
  return limited(values, truncated ? rows.length : null);
}

function query({ client, namespace, cluster }: EditorScope, column: ValueColumn, search: string) {
  const request = { sql: valuesSql(column, search), namespace, cluster };
  return client.fetchQuery({
    queryKey: ['column-values', request],
    queryFn: async (): Promise<ColumnValues> => {
      try {
        const options = {
          origin: 'PREVIEW',
          rowsMax: VALUES_MAX + 1,
          timeoutMillis: TIMEOUT_MILLIS,
          onlyIfRunning: true,
        } as const;
        const { rows } = await runStatement({ ...request, ...options });
        const values = rows.map(([text, count]) => ({ text: String(text), rows: Number(count) }));
        return limited(values, Number(rows[0]?.[2]) >= ROWS_MAX ? ROWS_MAX : null);
      } catch (error) {
        const unavailable = error instanceof WeirError && error.code === 'UNAVAILABLE';
        // The failure is cached too, so that a slow or forbidden column is not queried for every keystroke.
        return { values: [], more: false, sampled: null, failure: unavailable ? 'unavailable' : 'other' };
      }
    },
    staleTime: ({ state }) => (state.data?.failure === 'unavailable' ? UNAVAILABLE_MILLIS : CACHE_MILLIS),
  });
}

/**
 * Loads the values that contain `typed`, ignoring case. A column with few values takes one query. Otherwise
 * the server searches, but only if `pause` resolves to true, which means that the user has stopped typing.
 */
export async function loadValues(
  scope: EditorScope,
  column: ValueColumn,
  typed: string,
  pause: () => Promise<boolean>,
): Promise<ColumnValues | null> {
  const search = typed.toLowerCase();
  if (column.result) return countLoaded(column.result, column.name, search);
  const all = await query(scope, column, '');
  if (search === '' || (!all.more && all.sampled === null))
    return { ...all, values: all.values.filter(({ text }) => text.toLowerCase().includes(search)) };
  return (await pause()) ? query(scope, column, search) : null;
}
