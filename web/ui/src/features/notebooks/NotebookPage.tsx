import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Fragment, useCallback, useContext, useEffect, useMemo, useRef, useState } from 'react';
import { useSearchParams } from 'wouter';
import { loadNotebook } from '../../api/index.ts';
import type { NotebookAnswer, NotebookCell, NotebookSpec, Session } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { ChartLine, FileText, Play, Plus, Terminal } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { useSession } from '../session/session.ts';
import { useBackground } from './background.ts';
import { AskedNotebook, type CellActions, CellCard } from './CellCard.tsx';
import { CellComments } from './CellComments.tsx';
import { ChartDialog } from './ChartDialog.tsx';
import type { Point } from './CodeEditor.tsx';
import { cellKey } from './cellKeys.ts';
import { openOnes, useComments } from './comments.ts';
import { dragHandle, dropPlace } from './drag.ts';
import { NotebookHeader, SaveNotes, type Writing } from './NotebookHeader.tsx';
import {
  addCell,
  CELLS_MAX,
  cellTitle,
  changeCell,
  emptyCell,
  goneWith,
  moveCell,
  removeCell,
  renameCell,
  withValues,
} from './notebook.ts';
import { newParameter, Parameters } from './Parameters.tsx';
import type { Person } from './people.ts';
import { useKeptResults, useRunner } from './results.ts';
import { notebookKey, OpenDraft, useDraft } from './useDraft.ts';
import '../builder/builder.css';
import '../builder/editor.css';
import './notebooks.css';

/** Polling interval for the notebook's run status. */
const REFETCH_MILLIS = 3000;
const NOBODY: Person[] = [];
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
  return <Joined notebook={notebook.data} session={session.data} />;
}

/** Shows the live, shared document, or the saved notebook until the live document has arrived. */
function Joined({ notebook, session }: { notebook: NotebookAnswer; session: Session }) {
  const writing = useDraft(notebook.slug, session);
  const { draft, view } = writing;
  return (
    <OpenDraft.Provider value={draft}>
      <NotebookView
        notebook={notebook}
        spec={view.spec ?? notebook.resource.spec}
        writing={view.editable ? writing : null}
        people={view.people}
      />
      {!view.editable && view.error != null && <SaveNotes writing={writing} />}
    </OpenDraft.Provider>
  );
}

/** Returns stable wrappers around the latest `actions`, so that memoized cells do not re-render. */
function useSame<T extends object>(actions: T): T {
  const latest = useRef(actions);
  latest.current = actions;
  const [same] = useState(() => {
    type Action = (...given: unknown[]) => unknown;
    const names = Object.keys(actions) as (keyof T)[];
    const later = (name: keyof T) => [
      name,
      (...given: unknown[]) => (latest.current[name] as Action)(...given),
    ];
    return Object.fromEntries(names.map(later)) as T;
  });
  return same;
}

/** Binds parameter values from the URL (`?p.late_from=30`), so that a link shows what its sender sees. */
function useAsked(spec: NotebookSpec): [NotebookSpec, (name: string, value: string) => void] {
  const [search, setSearch] = useSearchParams();
  const asked = useMemo(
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
  return [asked, set];
}

/** Returns the collaborators at a cell. The empty list is shared, so that memoized cells do not re-render. */
function peopleAt(people: Person[], cell: string): Person[] {
  const here = people.filter((person) => person.cell === cell);
  return here.length > 0 ? here : NOBODY;
}

/** State that refers to a cell and follows it when it is renamed: its current name, and the setter. */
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

interface ChartAsked {
  /** The name of the chart cell; undefined for a new one. */
  name?: string;
  chart: NonNullable<NotebookCell['chart']>;
  at: number;
}

interface NotebookViewProps {
  notebook: NotebookAnswer;
  spec: NotebookSpec;
  /** Null if the notebook is read-only. */
  writing: Writing | null;
  people: Person[];
}

function NotebookView({ notebook, spec, writing, people }: NotebookViewProps) {
  const { slug, resource } = notebook;
  const [asked, setValue] = useAsked(spec);
  const failures = useKeptResults(slug, resource.status?.lastRunTime, spec.cells);
  const { running, run } = useRunner(slug, asked);
  const background = useBackground(slug, asked);
  const client = useQueryClient();
  const keyOf = (name: string) => cellKey(client, slug, name);
  const [selected, setSelected] = useCell(slug, spec);
  const [editing, setEditing] = useState<{ key: string; point: Point | null } | null>(null);
  const comments = useComments(slug);
  const [commenting, setCommenting] = useCell(slug, spec);
  const [chart, setChart] = useState<ChartAsked | null>(null);
  const [removed, setRemoved] = useState<string | null>(null);
  const change = (next: NotebookSpec, typed = false) => {
    // The undo toast applies only to the latest step.
    if (!typed) setRemoved(null);
    writing?.draft.change(next, typed);
  };
  const indexOf = (name: string | null) => spec.cells.findIndex((cell) => cell.name === name);
  const queriesAbove = (at: number) =>
    spec.cells.slice(0, at).flatMap((cell) => (cell.type === 'Query' ? [cell.name] : []));
  const full = spec.cells.length >= CELLS_MAX;

  const add = (type: NotebookCell['type'], at: number) => {
    if (!writing || full) return;
    const query = queriesAbove(at).at(-1);
    if (type === 'Chart') {
      if (query) setChart({ chart: { query, type: 'Table' }, at });
      return;
    }
    const next = addCell(spec, emptyCell(type), at);
    change(next.spec);
    setEditing({ key: keyOf(next.name), point: null });
  };
  const move = (name: string, to: number) => {
    change(moveCell(spec, name, to));
    focusCell(name);
  };
  const actions: CellActions = {
    select: setSelected,
    run: (name) => {
      const cell = spec.cells[indexOf(name)];
      const query = spec.cells[indexOf(cell?.chart?.query ?? name)];
      if (query) void run([query]);
    },
    runLater: (name) => void background.start(name),
    cancelRun: (run) => void background.cancel(run),
    runOn: (name) => void run(spec.cells.slice(indexOf(name))),
    comment: (name) => setCommenting(commenting === name ? null : name),
    next: (name) => {
      actions.run(name);
      setEditing(null);
      const below = spec.cells[indexOf(name) + 1];
      if (below || !writing) focusCell(below?.name ?? name);
      else add('Query', spec.cells.length);
    },
    edit: (name, point) => {
      const at = indexOf(name);
      const cell = spec.cells[at];
      if (!writing || !cell) return;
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
      const charts = goneWith(spec, name).length - 1;
      const at = indexOf(name);
      if (!writing || at < 0) return;
      const next = removeCell(spec, name);
      change(next);
      setEditing(null);
      setRemoved(charts > 0 ? `Removed ${name} and ${charts} of its charts.` : `Removed ${name}.`);
      focusCell(next.cells[Math.min(at, next.cells.length - 1)]?.name);
    },
  };
  const act = useSame(actions);

  // Focus the cell in the URL fragment, which links from search and from mentions use.
  useEffect(() => {
    focusCell(linkedCell());
  }, []);
  const asksSomething = openOnes(comments.of(linkedCell())).length > 0;
  useEffect(() => {
    if (asksSomething) setCommenting(linkedCell());
  }, [asksSomething, setCommenting]);

  const draft = useContext(OpenDraft);
  useEffect(() => draft?.at(selected), [draft, selected]);

  const at = indexOf(selected);
  const neighbour = (by: number) => focusCell(spec.cells[at + by]?.name);
  useHotkeys([
    { keys: 'j', does: 'Next cell', run: () => neighbour(1) },
    { keys: 'k', does: 'Previous cell', run: () => neighbour(at < 0 ? 1 : -1) },
    { keys: 'c', does: 'Comment on the cell', run: () => selected && act.comment(selected) },
    { keys: 'ctrl+Enter', does: 'Run the cell', run: () => selected && act.run(selected) },
    ...(writing
      ? [
          { keys: 'a', does: 'New cell above', run: () => add('Query', Math.max(at, 0)) },
          { keys: 'b', does: 'New cell below', run: () => add('Query', at + 1) },
          { keys: 'd d', does: 'Remove the cell', run: () => selected && act.remove(selected) },
          { keys: 'ctrl+z', does: 'Undo', run: () => writing.view.undo?.() },
          { keys: 'ctrl+y', does: 'Redo', run: () => writing.view.redo?.() },
          // Changes are saved automatically; this only suppresses the browser's save dialog.
          { keys: 'ctrl+s', does: 'Save now', run: () => {}, inInputs: true },
        ]
      : []),
  ]);

  return (
    <AskedNotebook.Provider value={asked}>
      <NotebookHeader notebook={notebook} spec={spec} writing={writing} people={people}>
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
      {writing && <SaveNotes writing={writing} />}
      <div className="notebook">
        <nav className="outline scroll" aria-label="Cells">
          {spec.cells.map((cell) => {
            const Icon = ICONS[cell.type];
            return (
              <a
                key={cell.name}
                href={`#${cell.name}`}
                aria-current={cell.name === selected || undefined}
                {...(writing && { ...dragHandle(cell.name), ...dropPlace(cell.name, act.drop) })}
              >
                <Icon size={14} aria-hidden="true" />
                <span className="ell">{cellTitle(cell)}</span>
              </a>
            );
          })}
        </nav>
        <div className="cells scroll">
          <Parameters
            asked={asked}
            onValue={setValue}
            edit={
              writing && {
                parameters: spec.parameters ?? [],
                change: (parameters) => change({ ...spec, parameters }),
              }
            }
          />
          {spec.cells.map((cell, i) => (
            <Fragment key={keyOf(cell.name)}>
              <CellCard
                slug={slug}
                cell={cell}
                editable={writing !== null}
                editing={editing?.key === keyOf(cell.name) ? editing : null}
                failure={failures[cell.name]}
                run={background.runs[cell.name]}
                refused={background.refused[cell.name]}
                people={peopleAt(people, cell.name)}
                threads={comments.of(cell.name)}
                commenting={commenting === cell.name}
                act={act}
              />
              {writing && (cell.name === selected || i === spec.cells.length - 1) && (
                <AddCell
                  full={full}
                  last={i === spec.cells.length - 1}
                  canChart={queriesAbove(i + 1).length > 0}
                  onAdd={(type) => add(type, i + 1)}
                  onParameter={() =>
                    change({
                      ...spec,
                      parameters: [...(spec.parameters ?? []), newParameter(spec.parameters ?? [])],
                    })
                  }
                />
              )}
            </Fragment>
          ))}
          {[...comments.threads]
            .filter(([name, threads]) => indexOf(name) < 0 && openOnes(threads).length > 0)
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
      {chart && (
        <ChartDialog
          slug={slug}
          spec={asked}
          chart={chart.chart}
          isNew={chart.name === undefined}
          queries={queriesAbove(chart.at)}
          onDone={(made) => {
            const { name } = chart;
            const cell: NotebookCell = { name: name ?? '', type: 'Chart', chart: made };
            change(name ? changeCell(spec, cell) : addCell(spec, cell, chart.at).spec);
            setChart(null);
          }}
          onClose={() => setChart(null)}
        />
      )}
      {removed && writing && (
        <Removed key={removed} words={removed} undo={writing.view.undo} onClose={() => setRemoved(null)} />
      )}
    </AskedNotebook.Provider>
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
  const button = (words: string, run: () => void, disabled = false) => (
    <button
      type="button"
      className="btn small"
      disabled={disabled}
      title={disabled ? 'A chart requires a query cell above it' : `Add ${words} here`}
      onClick={run}
    >
      <Plus size={12} aria-hidden="true" />
      {words}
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
function Removed({
  words,
  undo,
  onClose,
}: {
  words: string;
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
      {words}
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
