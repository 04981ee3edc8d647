/**
 * The dependencies between cells, derived from their text. A cell depends only on cells above it, so the
 * order of the notebook is also the order in which cells must run.
 */
import type { NotebookCell, NotebookSpec } from '../../api/types.ts';
import { codeTokens, dottedName, keywordOf, nameOf, relationsIn } from '../editor/relations.ts';

interface Analysis {
  /** The dotted names that the statement reads, in lower case. */
  reads: string[];
  /** The table or view that it changes. */
  writes: string | null;
  /** False only if the statement certainly changes nothing. */
  modifies: boolean;
  /** Its named parameters, as they are written. */
  parameters: string[];
}

const READING = new Set('( SELECT FROM WITH VALUES TABLE PIVOT UNPIVOT SHOW DESCRIBE SUMMARIZE'.split(' '));
const WRITING = new Set('CREATE INSERT UPDATE DELETE MERGE ALTER DROP UNDROP TRUNCATE COPY'.split(' '));
const BEFORE_TARGET = new Set('OR REPLACE IGNORE INTO FROM TABLE VIEW MATERIALIZED IF NOT EXISTS'.split(' '));

const analyses = new WeakMap<NotebookCell, Analysis>();

/** Analyzes a cell once; the shared document reuses a cell object until the cell changes. */
function analyze(cell: NotebookCell): Analysis {
  const known = analyses.get(cell);
  if (known) return known;
  const tokens = codeTokens(cell.sql ?? '');
  const words = tokens.map(keywordOf);
  // After WITH, the main keyword follows the parenthesis that closes the last definition.
  const verb = words.findIndex((word, i) => WRITING.has(word) && (i === 0 || words[i - 1] === ')'));
  const target = verb < 0 ? -1 : words.findIndex((word, i) => i > verb && !BEFORE_TARGET.has(word));
  const analysis = {
    reads: relationsIn(tokens).flatMap(({ table }) => table ?? []),
    writes: dottedName(tokens, target).map(nameOf).join('.') || null,
    modifies: tokens.length > 0 && (verb >= 0 || !READING.has(words[0] ?? '')),
    parameters: tokens.flatMap(({ kind, text }) => (kind === 'PARAMETER' ? text : [])),
  };
  analyses.set(cell, analysis);
  return analysis;
}

/** Whether running a cell may change data. */
export const modifiesData = (cell: NotebookCell) => analyze(cell).modifies;

/** Returns the parameters that a cell uses and the notebook could define but does not, without their `$`. */
export function undefinedParameters(cell: NotebookCell, spec: NotebookSpec): string[] {
  const names = analyze(cell).parameters.flatMap((text) =>
    /^\$[a-z]\w{0,62}$/i.test(text) ? text.slice(1).toLowerCase() : [],
  );
  return [...new Set(names)].filter((name) => !spec.parameters?.some((each) => each.name === name));
}

/** The cells on which a cell depends directly. */
export interface Inputs {
  /** The cells that it reads as tables or shows as a chart. */
  cells: string[];
  /** The cells that change a table that it uses. */
  writers: string[];
}

/** Returns the inputs of each cell, by name and in the order of the notebook. */
export function inputsOf(spec: NotebookSpec): Map<string, Inputs> {
  const home = (spec.namespace ?? 'default').toLowerCase();
  const qualified = (table: string) => (table.includes('.') ? table : `${home}.${table}`);
  const queries = new Set<string>();
  const writersOf = new Map<string, string[]>();
  const inputs = new Map<string, Inputs>();
  for (const cell of spec.cells) {
    const { reads, writes } = analyze(cell);
    const named = cell.chart ? [cell.chart.query] : reads.map((table) => table.replaceAll('_', '-'));
    const tables = new Set([...reads, ...(writes ? [writes] : [])].map(qualified));
    inputs.set(cell.name, {
      cells: [...new Set(named)].filter((name) => queries.has(name)),
      writers: [...tables].flatMap((table) => writersOf.get(table) ?? []),
    });
    if (cell.type === 'Query') queries.add(cell.name);
    if (writes) writersOf.set(qualified(writes), [...(writersOf.get(qualified(writes)) ?? []), cell.name]);
  }
  return inputs;
}

/** Returns a cell and all cells that depend on it, directly or indirectly, in the order in which they run. */
export function withDependents(spec: NotebookSpec, name: string): NotebookCell[] {
  const found = new Set([name]);
  for (const [each, { cells, writers }] of inputsOf(spec))
    if ([...cells, ...writers].some((input) => found.has(input))) found.add(each);
  return spec.cells.filter((cell) => found.has(cell.name));
}
