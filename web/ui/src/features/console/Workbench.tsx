import { useQueryClient } from '@tanstack/react-query';
import { lazy, Suspense, useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { WeirError } from '../../api/client.ts';
import type { ErrorDetail, SavedQuery } from '../../api/types.ts';
import { exact } from '../../ui/format.ts';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { CircleAlert, CircleCheck, Play } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import type { EditorHandle } from '../editor/Editor.tsx';
import { ClusterSelect } from './ClusterSelect.tsx';
import { useSelectedCluster } from './cluster.ts';
import { FormatButton } from './FormatButton.tsx';
import { ParameterBar } from './ParameterBar.tsx';
import type { Parameter } from './parameters.ts';
import { Results } from './Results.tsx';
import { cancelRun, isRunning, startRun, useRun } from './runs.ts';
import { SaveQuery } from './SaveQuery.tsx';
import { statementsOf } from './statements.ts';
import { TransactionBar } from './TransactionBar.tsx';
import { hasPrivateData, useTabSession } from './tabSession.ts';
import type { QueryTab } from './tabs.ts';
import { type Description, useDescription } from './useDescription.ts';

const Editor = lazy(() => import('../editor/Editor.tsx').then((m) => ({ default: m.Editor })));

const ROW_LIMITS = [1000, 10_000, 100_000, 1_000_000];
const WIDE = '(min-width: 1200px)';

const useWide = () =>
  useSyncExternalStore(
    (listener) => {
      const query = window.matchMedia(WIDE);
      query.addEventListener('change', listener);
      return () => query.removeEventListener('change', listener);
    },
    () => window.matchMedia(WIDE).matches,
  );

/** Returns the error if it has a position that the editor can underline. */
function underlined(error: unknown): ErrorDetail | null {
  return error instanceof WeirError && error.line !== null ? { ...error, message: error.message } : null;
}

interface WorkbenchProps {
  tab: QueryTab;
  editor: React.RefObject<EditorHandle | null>;
  catalog: Parameters<typeof Editor>[0]['catalog'];
  onEdit: (sql: string) => void;
  onParameters: (inputs: Parameter[]) => void;
  onSaved: (query: SavedQuery) => void;
}

/** One console tab: its toolbar, editor and results. */
export function Workbench({ tab, editor, catalog, onEdit, onParameters, onSaved }: WorkbenchProps) {
  const run = useRun(tab.id);
  const running = isRunning(run);
  const session = useTabSession(tab.id);
  const wide = useWide();
  const cluster = useSelectedCluster();
  const [rowsMax, setRowsMax] = useState(100_000);
  const [selection, setSelection] = useState('');
  const chosen = selection.trim() === '' ? tab.sql : selection;
  const statements = statementsOf(chosen);
  // The server validates only single statements. The errors of a script are reported when it runs.
  const description = useDescription(statementsOf(tab.sql).length > 1 ? '' : tab.sql, session);
  const start = (sql: string, job = false) => {
    if (sql.trim() !== '') void startRun(tab.id, sql, tab.parameters, rowsMax, job);
  };
  useFreshCatalog(run?.result?.status.statementKind, run?.result?.status.id);
  const cancel = () => void cancelRun(tab.id);
  useHotkeys([
    {
      keys: 'ctrl+Enter',
      description: 'Run, or run the selection',
      run: () => start(chosen),
      inInputs: true,
    },
    { keys: 'ctrl+.', description: 'Cancel query', run: cancel, inInputs: true },
  ]);
  const failed = run?.sql === tab.sql ? underlined(run.error) : null;
  const invalid = description.state === 'invalid' ? underlined(description.error) : null;
  const error = useStable(failed ?? invalid);

  return (
    <>
      <div className="run-bar">
        {running ? (
          <button type="button" className="btn danger" onClick={cancel}>
            Cancel <kbd>Ctrl .</kbd>
          </button>
        ) : (
          <button
            type="button"
            className="btn primary"
            disabled={tab.sql.trim() === ''}
            onClick={() => start(chosen)}
          >
            <Play size={14} aria-hidden="true" />
            {chosen === tab.sql ? 'Run' : 'Run selection'} <kbd>Ctrl ↵</kbd>
          </button>
        )}
        <button
          type="button"
          className="btn"
          disabled={running || statements.length !== 1}
          title={statements.length > 1 ? 'Select one statement to explain it' : undefined}
          onClick={() => start(`EXPLAIN ${chosen}`)}
        >
          Explain
        </button>
        <button
          type="button"
          className="btn"
          disabled={running || statements.length !== 1 || hasPrivateData(session)}
          title={
            hasPrivateData(session)
              ? 'A background job cannot see the transaction or the temporary tables of this tab.'
              : 'The query keeps running if you leave the page. Find it under Activity > Jobs.'
          }
          onClick={() => start(chosen, true)}
        >
          Run in the background
        </button>
        <FormatButton sql={tab.sql} onFormatted={(sql) => editor.current?.replace(sql)} />
        <SaveQuery tab={tab} onSaved={onSaved} />
        <label className="row sm">
          <span className="mut">Rows</span>
          <select
            className="field"
            value={rowsMax}
            onChange={(event) => setRowsMax(Number(event.target.value))}
          >
            {ROW_LIMITS.map((limit) => (
              <option key={limit} value={limit}>
                {`up to ${exact(limit)}`}
              </option>
            ))}
          </select>
        </label>
        <ClusterSelect />
        {statements.length > 1 && <span className="validity mut">{statements.length} statements</span>}
        <Validity description={description} />
      </div>
      <TransactionBar session={session} disabled={running} onRun={start} />
      <ParameterBar
        sql={tab.sql}
        inputs={tab.parameters ?? []}
        inferredTypes={description.state === 'valid' ? description.description.parameterTypes : []}
        onChange={onParameters}
        onRun={() => start(chosen)}
      />
      <div className="editor-box">
        <Suspense fallback={<Loading label="Loading the editor" />}>
          <Editor
            initial={tab.sql}
            catalog={catalog}
            cluster={cluster || null}
            error={error}
            handle={editor}
            change={onEdit}
            select={setSelection}
            run={() => start(chosen)}
            cancel={cancel}
          />
        </Suspense>
      </div>
      <Results
        run={run}
        sql={tab.sql}
        inputs={tab.parameters}
        title={tab.name}
        wide={wide}
        onCancel={cancel}
        onChoose={(sql) => editor.current?.replace(sql)}
      />
    </>
  );
}

const CHANGES_TABLES = /^(CREATE|DROP|UNDROP|ALTER|COMMIT)/i;

/** Reloads the schema tree after a statement that may have changed it. */
function useFreshCatalog(kind: string | null | undefined, queryId: string | undefined) {
  const client = useQueryClient();
  // biome-ignore lint/correctness/useExhaustiveDependencies: `queryId` triggers the effect for every run.
  useEffect(() => {
    if (CHANGES_TABLES.test(kind ?? '')) void client.invalidateQueries({ queryKey: ['catalog'] });
  }, [client, kind, queryId]);
}

/** Returns the same object for equal errors, so that the editor underlines each error only once. */
function useStable(error: ErrorDetail | null): ErrorDetail | null {
  const stable = useRef(error);
  const key = (e: ErrorDetail | null) => e && `${e.code}:${e.line}:${e.column}:${e.message}`;
  if (key(stable.current) !== key(error)) stable.current = error;
  return stable.current;
}

function Validity({ description }: { description: Description }) {
  if (description.state === 'valid') {
    const { kind, columns, tables } = description.description;
    return (
      <span className="validity" data-testid="validity">
        <CircleCheck size={14} className="ok" aria-hidden="true" />
        <span className="ell">
          Valid {kind}
          {columns.length > 0 && `, ${columns.length} ${columns.length === 1 ? 'column' : 'columns'}`}
          {tables.length > 0 && ` from ${tables.join(', ')}`}
        </span>
      </span>
    );
  }
  if (description.state === 'invalid') {
    const { error } = description;
    return (
      <span className="validity bad" role="status" data-testid="validity">
        <CircleAlert size={14} aria-hidden="true" />
        <span className="ell" title={error instanceof Error ? error.message : ''}>
          {error instanceof Error ? error.message : String(error)}
          {error instanceof WeirError && error.hint && ` ${error.hint}`}
        </span>
      </span>
    );
  }
  return null;
}
