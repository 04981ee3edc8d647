import { useQuery, useQueryClient } from '@tanstack/react-query';
import { createContext, lazy, memo, type ReactNode, Suspense, useContext, useMemo, useState } from 'react';
import { WeirError } from '../../api/client.ts';
import { isFinal, loadCatalog } from '../../api/index.ts';
import type { Catalog, CellProgress, NotebookCell, NotebookSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { bytes, dateTime, duration, exact } from '../../ui/format.ts';
import {
  ArrowDown,
  ArrowUp,
  CircleCheck,
  Clock,
  Copy,
  Ellipsis,
  GripVertical,
  MessageSquare,
  Pencil,
  Play,
  Plus,
  RefreshCw,
  Save,
  Square,
  Trash2,
} from '../../ui/icons.ts';
import { Markdown } from '../../ui/Markdown.tsx';
import { Menu } from '../../ui/Menu.tsx';
import { Sql } from '../../ui/Sql.tsx';
import { Warnings } from '../../ui/Warnings.tsx';
import { useWarehouseCalendar } from '../calendar/useWarehouseCalendar.ts';
import { describeFilters } from '../charts/describeFilters.ts';
import { useOpenJob } from '../console/openJob.ts';
import type { EditorScope } from '../editor/editorScope.ts';
import { progressLabels } from '../queries/progress.ts';
import { useSession } from '../session/session.ts';
import { failureOfRun } from './background.ts';
import { CellComments } from './CellComments.tsx';
import type { Point } from './CodeEditor.tsx';
import { chartSpecOf } from './cellChart.ts';
import type { Collaborator } from './collaborators.ts';
import { openThreads, type Thread } from './comments.ts';
import { undefinedParameters } from './dependencies.ts';
import { dragHandle, dropTarget } from './drag.ts';
import { cellTitle, hasResult, textOf } from './notebook.ts';
import { ResultActions } from './ResultActions.tsx';
import { ResultChart } from './ResultChart.tsx';
import { type CellResult, cancelCell, resultOf, useProgress, useResult } from './results.ts';
import { SummaryChart } from './SummaryChart.tsx';
import { hasQueryOf } from './staleness.ts';
import { OpenDraft } from './useNotebookDraft.ts';

const CodeEditor = lazy(() => import('./CodeEditor.tsx').then((m) => ({ default: m.CodeEditor })));

/** The actions on cells. Each takes the name of the cell. */
export interface CellActions {
  select: (name: string) => void;
  run: (name: string) => void;
  /** Runs the cell in the background, on a worker. */
  runInBackground: (name: string) => void;
  cancelRun: (run: CellProgress) => void;
  runFromHere: (name: string) => void;
  /** Runs the cell and then the cells that depend on it. */
  runWithDependents: (name: string) => void;
  /** Defines a parameter that the cell uses. */
  addParameter: (name: string, parameter: string) => void;
  saveSnippet: (name: string) => void;
  /** Shows or hides the comments of the cell. */
  comment: (name: string) => void;
  /** Runs the cell and focuses the next one. */
  next: (name: string) => void;
  edit: (name: string, point?: Point) => void;
  leave: (name: string) => void;
  rename: (name: string, wanted: string) => void;
  /** Moves the cell up (-1) or down (1). */
  step: (name: string, by: number) => void;
  /** Moves the cell above or below another cell. */
  drop: (name: string, target: string, below: boolean) => void;
  duplicate: (name: string) => void;
  remove: (name: string) => void;
}

/**
 * Provides the notebook with the user's parameter values. It is a React context rather than a prop, so that
 * typing in one cell does not re-render all cells.
 */
export const BoundNotebook = createContext<NotebookSpec | null>(null);

interface CellProps {
  slug: string;
  cell: NotebookCell;
  editable: boolean;
  editing: { point: Point | null } | null;
  failure: WeirError | undefined;
  /** The reason why the result that the cell shows is out of date. */
  stale: string | undefined;
  /** The latest background run of the cell, unless it succeeded. */
  run: CellProgress | undefined;
  /** The error from submitting a background run, if any. */
  submitError: unknown;
  /** Other users whose focus is on this cell. */
  collaborators: Collaborator[];
  /** The comment threads on this cell. */
  threads: Thread[];
  /** Whether the comments are shown. */
  commenting: boolean;
  actions: CellActions;
}

/** One notebook cell: Markdown text, a query with its result, or a chart. */
export const CellCard = memo(function CellCard(props: CellProps) {
  const { cell, editable, actions } = props;
  const { name } = cell;
  const onKey = (event: React.KeyboardEvent) => {
    const own = event.target === event.currentTarget;
    const arrow = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (event.key === 'Enter' && event.shiftKey && own) actions.next(name);
    else if (event.key === 'Enter' && own)
      actions[event.ctrlKey || event.metaKey || !editable ? 'run' : 'edit'](name);
    else if (editable && own && event.altKey && arrow) actions.step(name, arrow);
    else return;
    event.preventDefault();
  };
  return (
    <article
      id={name}
      className={`cell ${cell.type === 'Text' ? 'text' : 'card'}`}
      aria-label={cellTitle(cell)}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the cell is moved, run and edited with the keyboard.
      tabIndex={0}
      onFocus={() => actions.select(name)}
      onKeyDown={onKey}
      {...(editable && dropTarget(name, actions.drop))}
    >
      {props.collaborators.length > 0 && (
        <p className="cell-people">
          {props.collaborators.map(({ name: collaboratorName, color }) => (
            <span key={collaboratorName} style={{ background: color }}>
              {collaboratorName}
            </span>
          ))}
        </p>
      )}
      {cell.type === 'Text' && <TextCell {...props} />}
      {cell.type === 'Query' && <QueryCell {...props} />}
      {cell.type === 'Chart' && <ChartCell {...props} />}
      {props.commenting && <CellComments slug={props.slug} cell={name} threads={props.threads} focused />}
    </article>
  );
});

/** Toggles the comments and shows the number of open threads. */
function CommentButton({ cell, threads, commenting, actions }: CellProps) {
  const open = openThreads(threads).length;
  const label = open > 0 ? `${open} comments on ${cell.name}` : `Comment on ${cell.name}`;
  return (
    <button
      type="button"
      className="btn ghost small"
      aria-label={label}
      aria-expanded={commenting}
      title={`${label} (c)`}
      onClick={() => actions.comment(cell.name)}
    >
      <MessageSquare size={14} aria-hidden="true" />
      {open > 0 && open}
    </button>
  );
}

/** The menu of a cell, and its drag handle. Viewers get only the actions that do not edit. */
function CellTools({ cell, editable, actions }: CellProps) {
  const { name } = cell;
  const isQuery = cell.type === 'Query';
  const item = (
    shown: boolean,
    label: string,
    Icon: typeof Play,
    run: (name: string) => void,
    keys?: string,
  ) =>
    shown
      ? [{ label, icon: <Icon size={14} aria-hidden="true" />, run: () => run(name), ...(keys && { keys }) }]
      : [];
  const items = [
    ...item(editable, 'Edit', Pencil, actions.edit, 'Enter'),
    ...item(isQuery, 'Run with dependents', RefreshCw, actions.runWithDependents),
    ...item(isQuery, 'Run from here', Play, actions.runFromHere),
    ...item(
      editable && (isQuery || hasResult(cell)),
      'Run in the background',
      Clock,
      actions.runInBackground,
    ),
    ...item(isQuery, 'Save as a snippet', Save, actions.saveSnippet),
    ...item(editable, 'Move up', ArrowUp, () => actions.step(name, -1), 'Alt ↑'),
    ...item(editable, 'Move down', ArrowDown, () => actions.step(name, 1), 'Alt ↓'),
    ...item(editable, 'Duplicate', Copy, actions.duplicate),
    ...item(editable, 'Remove', Trash2, actions.remove, 'd d'),
  ];
  if (items.length === 0) return null;
  return (
    <>
      <Menu
        label={`Menu of ${name}`}
        button={<Ellipsis size={14} aria-hidden="true" />}
        buttonClass="btn ghost small icon"
        items={items}
      />
      {editable && (
        <span className="grip" title="Drag to move (Alt+arrow keys)" {...dragHandle(name)}>
          <GripVertical size={14} aria-hidden="true" />
        </span>
      )}
    </>
  );
}

/** The editable name of a cell, by which other cells reference it. */
function CellName({ cell, editable, actions }: CellProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const commit = () => {
    if (typed !== null) actions.rename(cell.name, typed);
    setTyped(null);
  };
  if (!editable) return <h2 className="mono">{cell.name}</h2>;
  return (
    <>
      <h2 className="sr">{cell.name}</h2>
      <input
        className="title-input mono"
        aria-label={`Name of ${cell.name}`}
        title={`Other cells reference this cell as ${cell.name.replaceAll('-', '_')}`}
        value={typed ?? cell.name}
        onChange={(event) => setTyped(event.target.value)}
        maxLength={63}
        size={Math.max(8, cell.name.length)}
        onBlur={commit}
        onKeyDown={(event) => {
          // Keep the focus in the input; elsewhere, further keystrokes would trigger shortcuts.
          if (event.key === 'Enter') commit();
          else if (event.key === 'Escape') setTyped(null);
        }}
      />
    </>
  );
}

function TextCell(props: CellProps) {
  const { cell, editable, editing, actions } = props;
  const text = textOf(cell);
  if (editing) {
    return (
      <CellEditor
        kind="Text"
        {...props}
        editing={editing}
        label={`Markdown of ${cell.name}`}
        onRun={actions.leave}
      />
    );
  }
  return (
    <>
      <div className={`cell-tools ${openThreads(props.threads).length > 0 ? 'shown' : ''}`}>
        <CommentButton {...props} />
        <CellTools {...props} />
      </div>
      <Clickable on={editable} onPoint={(point) => actions.edit(cell.name, point)}>
        {text.trim() ? (
          <Markdown text={text} />
        ) : (
          <p className="mut">Empty cell. Click or press Enter to edit.</p>
        )}
      </Clickable>
    </>
  );
}

/** Starts editing at the clicked position. Enter on the cell also starts editing. */
function Clickable({
  on,
  onPoint,
  children,
}: {
  on: boolean;
  onPoint: (point: Point) => void;
  children: ReactNode;
}) {
  if (!on) return children;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the enclosing cell handles Enter.
    // biome-ignore lint/a11y/useKeyWithClickEvents: the enclosing cell handles Enter.
    <div
      className="writable"
      onClick={(event) => {
        const hasSelection = window.getSelection()?.isCollapsed === false;
        if (!hasSelection && !(event.target as Element).closest('a'))
          onPoint({ x: event.clientX, y: event.clientY });
      }}
    >
      {children}
    </div>
  );
}

interface CellEditorProps extends CellProps {
  kind: 'Text' | 'Query';
  label: string;
  editing: { point: Point | null };
  error?: WeirError | null;
  catalog?: Catalog | undefined;
  scope?: EditorScope;
  onRun: (name: string) => void;
}

function CellEditor({
  kind,
  slug,
  cell,
  editing,
  label,
  error,
  catalog,
  scope,
  actions,
  onRun,
}: CellEditorProps) {
  const client = useQueryClient();
  const { name } = cell;
  const text = useContext(OpenDraft)?.textOf(name);
  const shown =
    kind === 'Query' ? <Sql text={textOf(cell)} label={label} /> : <Markdown text={textOf(cell)} />;
  if (!text) return shown;
  return (
    <Suspense fallback={shown}>
      <CodeEditor
        kind={kind}
        label={`${label}. Press Esc to leave the editor.`}
        text={text}
        point={editing.point}
        catalog={catalog}
        scope={scope}
        error={error ?? null}
        onRun={() => onRun(name)}
        onNext={() => actions.next(name)}
        onLeave={() => actions.leave(name)}
        onCancel={() => void cancelCell(client, slug, name)}
      />
    </Suspense>
  );
}

/** Shows the progress of a background run to all editors of the notebook. */
function BackgroundState({ run, actions }: { run: CellProgress; actions: CellActions }) {
  const { principal, admin } = useSession().data ?? {};
  const own = run.principal === principal;
  const known = run.percent >= 0 ? `${Math.round(run.percent)}%` : 'Running';
  const labels = run.state === 'QUEUED' ? ['Waiting for a worker'] : [known, run.message];
  return (
    <>
      <span className="sm mut tn" role="status" title="The cell keeps running if you close this page.">
        {[own ? 'In the background' : `Started by ${run.principal}`, ...labels].filter(Boolean).join(' · ')}
      </span>
      {(own || admin) && (
        <button type="button" className="btn small" onClick={() => actions.cancelRun(run)}>
          <Square size={12} aria-hidden="true" />
          Cancel
        </button>
      )}
    </>
  );
}

/** Shows the run time and snapshot of a result, or the progress of a running query. */
function RunState({ slug, cell, run, stale, actions }: CellProps) {
  const client = useQueryClient();
  const { data, isFetching } = useResult(slug, cell.name);
  const progress = useProgress(slug, cell.name).data;
  if (isFetching) {
    const elapsed = progress ? progress.stats.totalMicros / 1000 : 0;
    return (
      <>
        <span className="sm mut tn" role="status">
          {progress ? progressLabels(progress, elapsed).join(' · ') : 'Running'}
        </span>
        <button type="button" className="btn small" onClick={() => void cancelCell(client, slug, cell.name)}>
          <Square size={12} aria-hidden="true" />
          Cancel
        </button>
      </>
    );
  }
  if (run && !isFinal(run.state)) return <BackgroundState run={run} actions={actions} />;
  if (!data) return null;
  return <RunSummary result={data} stale={stale} />;
}

function StaleTag({ reason }: { reason: string }) {
  return (
    <span className="tag warn" title={reason}>
      <Clock size={12} aria-hidden="true" />
      out of date
      <span className="sr">: {reason}</span>
    </span>
  );
}

function RunSummary({ result, stale }: { result: CellResult; stale: string | undefined }) {
  const { stats, submittedEpochMillis } = result.status;
  const snapshot = Math.max(0, ...stats.tables.map((table) => table.committedEpochMillis ?? 0));
  const when = dateTime(submittedEpochMillis);
  return (
    <span className="row sm mut tn" role="status" title={`Ran ${when}`}>
      {stale ? <StaleTag reason={stale} /> : <CircleCheck size={14} className="ok" aria-hidden="true" />}
      {when} · {duration(stats.totalMicros / 1000)} · {stats.cacheHit ? 'cache' : bytes(stats.bytesRead)}
      {snapshot > 0 && <span className="wide-only"> · data as of {dateTime(snapshot)}</span>}
    </span>
  );
}

function RunButton({ name, busy, actions }: { name: string; busy: boolean; actions: CellActions }) {
  return (
    <button
      type="button"
      className="btn small"
      title="Run (Ctrl Enter), run and go to the next cell (Shift Enter)"
      disabled={busy}
      onClick={() => actions.run(name)}
    >
      <Play size={12} aria-hidden="true" />
      {busy ? 'Running' : 'Run'}
      <span className="sr"> {name}</span>
    </button>
  );
}

/** Links to the full result of a background run, which is retained for a week. */
function AllRows({ result: { status, rows } }: { result: CellResult }) {
  const open = useOpenJob();
  const own = useSession().data?.principal === status.principal;
  if (!own || !status.id.startsWith('job-') || status.stats.rowsReturned <= rows.length) return null;
  return (
    <p className="note mut">
      Showing the first {exact(rows.length)} rows.{' '}
      <button type="button" className="btn small" onClick={() => void open(status.id)}>
        All {exact(status.stats.rowsReturned)}
      </button>
    </p>
  );
}

const ROW_PIXELS = 26;
const ROWS_VISIBLE_MAX = 8;

/** Returns the height of a result table: its header, its first rows and its footer. */
const resultHeight = ({ rows }: CellResult) => (Math.min(rows.length, ROWS_VISIBLE_MAX) + 2) * ROW_PIXELS + 8;

/** Returns a cell's result, and the error of its last run, whether that was here, in the background or scheduled. */
function useOutcome({ slug, failure, run, submitError }: CellProps, name: string) {
  const query = useResult(slug, name);
  const backgroundError = submitError ?? failureOfRun(run, query.data?.status.submittedEpochMillis);
  const error = query.isFetching
    ? null
    : (query.error ?? backgroundError ?? (query.data ? null : (failure ?? null)));
  return { query, error };
}

/** Offers to define the parameters that a cell uses. */
function MissingParameters({ cell, actions }: CellProps) {
  const bound = useContext(BoundNotebook);
  const names = bound ? undefinedParameters(cell, bound) : [];
  if (names.length === 0) return null;
  return (
    <p className="note row missing-parameters">
      {names.map((name) => (
        <button
          key={name}
          type="button"
          className="btn small"
          onClick={() => actions.addParameter(cell.name, name)}
        >
          <Plus size={12} aria-hidden="true" />
          Add the parameter ${name}
        </button>
      ))}
    </p>
  );
}

function QueryCell(props: CellProps) {
  const { slug, cell, editable, editing, actions } = props;
  const { query, error } = useOutcome(props, cell.name);
  const columns = query.data?.columns;
  const table = useMemo(() => {
    // The headers are the names that other cells must use, not labels derived from them.
    const measures = columns?.map(({ name }) => ({ column: name, title: name }));
    return {
      name: cell.name,
      title: `Result of ${cell.name}`,
      type: 'Table' as const,
      display: { measures },
    };
  }, [cell.name, columns]);
  const bound = useContext(BoundNotebook);
  return (
    <>
      <div className="card-head">
        <CellName {...props} />
        <span className="grow" />
        <RunState {...props} />
        <RunButton name={cell.name} busy={query.isFetching} actions={actions} />
        {query.data && bound && <ResultActions slug={slug} spec={bound} cell={cell} />}
        <CommentButton {...props} />
        <CellTools {...props} />
      </div>
      <Warnings warnings={query.data?.status.warnings} />
      <div>
        <div className="cell-code">
          {editing ? (
            <StatementEditor {...props} editing={editing} error={error instanceof WeirError ? error : null} />
          ) : (
            <Clickable on={editable} onPoint={(point) => actions.edit(cell.name, point)}>
              <Sql text={textOf(cell).trim() || '-- Write SQL here'} label={`SQL of ${cell.name}`} />
            </Clickable>
          )}
        </div>
        {query.data && (
          <div className="cell-result" style={{ height: resultHeight(query.data) }}>
            <ResultChart spec={table} result={query.data} notebook={bound} />
          </div>
        )}
      </div>
      {query.data && <AllRows result={query.data} />}
      {error && <ErrorNote error={error} />}
      {editable && <MissingParameters {...props} />}
    </>
  );
}

/** The SQL editor of a cell. Completes catalog tables and the query cells above. */
function StatementEditor(props: CellProps & { editing: { point: Point | null }; error: WeirError | null }) {
  const { slug, cell, actions } = props;
  const client = useQueryClient();
  const bound = useContext(BoundNotebook);
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog }).data;
  const at = bound?.cells.findIndex((each) => each.name === cell.name) ?? 0;
  const above = (bound?.cells ?? []).slice(0, at).filter((each) => each.type === 'Query');
  const names = above.map((each) => each.name).join();
  const namespace = bound?.namespace ?? 'default';
  const known = useMemo(() => {
    const tables = names
      .split(',')
      .filter(Boolean)
      .map((name) => ({
        name: name.replaceAll('-', '_'),
        kind: 'VIEW' as const,
        columns: (resultOf(client, slug, name)?.columns ?? []).map((c) => ({ ...c, key: false })),
      }));
    return catalog && { ...catalog, namespaces: withTables(catalog, namespace, tables) };
  }, [catalog, client, names, namespace, slug]);
  const cellResult = (table: string) => {
    const name = table.replaceAll('_', '-');
    const result = above.some((each) => each.name === name) ? resultOf(client, slug, name) : undefined;
    const { truncated, rowsReturned = 0 } = result?.status.stats ?? {};
    return result && { ...result, truncated: truncated || rowsReturned > result.rows.length };
  };
  const scope = { client, catalog, namespace, cluster: bound?.computeClusterRef?.name ?? null, cellResult };
  return (
    <CellEditor
      kind="Query"
      {...props}
      label={`SQL of ${cell.name}`}
      catalog={known}
      scope={scope}
      onRun={actions.run}
    />
  );
}

const withTables = ({ namespaces }: Catalog, home: string, tables: Catalog['namespaces'][number]['tables']) =>
  namespaces.map((item) => (item.name === home ? { ...item, tables: [...tables, ...item.tables] } : item));

/** A chart of a query cell's rows as they are, or of its own result if it has a structured query. */
function ChartCell(props: CellProps) {
  const { slug, cell, stale, actions } = props;
  const bound = useContext(BoundNotebook);
  const { name, chart } = cell;
  const calendar = useWarehouseCalendar().data?.calendar;
  const summarizes = hasResult(cell);
  const source = summarizes ? name : (chart?.query ?? '');
  const { query, error } = useOutcome(props, source);
  const spec = useMemo(() => chart && chartSpecOf(name, chart), [name, chart]);
  if (!chart || !spec || !bound) return null;
  // The rows of another structured query would get the labels of this one.
  const result = query.data && (!summarizes || hasQueryOf(query.data.sql, cell)) ? query.data : undefined;
  return (
    <>
      <div className="card-head">
        <h2>{cellTitle(cell)}</h2>
        <span className="sub">
          {[`Chart of ${chart.query}`, ...describeFilters({ ...spec, calendar }, {})].join(' · ')}
        </span>
        <span className="grow" />
        {summarizes ? <RunState {...props} /> : stale && !query.isFetching && <StaleTag reason={stale} />}
        <RunButton name={name} busy={query.isFetching} actions={actions} />
        {result && <ResultActions slug={slug} spec={bound} cell={cell} />}
        <CommentButton {...props} />
        <CellTools {...props} />
      </div>
      {summarizes && <Warnings warnings={result?.status.warnings} />}
      <div className={result ? 'cell-chart' : ''}>
        {result && summarizes && <SummaryChart name={name} chart={chart} result={result} notebook={bound} />}
        {result && !summarizes && <ResultChart spec={spec} result={result} notebook={bound} />}
        {!result && (
          <p className="note mut">
            {query.isFetching
              ? `Running ${source}.`
              : `Run ${summarizes ? 'this cell' : source} to see the chart.`}
          </p>
        )}
      </div>
      {error && <ErrorNote error={error} />}
    </>
  );
}
