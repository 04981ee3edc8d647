import type { Catalog } from '../../api/types.ts';
import { quoted } from '../../ui/sql.ts';
import type { FilePreview, Options } from './api.ts';

/** The table that a file is for. */
export interface Target {
  namespace: string;
  name: string;
  /** Its columns when it is there; null: it is to be made. */
  columns: string[] | null;
}

/** What somebody has chosen; what is missing is as the file has it. */
export interface Choices {
  target: Target;
  options: Options;
  /** By the name of the column in the file. */
  names: Record<string, string>;
  types: Record<string, string>;
  /** Columns of the file that are the key of a new table; empty: its rows are numbered. */
  key: string[] | undefined;
}

/** A column of the file and what becomes of it. */
export interface PlannedColumn {
  from: string;
  name: string;
  type: string;
  key: boolean;
}

/** `Sales 2026-Q1.csv.gz` to `sales_2026_q1`. */
export function nameForTable(fileName: string): string {
  const words = fileName
    .replace(/(\.(csv|tsv|txt|json|jsonl|ndjson|parquet|pq|xlsx|xlsm|xls|gz|zst|zstd))+$/i, '')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '_')
    .replace(/^_+|_+$/g, '');
  return /^\p{N}/u.test(words) ? `t_${words}` : words || 'upload';
}

/** The first option that a message names, as in `Say decimal=comma`. */
export const optionIn = (message: string, known: string[]): string | undefined =>
  [...message.matchAll(/\b([a-zA-Z0-9]+)=/g)]
    .map((match) => match[1] ?? '')
    .find((name) => known.includes(name));

/** A column called id, when the rows that are known have no value twice. */
function guessKey({ columns, rows }: FilePreview): string[] {
  const at = columns.findIndex((column) => column.name.toLowerCase() === 'id');
  const values = rows.map((row) => row[at]);
  const unique = at >= 0 && !values.includes(null) && new Set(values).size === values.length;
  return unique ? [columns[at]?.name ?? ''] : [];
}

/** What becomes of each column of the file, in its order. */
export function plannedColumns(preview: FilePreview | null, choices: Choices): PlannedColumn[] {
  const { target, names, types, key } = choices;
  // Nobody has looked into the file: only what was said is known.
  if (!preview) return (key ?? []).map((name) => ({ from: name, name, type: '', key: true }));
  const unnamed = preview.options.header === 'false';
  const keys = key ?? guessKey(preview);
  return preview.columns.map(({ name, type, tableColumn }, at) => ({
    from: name,
    name: names[name] ?? (target.columns ? (tableColumn ?? (unnamed ? target.columns[at] : '') ?? '') : name),
    type: types[name] ?? type,
    key: !target.columns && keys.includes(name),
  }));
}

/** A name for the numbers of the rows that no column has. */
export function numberColumn(columns: PlannedColumn[]): string {
  const taken = columns.map((column) => column.name.toLowerCase());
  let name = 'row_id';
  while (taken.includes(name)) name += '_';
  return name;
}

/** Why this cannot be loaded, as far as it can be told here. */
export function problemOf(columns: PlannedColumn[], target: Target, catalog?: Catalog): string | undefined {
  if (!target.name.trim()) return 'Name the table.';
  const taken = catalog?.namespaces
    .find((namespace) => namespace.name === target.namespace)
    ?.tables.some((table) => table.name.toLowerCase() === target.name.toLowerCase());
  if (!target.columns && taken)
    return `There is a table “${target.name}”. Choose it to add the rows, or write another name.`;
  const nameless = columns.find((column) => !column.name.trim());
  if (nameless) return `Choose a column of the table for “${nameless.from}”.`;
  const names = columns.map((column) => column.name.toLowerCase());
  const twice = columns.find((column, at) => names.indexOf(column.name.toLowerCase()) !== at);
  if (twice) return `Two columns are called “${twice.name}”.`;
  const renamed = columns.some((column) => column.name !== column.from);
  const comma = columns.find((column) => column.name.includes(','));
  return renamed && comma ? `Leave the comma out of the name “${comma.name}”.` : undefined;
}

/** What the server is asked for: a table first, where its columns are not as the file has them. */
export interface Request {
  create?: string;
  options: Options;
}

export function requestOf(preview: FilePreview | null, columns: PlannedColumn[], choices: Choices): Request {
  const { target } = choices;
  const options: Options = { ...preview?.options, ...choices.options };
  // The header's line replaces the number of lines above it that the preview has found.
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
    // The server makes the table: with the rows or not at all, and with types that fit every row.
    return { options: { ...options, ifExists: 'fail', ...(!number && { primaryKey: keys.join(',') }) } };
  }
  const lines = columns.map((column) => `  ${quoted(column.name)} ${column.type}`);
  if (number) lines.unshift(`  ${quoted(number)} BIGINT`);
  lines.push(`  PRIMARY KEY (${(number ? [number] : keys).map(quoted).join(', ')})`);
  const table = `${quoted(target.namespace)}.${quoted(target.name)}`;
  return { create: `CREATE TABLE ${table} (\n${lines.join(',\n')}\n)`, options };
}
