import type { NotebookCell, NotebookSpec } from '../../api/types.ts';
import { dateTime, exact, formatCell } from '../../ui/format.ts';
import type { ResultData } from '../charts/data.ts';
import { nameFrom, uniqueName } from '../resources/names.ts';
import { JupyterSession, type Magic, parseMagic } from './jupyterSession.ts';
import {
  CELL_CHARACTERS_MAX,
  CELLS_MAX,
  cellTitle,
  type Parameter,
  textOf,
  withChartsBelowQueries,
  withText,
} from './notebook.ts';
import type { CellResult } from './results.ts';

/** The most rows of a result that an exported file contains. */
const ROWS_MAX = 100;

type ResultOf = (cell: string) => CellResult | undefined;

/** Formats rows as a Markdown table, escaping the cell values. */
function markdownTable({ columns, rows }: ResultData): string {
  const line = (cells: string[]) =>
    `| ${cells.map((cell) => cell.replace(/[|\\<]/g, '\\$&').replace(/\s+/g, ' ')).join(' | ')} |`;
  const shown = rows
    .slice(0, ROWS_MAX)
    .map((row) => line(columns.map((c, i) => formatCell(row[i], c.type) ?? 'null')));
  const more = rows.length > ROWS_MAX ? ['', `${exact(rows.length - ROWS_MAX)} more rows`] : [];
  return [line(columns.map((c) => c.name)), line(columns.map(() => '---')), ...shown, ...more].join('\n');
}

/** Returns a fenced code block whose fence is longer than any fence in the text. */
function fenced(language: string, text: string): string {
  const longest = Math.max(2, ...[...text.matchAll(/`{3,}/g)].map(([ticks]) => ticks.length));
  const fence = '`'.repeat(longest + 1);
  return `${fence}${language}\n${text.trimEnd()}\n${fence}`;
}

/** Exports a notebook as Markdown, with the results that are currently loaded. */
export function toMarkdown(spec: NotebookSpec, resultOf: ResultOf): string {
  const parts = spec.cells.map((cell) => {
    if (cell.type === 'Text') return textOf(cell).trim();
    if (cell.type === 'Chart') return `*Chart of ${cell.chart?.query}: ${cellTitle(cell)}*`;
    const result = resultOf(cell.name);
    const ran = result && `${markdownTable(result)}\n\n*${dateTime(result.status.submittedEpochMillis)}*`;
    return [fenced('sql', textOf(cell)), ran].filter(Boolean).join('\n\n');
  });
  const values = (spec.parameters ?? []).map(
    ({ name, default: value }) => `- \`$${name}\`: ${value ?? 'no value'}`,
  );
  const titled = /^#\s/.test(parts[0] ?? '') ? [] : [`# ${spec.title}`];
  return `${[...titled, ...(values.length > 0 ? [values.join('\n')] : []), ...parts.filter(Boolean)].join('\n\n')}\n`;
}

interface JupyterCell {
  cell_type?: string;
  execution_count?: number | null;
  source?: string | string[];
  metadata?: { weir?: Partial<NotebookCell>; vscode?: { languageId?: string }; language?: string };
}

interface JupyterFile {
  nbformat?: number;
  cells?: JupyterCell[];
  metadata?: {
    title?: string;
    kernelspec?: { language?: string };
    language_info?: { name?: string };
    weir?: { parameters?: Parameter[] };
  };
}

/** Exports a notebook in Jupyter's format 4.5, with queries as `%%sql` cells. */
export function toJupyter(spec: NotebookSpec, resultOf: ResultOf): string {
  const cells = spec.cells.map((cell, i) => {
    const common = {
      id: `cell-${i + 1}`,
      metadata: { weir: cell.type === 'Chart' ? cell : { name: cell.name } },
    };
    if (cell.type !== 'Query') {
      const source =
        cell.type === 'Text' ? textOf(cell) : `*Chart of ${cell.chart?.query}: ${cellTitle(cell)}*`;
      return { ...common, cell_type: 'markdown', source };
    }
    const result = resultOf(cell.name);
    const table = result && markdownTable(result);
    const outputs = table
      ? [{ output_type: 'display_data', metadata: {}, data: { 'text/markdown': table, 'text/plain': table } }]
      : [];
    return { ...common, cell_type: 'code', execution_count: null, source: `%%sql\n${textOf(cell)}`, outputs };
  });
  const file = {
    cells,
    metadata: {
      title: spec.title,
      kernelspec: { name: 'python3', display_name: 'Python 3', language: 'python' },
      language_info: { name: 'python' },
      weir: { parameters: spec.parameters ?? [] },
    },
    nbformat: 4,
    nbformat_minor: 5,
  };
  return `${JSON.stringify(file, null, 1)}\n`;
}

/**
 * Translates a `%sql` magic to SQL, resolving its templates and its references to saved statements. If that
 * is impossible, adds a note and returns null.
 */
function translate(session: JupyterSession, magic: Magic): { expanded: string; sql: string } | null {
  if (!magic.unsupported && magic.sql.trim() === '' && magic.notes.length > 0) return null;
  const expanded = magic.unsupported ? null : session.expand(magic.sql, magic.notes);
  const sql = expanded === null ? null : session.resolve(expanded, magic.name);
  if (expanded !== null && sql !== null) return { expanded, sql };
  const reason =
    expanded === null ? 'a template needs Python to evaluate' : 'it reads a statement that is not translated';
  magic.notes.push(
    `imported as text: ${magic.unsupported ? `the option \`${magic.unsupported}\` is not supported` : reason}`,
  );
  return null;
}

/**
 * Imports a Jupyter file. SQL becomes query cells, and other code becomes text. Outputs are ignored, so
 * scripts in them never run. An added first cell lists everything that is not translated.
 *
 * @param tables names of the warehouse's tables, which take precedence over cells of the same name
 */
export function fromJupyter(
  text: string,
  tables: string[] = [],
): Pick<NotebookSpec, 'cells' | 'parameters'> & { title?: string } {
  let file: JupyterFile;
  try {
    file = JSON.parse(text) as JupyterFile;
  } catch {
    throw new Error('The file is not a Jupyter notebook: it is not valid JSON.');
  }
  if (!Array.isArray(file?.cells)) {
    throw new Error(
      file?.nbformat && file.nbformat < 4
        ? 'The notebook has an old format. Open it in Jupyter and save it once.'
        : 'The file is not a Jupyter notebook: it has no “cells” field.',
    );
  }
  if (file.cells.length > CELLS_MAX) {
    throw new Error(`The notebook has ${exact(file.cells.length)} cells; the limit is ${exact(CELLS_MAX)}.`);
  }
  const { kernelspec, language_info, weir, title } = file.metadata ?? {};
  const sqlKernel = [kernelspec?.language, language_info?.name].some((name) => name?.toLowerCase() === 'sql');
  const cells: NotebookCell[] = [];
  const session = new JupyterSession();
  const notes: string[] = [];
  const counts = file.cells.flatMap((cell) => cell.execution_count ?? []);
  if (counts.some((count, i) => count < (counts[i - 1] ?? 0)))
    notes.push(
      'The cells last ran in another order than they appear; the import resolves names and variables from top to bottom',
    );
  const tableNames = tables.map((table) => table.toLowerCase().replaceAll('_', '-'));
  file.cells.forEach(({ cell_type, source = '', metadata }, i) => {
    const whole = Array.isArray(source) ? source.join('') : String(source);
    const marked = [metadata?.vscode?.languageId, metadata?.language].includes('sql');
    const own = metadata?.weir;
    const magic = cell_type === 'code' ? parseMagic(whole) : null;
    const plain = cell_type === 'code' && (sqlKernel || marked) ? { sql: whole, expanded: whole } : null;
    // A cell that Weir exported already refers to other cells by their names.
    const exported =
      magic && own?.name && !session.hasVariables ? { sql: magic.sql, expanded: magic.sql } : null;
    const query = exported ?? (magic ? translate(session, magic) : plain);
    const name = uniqueName(nameFrom(String(own?.name ?? magic?.name ?? ''), query ? 'query' : 'text'), [
      ...cells.map((cell) => cell.name),
      ...(magic?.name ? tableNames : []),
    ]);
    if (magic?.name) session.save(magic.name, query ? name : null, query?.expanded ?? '');
    if (cell_type === 'code' && !magic && !query && whole.trim()) {
      session.runPython(whole);
      notes.push(`Cell ${i + 1} (\`${name}\`): Python code is imported as text and does not run`);
    }
    notes.push(...[...new Set(magic?.notes)].map((note) => `Cell ${i + 1} (\`${name}\`): ${note}`));
    if (own?.type === 'Chart' && cells.some((cell) => cell.sql && cell.name === own.chart?.query)) {
      cells.push({ name, type: 'Chart', chart: own.chart });
      return;
    }
    const content =
      query?.sql ??
      (cell_type === 'code' ? fenced('python', whole.replace(/(:\/\/[^\s:/@]*:)\S+@/g, '$1***@')) : whole);
    if (content.length > CELL_CHARACTERS_MAX) {
      throw new Error(
        `Cell ${i + 1} has ${exact(content.length)} characters; the limit is ${exact(CELL_CHARACTERS_MAX)}. Shorten the cell first.`,
      );
    }
    cells.push(withText({ name, type: query ? 'Query' : 'Text' }, content));
  });
  if (cells.length === 0) throw new Error('The notebook has no cells.');
  const stored = Array.isArray(weir?.parameters) ? weir.parameters : [];
  const parameters = [
    ...stored.filter(({ name }) => !session.parameters.some((each) => each.name === name)),
    ...session.parameters,
  ];
  if (notes.length > 0) {
    if (cells.length === CELLS_MAX)
      throw new Error(
        `The import notes need one more cell than the limit of ${exact(CELLS_MAX)}. Remove a cell first.`,
      );
    const list = `### Import from Jupyter\n\n${notes.map((note) => `- ${note}`).join('\n')}`;
    const name = uniqueName(
      'import-notes',
      cells.map((cell) => cell.name),
    );
    cells.unshift({ name, type: 'Text', text: list.slice(0, CELL_CHARACTERS_MAX) });
  }
  return {
    cells: withChartsBelowQueries(cells),
    ...(parameters.length > 0 && { parameters }),
    ...(title && { title: String(title) }),
  };
}
