import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Fragment, useCallback, useContext, useEffect, useMemo, useRef, useState } from 'react';
import { useSearchParams } from 'wouter';
import { loadNotebook } from '../../api/index.ts';
import type { NotebookCell, NotebookResponse, NotebookSpec, Session } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { ChartLine, Clock, FileText, Play, Plus, RefreshCw, Terminal } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { useSession } from '../session/session.ts';
import { ActiveEditor, type OpenEditor } from './activeEditor.ts';
import { useBackground } from './background.ts';
import { BoundNotebook, type CellActions, CellCard } from './CellCard.tsx';
import { CellComments } from './CellComments.tsx';
import { ChartDialog } from './ChartDialog.tsx';
import type { Point } from './CodeEditor.tsx';
import { ConfirmRun, type PendingRun } from './ConfirmRun.tsx';
import { cellKey } from './cellKeys.ts';
import type { Collaborator } from './collaborators.ts';
import { openThreads, useComments } from './comments.ts';
import { modifiesData, withDependents } from './dependencies.ts';
import { dragHandle, dropTarget } from './drag.ts';
import { type DraftHandle, NotebookHeader, SaveNotes } from './NotebookHeader.tsx';
import {
  addCell,
  CELLS_MAX,
  cellsRemovedWith,
  cellTitle,
  changeCell,
  emptyCell,
  hasResult,
  moveCell,
  removeCell,
  renameCell,
  summariesOf,
  textOf,
  withText,
  withValues,
} from './notebook.ts';
import { newParameterName, Parameters } from './Parameters.tsx';
import { clearError, runCell, useRunner, useStaleCells, useStoredResults } from './results.ts';
import { SidePanel } from './SidePanel.tsx';
import { SaveSnippet } from './Snippets.tsx';
import { notebookKey, OpenDraft, useNotebookDraft } from './useNotebookDraft.ts';
import { useRerun } from './useRerun.ts';
import '../builder/builder.css';

import './notebooks.css';

/** Polling interval for the notebook's run status. */
const REFETCH_MILLIS = 3000;
const NO_COLLABORATORS: Collaborator[] = [];
const UNDO_MILLIS = 10_000;

const ICONS = { Text: FileText, Query: Terminal, Chart: ChartLine };

/** A notebook. Editors can change it, and all viewers can run it. */
export function NotebookPage({ slug }: { slug: string }) {
  const notebook = useQuery({
    queryKey: notebookKey(slug),
    queryFn: () => loadNotebook(slug),
    refetchInterval: REFETCH_MILLIS,
  });
  const session = useSession();
  const title = notebook.data?.resource.spec.title;
  useEffect(() => {
    document.title = `${title ?? 'Notebook'} · Weir`;
  }, [title]);
  if (!notebook.data && notebook.error) {
    return (
      <div className="page-body">
        <h1 className="sr">Notebook</h1>
        <ErrorNote error={notebook.error} />
      </div>
    );
  }
  if (!notebook.data || !session.data) return <Loading label="Loading the notebook" />;
  return <LiveNotebook notebook={notebook.data} session={session.data} />;
}

/** Shows the live, shared document, or the saved notebook until the live document has arrived. */
function LiveNotebook({ notebook, session }: { notebook: NotebookResponse; session: Session }) {
  const editor = useNotebookDraft(notebook.slug, session);
  const { draft, view } = editor;
  return (
    <OpenDraft.Provider value={draft}>
      <NotebookView
        notebook={notebook}
        spec={view.spec ?? notebook.resource.spec}
        editor={view.editable ? editor : null}
        collaborators={view.collaborators}
      />
      {!view.editable && view.error != null && <SaveNotes editor={editor} />}
    </OpenDraft.Provider>
  );
}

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

/** Binds parameter values from the URL (`?p.late_from=30`), so that a link shows what its sender sees. */
function useBoundNotebook(spec: NotebookSpec): [NotebookSpec, (name: string, value: string) => void] {
  const [search, setSearch] = useSearchParams();
  const bound = useMemo(
    () =>
      withValues(spec, ({ name, type }) => {
        const value = search.get(`p.${name}`);
        return value === '' && type !== 'Text' ? null : (value ?? undefined);
      }),
    [spec, search],
  );
  const set = (name: string, value: string) =>
    setSearch(
      (old) => {
        const next = new URLSearchParams(old);
        const initial = spec.parameters?.find((parameter) => parameter.name === name)?.default ?? '';
        if (value === initial) next.delete(`p.${name}`);
        else next.set(`p.${name}`, value);
        return next;
      },
      { replace: true },
    );
  return [bound, set];
}

/** Returns the collaborators at a cell. The empty list is shared, so that memoized cells do not re-render. */
function collaboratorsAt(collaborators: Collaborator[], cell: string): Collaborator[] {
  const here = collaborators.filter((collaborator) => collaborator.cell === cell);
  return here.length > 0 ? here : NO_COLLABORATORS;
}

/** Like `useState` for a cell name, but the name is updated when that cell is renamed. */
function useCell(slug: string, { cells }: NotebookSpec) {
  const client = useQueryClient();
  const [key, setKey] = useState<string | null>(null);
  const set = useCallback(
    (name: string | null) => setKey(name && cellKey(client, slug, name)),
    [client, slug],
  );
  return [cells.find(({ name }) => cellKey(client, slug, name) === key)?.name ?? null, set] as const;
}

const linkedCell = () => decodeURIComponent(window.location.hash.slice(1));

const focusCell = (name: string | undefined) =>
  requestAnimationFrame(() => name && document.getElementById(name)?.focus());

interface EditedChart {
  /** The name of the chart cell; undefined for a new one. */
  name?: string;
  chart: NonNullable<NotebookCell['chart']>;
  at: number;
}

interface NotebookViewProps {
  notebook: NotebookResponse;
  spec: NotebookSpec;
  /** Null if the notebook is read-only. */
  editor: DraftHandle | null;
  collaborators: Collaborator[];
}

function NotebookView({ notebook, spec, editor, collaborators }: NotebookViewProps) {
  const { slug, resource } = notebook;
  const [bound, setValue] = useBoundNotebook(spec);
  const failures = useStoredResults(slug, resource.status?.lastRunTime, spec.cells);
  const { running, run } = useRunner(slug, bound);
  const rerun = useRerun(slug, bound);
  const background = useBackground(slug, bound);
  const client = useQueryClient();
  const keyOf = (name: string) => cellKey(client, slug, name);
  const [selected, setSelected] = useCell(slug, spec);
  const [editing, setEditing] = useState<{ key: string; point: Point | null } | null>(null);
  const comments = useComments(slug);
  const [commenting, setCommenting] = useCell(slug, spec);
  const [chart, setChart] = useState<EditedChart | null>(null);
  const stale = useStaleCells(slug, bound);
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
    requestAnimationFrame(() =>
      document.querySelector<HTMLElement>(`[data-parameter="${name}"] input`)?.focus(),
    );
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

  // Focus the cell that the URL fragment names. Links from search results and mentions have such a fragment.
  useEffect(() => {
    focusCell(linkedCell());
  }, []);
  const hasOpenThread = openThreads(comments.of(linkedCell())).length > 0;
  useEffect(() => {
    if (hasOpenThread) setCommenting(linkedCell());
  }, [hasOpenThread, setCommenting]);

  const draft = useContext(OpenDraft);
  useEffect(() => draft?.setFocusedCell(selected), [draft, selected]);

  const at = indexOf(selected);
  const focusNeighbor = (by: number) => focusCell(spec.cells[at + by]?.name);
  useHotkeys([
    { keys: 'j', description: 'Next cell', run: () => focusNeighbor(1) },
    { keys: 'k', description: 'Previous cell', run: () => focusNeighbor(at < 0 ? 1 : -1) },
    { keys: 'c', description: 'Comment on the cell', run: () => selected && stableActions.comment(selected) },
    { keys: 'ctrl+Enter', description: 'Run the cell', run: () => selected && stableActions.run(selected) },
    ...(editor
      ? [
          { keys: 'a', description: 'New cell above', run: () => add('Query', Math.max(at, 0)) },
          { keys: 'b', description: 'New cell below', run: () => add('Query', at + 1) },
          {
            keys: 'd d',
            description: 'Remove the cell',
            run: () => selected && stableActions.remove(selected),
          },
          { keys: 'ctrl+z', description: 'Undo', run: () => editor.view.undo?.() },
          { keys: 'ctrl+y', description: 'Redo', run: () => editor.view.redo?.() },
          // Changes are saved automatically; this only suppresses the browser's save dialog.
          { keys: 'ctrl+s', description: 'Save now', run: () => {}, inInputs: true },
        ]
      : []),
  ]);

  return (
    <BoundNotebook.Provider value={bound}>
      <NotebookHeader notebook={notebook} spec={spec} editor={editor} collaborators={collaborators}>
        {stale.size > 0 && (
          <button
            type="button"
            className="btn"
            disabled={running}
            title="Run the cells whose results are out of date, from top to bottom"
            onClick={() => runConfirmed(spec.cells.filter(({ name }) => stale.has(name)))}
          >
            <RefreshCw size={14} aria-hidden="true" />
            Run {stale.size} out-of-date
          </button>
        )}
        <button
          type="button"
          className="btn primary"
          disabled={running}
          title="Run every query from top to bottom"
          onClick={() => void run(spec.cells)}
        >
          <Play size={14} aria-hidden="true" />
          {running ? 'Running' : 'Run all'}
        </button>
      </NotebookHeader>
      {editor && <SaveNotes editor={editor} />}
      <ActiveEditor.Provider value={openEditor}>
        <div className="notebook">
          <SidePanel
            spec={spec}
            insert={editor && { name: insertText, query: addQuery }}
            outline={
              <nav className="outline scroll" aria-label="Cells">
                {spec.cells.map((cell) => {
                  const Icon = ICONS[cell.type];
                  return (
                    <a
                      key={cell.name}
                      href={`#${cell.name}`}
                      aria-current={cell.name === selected || undefined}
                      {...(editor && {
                        ...dragHandle(cell.name),
                        ...dropTarget(cell.name, stableActions.drop),
                      })}
                    >
                      <Icon size={14} aria-hidden="true" />
                      <span className="ell">{cellTitle(cell)}</span>
                      {stale.has(cell.name) && (
                        <Clock size={12} className="warn stale-mark" role="img" aria-label="out of date" />
                      )}
                    </a>
                  );
                })}
              </nav>
            }
          />
          <div className="cells scroll">
            <Parameters
              bound={bound}
              onValue={(name, value) => {
                setValue(name, value);
                rerun.onChanged(name);
              }}
              note={rerun.note}
              edit={
                editor && {
                  parameters: spec.parameters ?? [],
                  change: (parameters) => change({ ...spec, parameters }),
                  add: () => addParameter(newParameterName(spec)),
                }
              }
            />
            {spec.cells.map((cell, i) => (
              <Fragment key={keyOf(cell.name)}>
                <CellCard
                  slug={slug}
                  cell={cell}
                  editable={editor !== null}
                  editing={editing?.key === keyOf(cell.name) ? editing : null}
                  failure={failures[cell.name]}
                  stale={stale.get(cell.chart && !hasResult(cell) ? cell.chart.query : cell.name)}
                  run={background.runs[cell.name]}
                  submitError={background.refused[cell.name]}
                  collaborators={collaboratorsAt(collaborators, cell.name)}
                  threads={comments.of(cell.name)}
                  commenting={commenting === cell.name}
                  actions={stableActions}
                />
                {editor && (cell.name === selected || i === spec.cells.length - 1) && (
                  <AddCell
                    full={full}
                    last={i === spec.cells.length - 1}
                    canChart={queriesAbove(i + 1).length > 0}
                    onAdd={(type) => add(type, i + 1)}
                    onParameter={() => addParameter(newParameterName(spec))}
                  />
                )}
              </Fragment>
            ))}
            {[...comments.threads]
              .filter(([name, threads]) => indexOf(name) < 0 && openThreads(threads).length > 0)
              .map(([name, threads]) => (
                <section key={name} className="cell card">
                  <div className="card-head">
                    <h2>Comments on {name}, which was removed</h2>
                  </div>
                  <CellComments slug={slug} cell={name} threads={threads} />
                </section>
              ))}
          </div>
        </div>
      </ActiveEditor.Provider>
      {pendingRun && (
        <ConfirmRun
          pending={pendingRun}
          cells={spec.cells}
          onRun={(cells) => void run(cells)}
          onClose={() => setPendingRun(null)}
        />
      )}
      {snippet !== null && <SaveSnippet sql={snippet} onClose={() => setSnippet(null)} />}
      {chart && (
        <ChartDialog
          slug={slug}
          spec={bound}
          chart={chart.chart}
          isNew={chart.name === undefined}
          queries={queriesAbove(chart.at)}
          onDone={(edited) => {
            const { name } = chart;
            const cell: NotebookCell = { name: name ?? '', type: 'Chart', chart: edited };
            const next = name ? { spec: changeCell(spec, cell), name } : addCell(spec, cell, chart.at);
            change(next.spec);
            setChart(null);
            // A failure is shown in the cell.
            if (hasResult(cell))
              void runCell(client, slug, { ...bound, cells: next.spec.cells }, next.name).catch(() => {});
          }}
          onClose={() => setChart(null)}
        />
      )}
      {removed && editor && (
        <UndoToast key={removed} text={removed} undo={editor.view.undo} onClose={() => setRemoved(null)} />
      )}
    </BoundNotebook.Provider>
  );
}

interface AddCellProps {
  full: boolean;
  last: boolean;
  canChart: boolean;
  onAdd: (type: NotebookCell['type']) => void;
  onParameter: () => void;
}

/** The buttons that insert a cell below another. */
function AddCell({ full, last, canChart, onAdd, onParameter }: AddCellProps) {
  if (full) {
    return last ? <p className="add-cell last note mut">A notebook has at most {CELLS_MAX} cells.</p> : null;
  }
  const button = (text: string, run: () => void, disabled = false) => (
    <button
      type="button"
      className="btn small"
      disabled={disabled}
      title={disabled ? 'A chart requires a query cell above it' : `Add ${text} here`}
      onClick={run}
    >
      <Plus size={12} aria-hidden="true" />
      {text}
    </button>
  );
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would add a border.
    <div className={`add-cell ${last ? 'last' : ''}`} role="group" aria-label="Add a cell">
      {button('SQL', () => onAdd('Query'))}
      {button('Text', () => onAdd('Text'))}
      {button('Chart', () => onAdd('Chart'), !canChart)}
      {last && button('Parameter', onParameter)}
    </div>
  );
}

/** A toast that reports a removed cell and offers undo. */
function UndoToast({
  text,
  undo,
  onClose,
}: {
  text: string;
  undo: (() => void) | null;
  onClose: () => void;
}) {
  const close = useRef(onClose);
  close.current = onClose;
  useEffect(() => {
    const timer = setTimeout(() => close.current(), UNDO_MILLIS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div className="toast" role="status">
      {text}
      <button
        type="button"
        className="btn small"
        onClick={() => {
          undo?.();
          onClose();
        }}
      >
        Undo
      </button>
    </div>
  );
}
