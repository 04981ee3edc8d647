import type { EffectiveCalendar } from '../../api/calendar.ts';
import type { NotebookCell, NotebookSpec } from '../../api/types.ts';
import { isSame } from '../resources/changes.ts';
import { type Inputs, inputsOf } from './dependencies.ts';
import type { CellChart } from './notebook.ts';
import type { CellResult } from './results.ts';

/** The content of a result's `sql` if a chart cell produced it. */
interface ChartDefinition {
  structuredQuery: CellChart['structuredQuery'];
  /** Determines whether empty periods get rows. */
  type: CellChart['type'];
  /** The SQL of the query cell. */
  sql: string | undefined;
  /** The calendar in which it ran. */
  calendar?: EffectiveCalendar;
}

const sqlOf = (cells: NotebookCell[], name: string) => cells.find((cell) => cell.name === name)?.sql;

/** Returns the text that a result records of the cell that produced it, as the server does. */
export function definitionOf(
  { chart, sql }: NotebookCell,
  cells: NotebookCell[],
  calendar?: EffectiveCalendar,
): string {
  if (!chart) return sql ?? '';
  const definition: ChartDefinition = {
    structuredQuery: chart.structuredQuery,
    type: chart.type,
    sql: sqlOf(cells, chart.query),
    calendar,
  };
  return JSON.stringify(definition);
}

/** Parses a chart's definition without the values that mean the same as their absence. */
function parseChart(definition: string): Partial<ChartDefinition> {
  const isDefault = (key: string, value: unknown) =>
    value === null || value === (key === 'subtotals') || (Array.isArray(value) && value.length === 0);
  try {
    return JSON.parse(definition, (key, value) => (isDefault(key, value) ? undefined : value)) ?? {};
  } catch {
    // The name belonged to a query cell when it ran.
    return {};
  }
}

/** Whether a recorded definition has the structured query that a chart has now. */
export const hasQueryOf = (recorded: string, cell: NotebookCell) =>
  isSame(parseChart(recorded).structuredQuery, parseChart(definitionOf(cell, [])).structuredQuery);

/** Whether a chart ran in another calendar. False if either calendar is unknown. */
export function hasOtherCalendar(recorded: string, calendar: EffectiveCalendar | undefined): boolean {
  const used = parseChart(recorded).calendar;
  return used !== undefined && calendar !== undefined && !isSame(used, calendar);
}

/** Whether a cell still has a recorded definition. */
export function isDefinedBy(recorded: string, cell: NotebookCell, cells: NotebookCell[]): boolean {
  if (!cell.chart?.structuredQuery) return recorded === cell.sql;
  const chart = parseChart(recorded);
  return isSame(chart, parseChart(definitionOf(cell, cells, chart.calendar)));
}

/** Returns the change to a cell, to a cell that it reads or to a parameter since a result; null if none. */
export function changeSince(result: CellResult, spec: NotebookSpec, cell: NotebookCell): string | null {
  if (!isDefinedBy(result.sql, cell, spec.cells)) {
    if (!cell.chart) return 'Its SQL has changed.';
    const { query } = cell.chart;
    return parseChart(result.sql).sql === sqlOf(spec.cells, query)
      ? 'The chart has changed.'
      : `The cell ${query} has changed.`;
  }
  const indexOf = (name: string) => spec.cells.findIndex((each) => each.name === name);
  for (const [name, sql] of Object.entries(result.reads)) {
    const at = indexOf(name);
    if (at < 0 || at > indexOf(cell.name)) return `The cell ${name} is no longer above it.`;
    if (spec.cells[at]?.sql !== sql) return `The cell ${name} has changed.`;
  }
  for (const [name, value] of Object.entries(result.values)) {
    const parameter = spec.parameters?.find((each) => each.name === name);
    if (!parameter || value !== (parameter.default ?? null)) return `The parameter $${name} has changed.`;
  }
  return null;
}

/** Whether `other` has read a later snapshot of a table than `result`. */
const hasNewerData = (other: CellResult, result: CellResult) =>
  other.status.submittedEpochMillis > result.status.submittedEpochMillis &&
  other.status.stats.tables.some(({ name, committedEpochMillis }) =>
    result.status.stats.tables.some(
      (own) => own.name === name && (own.committedEpochMillis ?? 0) < (committedEpochMillis ?? 0),
    ),
  );

/** Returns the reason for each cell whose result is out of date, by name and in the order of the notebook. */
export function staleCells(
  spec: NotebookSpec,
  results: Map<string, CellResult>,
  calendar?: EffectiveCalendar,
): Map<string, string> {
  const stale = new Map<string, string>();
  const inputs = inputsOf(spec);
  /** The cells that change a table that a cell uses, also through the cells that it reads. */
  const writersOf = new Map<string, Set<string>>();
  for (const cell of spec.cells) {
    const { cells, writers: own } = inputs.get(cell.name) as Inputs;
    const writers = new Set([...own, ...cells.flatMap((name) => [...(writersOf.get(name) ?? [])])]);
    writersOf.set(cell.name, writers);
    const result = results.get(cell.name);
    if (!result) continue;
    const ranLater = (name: string) =>
      (results.get(name)?.status.submittedEpochMillis ?? 0) > result.status.submittedEpochMillis;
    const writer = [...writers].find((name) => stale.has(name) || ranLater(name));
    const newer = cells.find(
      (name) => results.has(name) && hasNewerData(results.get(name) as CellResult, result),
    );
    const reason =
      changeSince(result, spec, cell) ??
      (cell.chart && hasOtherCalendar(result.sql, calendar) ? 'The calendar has changed.' : null) ??
      (writer &&
        `The cell ${writer}, which changes a table that it uses, ${stale.has(writer) ? 'is out of date' : 'ran later'}.`) ??
      (newer && `The cell ${newer} has read newer data.`);
    if (reason) stale.set(cell.name, reason);
  }
  return stale;
}
