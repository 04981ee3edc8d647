import { useQueryClient } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import type { NotebookCell, NotebookSpec } from '../../api/types.ts';
import { focusAfterRender } from '../../ui/focus.ts';
import type { OpenEditor } from './activeEditor.ts';
import { useBackground } from './background.ts';
import type { Point } from './CodeEditor.tsx';
import type { PendingRun } from './ConfirmRun.tsx';
import { focusCell, useCell } from './cellFocus.ts';
import { cellKey } from './cellKeys.ts';
import type { CellActions } from './cellProps.ts';
import { modifiesData, withDependents } from './dependencies.ts';
import type { DraftHandle } from './NotebookHeader.tsx';
import {
  addCell,
  CELLS_MAX,
  cellsRemovedWith,
  changeCell,
  emptyCell,
  hasResult,
  moveCell,
  removeCell,
  renameCell,
  summariesOf,
  textOf,
  withText,
} from './notebook.ts';
import { clearError, runCell, useRunner } from './results.ts';

/** Returns stable wrappers around the latest `actions`, so that memoized cells do not re-render. */
function useStableActions<T extends object>(actions: T): T {
  const latest = useRef(actions);
  latest.current = actions;
  const [same] = useState(() => {
    type Action = (...args: unknown[]) => unknown;
    const names = Object.keys(actions) as (keyof T)[];
    const wrap = (name: keyof T) => [name, (...args: unknown[]) => (latest.current[name] as Action)(...args)];
    return Object.fromEntries(names.map(wrap)) as T;
  });
  return same;
}

interface EditedChart {
  /** The name of the chart cell; undefined for a new one. */
  name?: string;
  chart: NonNullable<NotebookCell['chart']>;
  at: number;
}

/** The state and actions of a notebook's cells, as `useCellActions` returns them. */
export type CellController = ReturnType<typeof useCellActions>;

/** Returns the actions on a notebook's cells, with the selection and the dialogs that they change. */
export function useCellActions(
  slug: string,
  spec: NotebookSpec,
  bound: NotebookSpec,
  editor: DraftHandle | null,
) {
  const { running, run } = useRunner(slug, bound);
  const background = useBackground(slug, bound);
  const client = useQueryClient();
  const keyOf = (name: string) => cellKey(client, slug, name);
  const [selected, setSelected] = useCell(slug, spec);
  const [editing, setEditing] = useState<{ key: string; point: Point | null } | null>(null);
  const [commenting, setCommenting] = useCell(slug, spec);
  const [chart, setChart] = useState<EditedChart | null>(null);
  const [pendingRun, setPendingRun] = useState<PendingRun | null>(null);
  const [snippet, setSnippet] = useState<string | null>(null);
  const openEditor = useRef<OpenEditor | null>(null);
  const [removed, setRemoved] = useState<string | null>(null);
  const change = (next: NotebookSpec, typed = false) => {
    // Hide the undo toast of a removed cell, because its button would now undo this newer change instead.
    if (!typed) setRemoved(null);
    editor?.draft.change(next, typed);
  };
  const indexOf = (name: string | null) => spec.cells.findIndex((cell) => cell.name === name);
  const queriesAbove = (at: number) =>
    spec.cells.slice(0, at).flatMap((cell) => (cell.type === 'Query' ? [cell.name] : []));
  const full = spec.cells.length >= CELLS_MAX;

  const add = (type: NotebookCell['type'], at: number) => {
    if (!editor || full) return;
    const query = queriesAbove(at).at(-1);
    if (type === 'Chart') {
      if (query) setChart({ chart: { query, type: 'Table' }, at });
      return;
    }
    const next = addCell(spec, emptyCell(type), at);
    change(next.spec);
    setEditing({ key: keyOf(next.name), point: null });
  };
  /** Puts SQL into the current cell if that is an empty query, and otherwise into a new cell below it. */
  const addQuery = (sql: string) => {
    const at = selected === null ? spec.cells.length - 1 : indexOf(selected);
    const cell = spec.cells[at];
    const fills = cell?.type === 'Query' && textOf(cell).trim() === '';
    if (full && !fills) return;
    const next = fills
      ? { spec: changeCell(spec, withText(cell, sql)), name: cell.name }
      : addCell(spec, withText(emptyCell('Query'), sql), at + 1);
    change(next.spec);
    setEditing({ key: keyOf(next.name), point: null });
  };
  const insertText = (text: string) =>
    openEditor.current ? openEditor.current.insert(text) : addQuery(text);
  const addParameter = (name: string) => {
    change({ ...spec, parameters: [...(spec.parameters ?? []), { name, type: 'Text' }] });
    focusAfterRender(() => document.querySelector<HTMLElement>(`[data-parameter="${name}"] input`));
  };
  /** Runs cells, after a confirmation if any but the `chosen` one may modify data. */
  const runConfirmed = (cells: NotebookCell[], chosen?: string) => {
    const writers = cells
      .filter((cell) => cell.name !== chosen && modifiesData(cell))
      .map(({ name }) => name);
    if (writers.length === 0) void run(cells);
    else setPendingRun({ cells: cells.map(({ name }) => name), writers });
  };
  const move = (name: string, to: number) => {
    change(moveCell(spec, name, to));
    focusCell(name);
  };
  const actions: CellActions = {
    select: setSelected,
    run: (name) => {
      const cell = spec.cells[indexOf(name)];
      const own = cell?.chart && !hasResult(cell) ? spec.cells[indexOf(cell.chart.query)] : cell;
      if (own) void run([own, ...summariesOf(spec, own.name)]);
    },
    runInBackground: (name) => {
      for (const each of [name, ...summariesOf(spec, name).map((cell) => cell.name)])
        void background.start(each);
    },
    runWithDependents: (name) => runConfirmed(withDependents(spec, name), name),
    addParameter: (name, parameter) => {
      clearError(client, slug, name);
      addParameter(parameter);
    },
    saveSnippet: (name) => {
      const selection = editing?.key === keyOf(name) ? openEditor.current?.selectedText() : '';
      setSnippet(selection?.trim() || (spec.cells[indexOf(name)]?.sql ?? '').trim());
    },
    cancelRun: (run) => void background.cancel(run),
    runFromHere: (name) => void run(spec.cells.slice(indexOf(name))),
    comment: (name) => setCommenting(commenting === name ? null : name),
    next: (name) => {
      actions.run(name);
      setEditing(null);
      const below = spec.cells[indexOf(name) + 1];
      if (below || !editor) focusCell(below?.name ?? name);
      else add('Query', spec.cells.length);
    },
    edit: (name, point) => {
      const at = indexOf(name);
      const cell = spec.cells[at];
      if (!editor || !cell) return;
      if (cell.chart) setChart({ name, chart: cell.chart, at });
      else setEditing({ key: keyOf(name), point: point ?? null });
    },
    leave: (name) => {
      setEditing(null);
      focusCell(name);
    },
    rename: (name, wanted) => {
      if (wanted === name) return;
      change(renameCell(spec, name, wanted).spec);
    },
    step: (name, by) => move(name, indexOf(name) + by),
    drop: (name, target, below) => {
      const [from, to] = [indexOf(name), indexOf(target) + (below ? 1 : 0)];
      if (from >= 0) move(name, to > from ? to - 1 : to);
    },
    duplicate: (name) => {
      const at = indexOf(name);
      const cell = spec.cells[at];
      if (cell && !full) change(addCell(spec, cell, at + 1).spec);
    },
    remove: (name) => {
      const charts = cellsRemovedWith(spec, name).length - 1;
      const at = indexOf(name);
      if (!editor || at < 0) return;
      const next = removeCell(spec, name);
      change(next);
      setEditing(null);
      setRemoved(charts > 0 ? `Removed ${name} and ${charts} of its charts.` : `Removed ${name}.`);
      focusCell(next.cells[Math.min(at, next.cells.length - 1)]?.name);
    },
  };
  const stableActions = useStableActions(actions);
  const applyChart = ({ name, at }: EditedChart, edited: EditedChart['chart']) => {
    const cell: NotebookCell = { name: name ?? '', type: 'Chart', chart: edited };
    const next = name ? { spec: changeCell(spec, cell), name } : addCell(spec, cell, at);
    change(next.spec);
    setChart(null);
    // A failure is shown in the cell.
    if (hasResult(cell))
      void runCell(client, slug, { ...bound, cells: next.spec.cells }, next.name).catch(() => {});
  };
  return {
    actions: stableActions,
    keyOf,
    indexOf,
    queriesAbove,
    full,
    change,
    add,
    addQuery,
    insertText,
    addParameter,
    applyChart,
    running,
    run,
    runConfirmed,
    background,
    openEditor,
    selected,
    editing,
    commenting,
    setCommenting,
    chart,
    setChart,
    pendingRun,
    setPendingRun,
    snippet,
    setSnippet,
    removed,
    setRemoved,
  };
}
