import { unzipSync } from 'fflate';
import { parse } from 'yaml';
import { parseValues } from '../../api/exactJson.ts';

/** The unvalidated fields of a YAML file in the export. */
export type Fields = Record<string, unknown>;

export const fieldsOf = (value: unknown): Fields =>
  value !== null && typeof value === 'object' && !Array.isArray(value) ? (value as Fields) : {};
export const listOf = (value: unknown): unknown[] =>
  Array.isArray(value) ? value : value == null || value === '' ? [] : [value];
export const textOf = (value: unknown): string =>
  typeof value === 'string' ? value : typeof value === 'number' ? String(value) : '';

/** A chart or filter has no translation. The message is the reason, shown to the user. */
export class UnsupportedError extends Error {}

/** Parses a value that Superset stores either as structured data or as a JSON string. */
export function parsedJson(value: unknown): unknown {
  if (typeof value !== 'string' || value === '') return value;
  try {
    return parseValues(value);
  } catch {
    throw new UnsupportedError(`the setting “${value.slice(0, 60)}” is not valid JSON`);
  }
}

/** The contents of a Superset export; charts and datasets by their `uuid`. */
export interface Archive {
  dashboards: Fields[];
  charts: Map<string, Fields>;
  datasets: Map<string, Fields>;
  /** The SQLAlchemy dialect of each database, such as `postgresql`, by its `uuid`. */
  dialects: Map<string, string>;
}

const FILES_MAX = 5000;
const BYTES_MAX = 50_000_000;

/** Converts an integer to a number, or to a string if that would round it. */
function exactInteger(_key: unknown, value: unknown): unknown {
  if (typeof value !== 'bigint') return value;
  return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
}

function parseFile(path: string, text: string): Fields {
  try {
    return fieldsOf(parse(text, exactInteger, { intAsBigInt: true }));
  } catch {
    // Do not include the parser's message: it quotes the invalid line, which may hold a database password.
    throw new Error(`The file ${path} in the archive is not valid YAML. Export the dashboards again.`);
  }
}

/** Reads the zip file that Superset's "Export" produces. */
export function readArchive(zip: Uint8Array): Archive {
  let files = 0;
  let bytes = 0;
  let entries: Record<string, Uint8Array>;
  try {
    entries = unzipSync(zip, {
      filter: ({ name, originalSize }) => {
        if (!/\.ya?ml$/.test(name)) return false;
        files++;
        bytes += originalSize;
        if (files > FILES_MAX || bytes > BYTES_MAX) throw new RangeError();
        return true;
      },
    });
  } catch (cause) {
    throw new Error(
      cause instanceof RangeError
        ? 'The archive has too many files or is too large. Export fewer dashboards at a time.'
        : 'The file is not a zip archive. Select the file that “Export” in Superset saved.',
    );
  }
  const found: Archive = { dashboards: [], charts: new Map(), datasets: new Map(), dialects: new Map() };
  const decoder = new TextDecoder();
  for (const [path, content] of Object.entries(entries)) {
    // Paths look like export_20260101/charts/Late_flights_12.yaml.
    const kind = /(?:^|\/)(dashboards|charts|datasets|databases)\//.exec(path)?.[1];
    if (!kind) continue;
    const fields = parseFile(path, decoder.decode(content));
    if (kind === 'dashboards') found.dashboards.push(fields);
    else if (kind === 'databases')
      found.dialects.set(textOf(fields.uuid), /^\w*/.exec(textOf(fields.sqlalchemy_uri))?.[0] ?? '');
    else found[kind as 'charts' | 'datasets'].set(textOf(fields.uuid), fields);
  }
  if (found.dashboards.length === 0)
    throw new Error('The archive contains no dashboards. In Superset, export dashboards, not charts.');
  return found;
}
