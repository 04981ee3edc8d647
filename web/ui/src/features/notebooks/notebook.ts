import type { Notebook, NotebookCell, NotebookSpec } from '../../api/types.ts';
import { changesOf, freeName, isSame, metadataOf, nameFrom } from '../builder/draft.ts';

/** As the server has them. */
export const CELLS_MAX = 1000;
export const LETTERS_MAX = 100_000;
/** A little less than the server takes, which counts names and charts too. */
export const ALL_LETTERS_MAX = 950_000;

export type CellKind = NotebookCell['type'];
export type Parameter = NonNullable<NotebookSpec['parameters']>[number];

/** A resource has no empty text, so an empty cell is a line break. */
export const BLANK = '\n';
/** The text of a cell as somebody writes it. */
export const textOf = (cell: NotebookCell) => {
  const text = cell.sql ?? cell.text ?? '';
  return text === BLANK ? '' : text;
};
/** A cell with another text. */
export const withText = (cell: NotebookCell, text: string): NotebookCell =>
  cell.type === 'Query' ? { ...cell, sql: text || BLANK } : { ...cell, text: text || BLANK };

/** Characters in all cells together. */
export const lettersOf = (spec: NotebookSpec) =>
  spec.cells.reduce((sum, cell) => sum + textOf(cell).length, 0);

function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutEmpty);
  if (value === null || typeof value !== 'object') return value;
  const kept = Object.entries(value)
    .map(([key, each]) => [key, withoutEmpty(each)] as const)
    .filter(([key, each]) => {
      // The empty string is a value of a text parameter; without a default the parameter is NULL.
      if (key === 'default' && each === '') return (value as Parameter).type === 'Text';
      const empty = typeof each === 'object' && each !== null && Object.keys(each).length === 0;
      return !empty && each !== undefined && each !== null && each !== '' && each !== false;
    });
  return Object.fromEntries(kept);
}

/** Without what is empty or as it is anyway: two versions then differ only in what somebody wrote. */
export const tidy = (spec: NotebookSpec): NotebookSpec => ({
  ...(withoutEmpty(spec) as NotebookSpec),
  cells: spec.cells.map((cell) => withoutEmpty(cell) as NotebookCell),
  namespace: spec.namespace || 'default',
});

/** The resource that is stored for a notebook. */
export const resourceOf = (slug: string, spec: NotebookSpec, old?: Notebook): Notebook => ({
  apiVersion: 'weir.dev/v1alpha1',
  kind: 'Notebook',
  metadata: metadataOf(slug, old?.metadata.labels),
  spec: tidy(spec),
});

const NAMES: Record<CellKind, string> = { Text: 'text', Query: 'query', Chart: 'chart' };

/** An empty cell; it gets its name when it is added. */
export const emptyCell = (type: 'Text' | 'Query'): NotebookCell => withText({ name: '', type }, '');

/** What a cell is called in the outline: a text by its heading. */
export function cellTitle(cell: NotebookCell): string {
  if (cell.type !== 'Text') return cell.chart?.title || cell.name;
  return /^#+\s*(.+)$/m.exec(cell.text ?? '')?.[1] ?? cell.name;
}

/** With every chart below the query that it draws. */
export function settled(cells: NotebookCell[]): NotebookCell[] {
  let order = cells;
  for (const chart of cells) {
    const source = chart.chart ? order.findIndex((cell) => cell.name === chart.chart?.query) : -1;
    if (source <= order.indexOf(chart)) continue;
    order = order.filter((cell) => cell !== chart);
    order = order.toSpliced(source, 0, chart);
  }
  return order;
}

/** With one more cell at a place, under a name that is free. */
export function addCell(
  spec: NotebookSpec,
  cell: NotebookCell,
  at: number,
): { spec: NotebookSpec; name: string } {
  const name = freeName(
    cell.name || NAMES[cell.type],
    spec.cells.map((each) => each.name),
  );
  return { spec: { ...spec, cells: settled(spec.cells.toSpliced(at, 0, { ...cell, name })) }, name };
}

/** A cell and the charts that could not be drawn without it. */
export const goneWith = (spec: NotebookSpec, name: string) =>
  spec.cells.filter((cell) => cell.name === name || cell.chart?.query === name);

export function removeCell(spec: NotebookSpec, name: string): NotebookSpec {
  const gone = goneWith(spec, name);
  const cells = spec.cells.filter((cell) => !gone.includes(cell));
  // A notebook has a cell at least.
  return { ...spec, cells: cells.length > 0 ? cells : [{ ...emptyCell('Query'), name: NAMES.Query }] };
}

/** With a cell at the place that another has now. */
export function moveCell(spec: NotebookSpec, name: string, to: number): NotebookSpec {
  const cell = spec.cells.find((each) => each.name === name);
  if (!cell || to < 0 || to >= spec.cells.length) return spec;
  const cells = settled(spec.cells.filter((each) => each !== cell).toSpliced(to, 0, cell));
  return cells.every((each, i) => each === spec.cells[i]) ? spec : { ...spec, cells };
}

export const changeCell = (spec: NotebookSpec, changed: NotebookCell): NotebookSpec => ({
  ...spec,
  cells: spec.cells.map((cell) => (cell.name === changed.name ? changed : cell)),
});

/** With another name for a cell, which its charts follow; the name as it was made to fit. */
export function renameCell(
  spec: NotebookSpec,
  old: string,
  wanted: string,
): { spec: NotebookSpec; name: string } {
  const others = spec.cells.map((cell) => cell.name).filter((name) => name !== old);
  const name = freeName(nameFrom(wanted, old), others);
  const cells = spec.cells.map((cell) => {
    if (cell.name === old) return { ...cell, name };
    return cell.chart?.query === old ? { ...cell, chart: { ...cell.chart, query: name } } : cell;
  });
  return { spec: name === old ? spec : { ...spec, cells }, name };
}

/** The notebook with the values that a reader has set; null is no value at all. */
export function withValues(
  spec: NotebookSpec,
  setTo: (parameter: Parameter) => string | null | undefined,
): NotebookSpec {
  const parameters = (spec.parameters ?? []).map((parameter) => {
    const value = setTo(parameter);
    return value === undefined ? parameter : { ...parameter, default: value ?? undefined };
  });
  return isSame(parameters, spec.parameters ?? []) ? spec : { ...spec, parameters };
}

/** What two versions do differently, one line each. */
export function changesBetween(old: NotebookSpec, now: NotebookSpec): string[] {
  const titled = ({ cells }: NotebookSpec) =>
    cells.map((cell) => ({ ...(withoutEmpty(cell) as NotebookCell), title: cellTitle(cell) }));
  const common = (spec: NotebookSpec, other: NotebookSpec) =>
    spec.cells.map(({ name }) => name).filter((name) => other.cells.some((cell) => cell.name === name));
  return [
    ...(old.title === now.title ? [] : [`The title is “${now.title}”`]),
    ...changesOf('Cell', titled(old), titled(now)),
    ...(isSame(common(old, now), common(now, old)) ? [] : ['Cells were moved']),
    ...changesOf('Parameter', old.parameters ?? [], now.parameters ?? []),
  ];
}
