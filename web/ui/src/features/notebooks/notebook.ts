import type { Notebook, NotebookCell, NotebookSpec } from '../../api/types.ts';
import { changesOf, isSame } from '../resources/changes.ts';
import { metadataOf, nameFrom, uniqueName } from '../resources/names.ts';

/** The size limits of a notebook, which match those that the server enforces. */
export const CELLS_MAX = 1000;
export const CELL_CHARACTERS_MAX = 100_000;
/**
 * The maximum total length of all cells. It is slightly below the server's limit, which also counts cell
 * names and chart settings.
 */
export const NOTEBOOK_CHARACTERS_MAX = 950_000;

export type CellKind = NotebookCell['type'];
export type CellChart = NonNullable<NotebookCell['chart']>;
export type Parameter = NonNullable<NotebookSpec['parameters']>[number];

/** The resource does not allow empty strings, so an empty cell is stored as a line break. */
export const BLANK = '\n';
/** Returns the editable text of a cell. */
export const textOf = (cell: NotebookCell) => {
  const text = cell.sql ?? cell.text ?? '';
  return text === BLANK ? '' : text;
};
/** Returns a copy of a cell with new text. */
export const withText = (cell: NotebookCell, text: string): NotebookCell =>
  cell.type === 'Query' ? { ...cell, sql: text || BLANK } : { ...cell, text: text || BLANK };

/** Whether a cell has a result of its own: a query, or a chart that aggregates one. */
export const hasResult = (cell: NotebookCell) =>
  cell.type === 'Query' ? textOf(cell).trim() !== '' : Boolean(cell.chart?.structuredQuery);

/** Returns the charts that aggregate a query cell. */
export const summariesOf = (spec: NotebookSpec, name: string) =>
  spec.cells.filter((cell) => cell.chart?.query === name && hasResult(cell));

/** Returns the total number of characters in all cells. */
export const characterCount = (spec: NotebookSpec) =>
  spec.cells.reduce((sum, cell) => sum + textOf(cell).length, 0);

function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutEmpty);
  if (value === null || typeof value !== 'object') return value;
  const entries = Object.entries(value)
    // In a structured query, `totals: {}` and `subtotals: false` differ from their absence.
    .map(([key, each]) => [key, key === 'structuredQuery' ? each : withoutEmpty(each)] as const)
    .filter(([key, each]) => {
      // Keep an empty default of a text parameter: it means the empty string, whereas a missing default means
      // NULL.
      if (key === 'default' && each === '') return (value as Parameter).type === 'Text';
      const empty = typeof each === 'object' && each !== null && Object.keys(each).length === 0;
      return !empty && each !== undefined && each !== null && each !== '' && each !== false;
    });
  return Object.fromEntries(entries);
}

/** Removes empty and default values, so that versions differ only in what users wrote. */
export const normalize = (spec: NotebookSpec): NotebookSpec => ({
  ...(withoutEmpty(spec) as NotebookSpec),
  cells: spec.cells.map((cell) => withoutEmpty(cell) as NotebookCell),
  namespace: spec.namespace || 'default',
});

/** Wraps a spec in a Notebook resource, preserving the labels of `old`. */
export const resourceOf = (slug: string, spec: NotebookSpec, old?: Notebook): Notebook => ({
  apiVersion: 'weir.dev/v1alpha1',
  kind: 'Notebook',
  metadata: metadataOf(slug, old?.metadata.labels),
  spec: normalize(spec),
});

const NAMES: Record<CellKind, string> = { Text: 'text', Query: 'query', Chart: 'chart' };

/** Returns an empty cell, which gets its name when it is added. */
export const emptyCell = (type: 'Text' | 'Query'): NotebookCell => withText({ name: '', type }, '');

/** Returns the title of a cell in the outline. A text cell uses its first heading. */
export function cellTitle(cell: NotebookCell): string {
  if (cell.type !== 'Text') return cell.chart?.title || cell.name;
  return /^#+\s*(.+)$/m.exec(cell.text ?? '')?.[1] ?? cell.name;
}

/** Reorders cells so that every chart is below its query. */
export function withChartsBelowQueries(cells: NotebookCell[]): NotebookCell[] {
  let order = cells;
  for (const chart of cells) {
    const source = chart.chart ? order.findIndex((cell) => cell.name === chart.chart?.query) : -1;
    if (source <= order.indexOf(chart)) continue;
    order = order.filter((cell) => cell !== chart);
    order = order.toSpliced(source, 0, chart);
  }
  return order;
}

/** Inserts a cell at an index, under a unique name. */
export function addCell(
  spec: NotebookSpec,
  cell: NotebookCell,
  at: number,
): { spec: NotebookSpec; name: string } {
  const name = uniqueName(
    cell.name || NAMES[cell.type],
    spec.cells.map((each) => each.name),
  );
  return {
    spec: { ...spec, cells: withChartsBelowQueries(spec.cells.toSpliced(at, 0, { ...cell, name })) },
    name,
  };
}

/** Returns the cells that removing a cell deletes: the cell itself and its charts. */
export const cellsRemovedWith = (spec: NotebookSpec, name: string) =>
  spec.cells.filter((cell) => cell.name === name || cell.chart?.query === name);

export function removeCell(spec: NotebookSpec, name: string): NotebookSpec {
  const removed = cellsRemovedWith(spec, name);
  const cells = spec.cells.filter((cell) => !removed.includes(cell));
  // A notebook must have at least one cell.
  return { ...spec, cells: cells.length > 0 ? cells : [{ ...emptyCell('Query'), name: NAMES.Query }] };
}

/** Moves a cell to an index. */
export function moveCell(spec: NotebookSpec, name: string, to: number): NotebookSpec {
  const cell = spec.cells.find((each) => each.name === name);
  if (!cell || to < 0 || to >= spec.cells.length) return spec;
  const cells = withChartsBelowQueries(spec.cells.filter((each) => each !== cell).toSpliced(to, 0, cell));
  return cells.every((each, i) => each === spec.cells[i]) ? spec : { ...spec, cells };
}

export const changeCell = (spec: NotebookSpec, changed: NotebookCell): NotebookSpec => ({
  ...spec,
  cells: spec.cells.map((cell) => (cell.name === changed.name ? changed : cell)),
});

/** Renames a cell and updates its charts. Also returns the final name, which is valid and unique. */
export function renameCell(
  spec: NotebookSpec,
  old: string,
  wanted: string,
): { spec: NotebookSpec; name: string } {
  const others = spec.cells.map((cell) => cell.name).filter((name) => name !== old);
  const name = uniqueName(nameFrom(wanted, old), others);
  const cells = spec.cells.map((cell) => {
    if (cell.name === old) return { ...cell, name };
    return cell.chart?.query === old ? { ...cell, chart: { ...cell.chart, query: name } } : cell;
  });
  return { spec: name === old ? spec : { ...spec, cells }, name };
}

/** Overrides parameter defaults with the user's values; null unsets a parameter. */
export function withValues(
  spec: NotebookSpec,
  valueFor: (parameter: Parameter) => string | null | undefined,
): NotebookSpec {
  const parameters = (spec.parameters ?? []).map((parameter) => {
    const value = valueFor(parameter);
    return value === undefined ? parameter : { ...parameter, default: value ?? undefined };
  });
  return isSame(parameters, spec.parameters ?? []) ? spec : { ...spec, parameters };
}

/** Describes the differences between two versions of a notebook, one per line. */
export function changesBetween(old: NotebookSpec, now: NotebookSpec): string[] {
  const titled = ({ cells }: NotebookSpec) =>
    cells.map((cell) => ({ ...(withoutEmpty(cell) as NotebookCell), title: cellTitle(cell) }));
  const common = (spec: NotebookSpec, other: NotebookSpec) =>
    spec.cells.map(({ name }) => name).filter((name) => other.cells.some((cell) => cell.name === name));
  return [
    ...(old.title === now.title ? [] : [`The title was changed to “${now.title}”`]),
    ...(Boolean(old.template) === Boolean(now.template)
      ? []
      : [now.template ? 'It became a template' : 'It stopped being a template']),
    ...changesOf('Cell', titled(old), titled(now)),
    ...(isSame(common(old, now), common(now, old)) ? [] : ['Cells were moved']),
    ...changesOf('Parameter', old.parameters ?? [], now.parameters ?? []),
  ];
}
