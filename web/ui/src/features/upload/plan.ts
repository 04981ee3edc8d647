import type { Catalog } from '../../api/types.ts';
import type { FilePreview, Options } from '../../api/uploads.ts';
import { quoteIdentifier } from '../../ui/sql.ts';

/** The table that a file is loaded into. */
export interface Target {
  namespace: string;
  name: string;
  /** The columns of an existing table; null if the table is to be created. */
  columns: string[] | null;
}

export const tablePath = ({ namespace, name }: Target) =>
  `/catalog/${encodeURIComponent(namespace)}/${encodeURIComponent(name)}`;

/** The user's choices in the upload form. Anything not chosen is taken from the file. */
export interface Choices {
  target: Target;
  options: Options;
  /** Overrides of column names and types, keyed by the column's name in the file. */
  names: Record<string, string>;
  types: Record<string, string>;
  /** The file columns that form the primary key of a new table; if empty, row numbers are generated. */
  key: string[] | undefined;
  /** Whether text such as NULL is loaded as a string, although it was detected as the null value. */
  keepNullText?: boolean;
}

/** A file column and the table column that it becomes. */
export interface PlannedColumn {
  from: string;
  name: string;
  type: string;
  key: boolean;
}

/** Derives a table name from a file name: `Sales 2026-Q1.csv.gz` becomes `sales_2026_q1`. */
export function nameForTable(fileName: string): string {
  const name = fileName
    .replace(/(\.(csv|tsv|txt|json|jsonl|ndjson|parquet|pq|xlsx|xlsm|xls|gz|zst|zstd))+$/i, '')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '_')
    .replace(/^_+|_+$/g, '');
  return /^\p{N}/u.test(name) ? `t_${name}` : name || 'upload';
}

/** Derives a different table name for each file. */
export function namesForTables(fileNames: string[]): string[] {
  const names: string[] = [];
  for (const base of fileNames.map(nameForTable)) {
    let name = base;
    for (let number = 2; names.includes(name); number++) name = `${base}_${number}`;
    names.push(name);
  }
  return names;
}

/** Returns the first option that a message mentions as `name=value`. */
export const optionIn = (message: string, known: string[]): string | undefined =>
  [...message.matchAll(/\b([a-zA-Z0-9]+)=/g)]
    .map((match) => match[1] ?? '')
    .find((name) => known.includes(name));

const letters = (name: string) => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

/** Suggests `id`, or else `order_id` for the table `orders`, if it is unique and not null in the preview. */
function guessKey({ columns, rows }: FilePreview, table: string): string[] {
  const plural = letters(table);
  const singulars = [plural.replace(/ies$/, 'y'), plural.replace(/s$/, ''), plural.replace(/es$/, '')];
  const id = columns.findIndex((column) => column.name.toLowerCase() === 'id');
  const at =
    id >= 0 ? id : columns.findIndex(({ name }) => singulars.some((noun) => letters(name) === `${noun}id`));
  const values = rows.map((row) => row[at]);
  const unique = at >= 0 && !values.includes(null) && new Set(values).size === values.length;
  return unique ? [columns[at]?.name ?? ''] : [];
}

/** Maps each column of the file to a table column, in file order. */
export function plannedColumns(preview: FilePreview | null, choices: Choices): PlannedColumn[] {
  const { target, names, types, key } = choices;
  // Without a preview, only the key columns that the user entered are known.
  if (!preview) return (key ?? []).map((name) => ({ from: name, name, type: '', key: true }));
  const unnamed = preview.options.header === 'false';
  const keys = key ?? guessKey(preview, target.name);
  return preview.columns.map(({ name, type, tableColumn }, at) => ({
    from: name,
    name: names[name] ?? (target.columns ? (tableColumn ?? (unnamed ? target.columns[at] : '') ?? '') : name),
    type: types[name] ?? type,
    key: !target.columns && keys.includes(name),
  }));
}

/** Returns an unused name for the generated row number column. */
export function numberColumn(columns: PlannedColumn[]): string {
  const taken = columns.map((column) => column.name.toLowerCase());
  let name = 'row_id';
  while (taken.includes(name)) name += '_';
  return name;
}

/** Validates the form in the browser; returns the first error, if any. */
export function problemOf(columns: PlannedColumn[], target: Target, catalog?: Catalog): string | undefined {
  if (!target.name.trim()) return 'Enter a table name.';
  const taken = catalog?.namespaces
    .find((namespace) => namespace.name === target.namespace)
    ?.tables.some((table) => table.name.toLowerCase() === target.name.toLowerCase());
  if (!target.columns && taken)
    return `Table “${target.name}” already exists. Select it to append the rows, or enter another name.`;
  const nameless = columns.find((column) => !column.name.trim());
  if (nameless) return `Select a table column for “${nameless.from}”.`;
  const names = columns.map((column) => column.name.toLowerCase());
  const duplicate = columns.find((column, at) => names.indexOf(column.name.toLowerCase()) !== at);
  if (duplicate) return `Two columns are named “${duplicate.name}”.`;
  const renamed = columns.some((column) => column.name !== column.from);
  const comma = columns.find((column) => column.name.includes(','));
  return renamed && comma ? `Remove the comma from the column name “${comma.name}”.` : undefined;
}

/** The upload options, and a CREATE TABLE to run first if the table's columns differ from the file's. */
export interface Request {
  create?: string;
  options: Options;
}

export function requestOf(preview: FilePreview | null, columns: PlannedColumn[], choices: Choices): Request {
  const { target } = choices;
  const options: Options = { ...preview?.options, ...choices.options };
  // An explicit header line overrides the number of leading rows that the preview detected.
  if (options.headerLine && !choices.options.skip) delete options.skip;
  if (!target.columns) delete options.onConflict;
  const renamed = columns.some(
    (column, at) => column.name !== (preview?.columns[at]?.tableColumn ?? column.from),
  );
  if (renamed) options.columns = columns.map((column) => column.name).join(',');
  if (target.columns) return { options };

  const keys = columns.filter((column) => column.key).map((column) => column.name);
  const number = keys.length === 0 ? numberColumn(columns) : undefined;
  if (number) options.generateKey = number;
  const retyped = preview?.columns.some((column, at) => column.type !== columns[at]?.type);
  if (!renamed && !retyped && !keys.some((name) => name.includes(','))) {
    // Let the server create the table: atomically with the load, and with types that fit every row.
    return { options: { ...options, ifExists: 'fail', ...(!number && { primaryKey: keys.join(',') }) } };
  }
  const lines = columns.map((column) => `  ${quoteIdentifier(column.name)} ${column.type}`);
  if (number) lines.unshift(`  ${quoteIdentifier(number)} BIGINT`);
  lines.push(`  PRIMARY KEY (${(number ? [number] : keys).map(quoteIdentifier).join(', ')})`);
  const table = `${quoteIdentifier(target.namespace)}.${quoteIdentifier(target.name)}`;
  return { create: `CREATE TABLE ${table} (\n${lines.join(',\n')}\n)`, options };
}
