import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { loadCatalog, loadSavedQuery } from '../../api/index.ts';
import type { SavedQuery } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { FileText, History, Plus, X } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import type { EditorHandle } from '../editor/Editor.tsx';
import { useSession } from '../session/session.ts';
import { HistoryList } from './HistoryList.tsx';
import { SavedQueries } from './SavedQueries.tsx';
import { SchemaTree } from './SchemaTree.tsx';
import { ConfirmRollback, TransactionMark } from './TransactionBar.tsx';
import { isTransactionOpen, sessionOf } from './tabSession.ts';
import { addTab, editTab, linkTab, setParameters, type TabsState } from './tabs.ts';
import { useTabs } from './useTabs.ts';
import { useWakeCluster } from './useWakeCluster.ts';
import { Workbench } from './Workbench.tsx';
import './console.css';

const HISTORY_MAX = 100;

interface ConsolePageProps {
  tab?: string | undefined;
  /** The ID of the saved query in the URL. */
  saved?: string | undefined;
}

/** The SQL console with the tabs of the current user. */
export function ConsolePage(props: ConsolePageProps) {
  const session = useSession();
  if (!session.data) return <Loading />;
  return <Console key={session.data.principal} user={session.data.principal} {...props} />;
}

/** Selects the tab of a saved query, opening a new tab if necessary. */
const openSaved = (state: TabsState, query: SavedQuery): TabsState => {
  const tab = state.tabs.find((item) => item.savedQuery === query.id);
  return tab ? { ...state, last: tab.id } : addTab(state, query.sql, query);
};

/** The console layout: schema tree, tabs, editor and results. */
function Console({ user, tab: id, saved }: ConsolePageProps & { user: string }) {
  const { state, tab, ready, change, go, close } = useTabs(user, saved ? undefined : (id ?? ''));
  const [dialog, setDialog] = useState<'history' | 'saved' | null>(null);
  const [closing, setClosing] = useState<string | null>(null);
  const linkedQuery = useQuery({
    queryKey: ['saved-query', saved],
    queryFn: () => loadSavedQuery(saved ?? ''),
    enabled: saved !== undefined,
    gcTime: 0,
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: open the saved query once, when it has loaded.
  useEffect(() => {
    if (ready && linkedQuery.data) go((old) => openSaved(old, linkedQuery.data));
  }, [ready, linkedQuery.data]);
  useWakeCluster();
  const editor = useRef<EditorHandle>(null);
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog });
  useEffect(() => {
    document.title = `${tab?.name ?? 'SQL console'} · Weir`;
  }, [tab?.name]);
  useHotkeys([
    {
      keys: '/',
      description: 'Find a table or column',
      run: () => document.querySelector<HTMLElement>('.schema-find')?.focus(),
    },
    { keys: 'e', description: 'Go to the editor', run: () => editor.current?.focus() },
    { keys: 't', description: 'New query', run: () => go((old) => addTab(old, '')) },
  ]);

  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>SQL console</h1>
        </div>
        <span className="grow" />
        <button type="button" className="btn ghost" onClick={() => setDialog('saved')}>
          <FileText size={14} aria-hidden="true" />
          Saved queries
        </button>
        <button type="button" className="btn ghost" onClick={() => setDialog('history')}>
          <History size={14} aria-hidden="true" />
          History
        </button>
      </header>
      <div className="console">
        <SchemaTree
          catalog={catalog.data}
          error={catalog.error}
          insert={{
            name: (text) => editor.current?.insert(text),
            query: (sql) =>
              tab?.sql.trim() === '' ? editor.current?.insert(sql) : go((old) => addTab(old, sql)),
          }}
        />
        <div className="console-main">
          <TabBar
            state={state}
            current={id}
            onOpen={(last) => go((old) => ({ ...old, last }))}
            onClose={(closed) => (isTransactionOpen(sessionOf(closed)) ? setClosing(closed) : close(closed))}
            onNew={() => go((old) => addTab(old, ''))}
          />
          {linkedQuery.error && <ErrorNote error={linkedQuery.error} />}
          {tab && (
            <Workbench
              key={tab.id}
              tab={tab}
              editor={editor}
              catalog={catalog.data}
              onEdit={(sql) => change((old) => editTab(old, tab.id, sql))}
              onParameters={(inputs) => change((old) => setParameters(old, tab.id, inputs))}
              onSaved={(query) => change((old) => linkTab(old, tab.id, query))}
            />
          )}
        </div>
      </div>
      {closing !== null && (
        <ConfirmRollback
          onCancel={() => setClosing(null)}
          onConfirm={() => {
            close(closing);
            setClosing(null);
          }}
        />
      )}
      {dialog === 'saved' && (
        <SavedQueries
          onChoose={(query) => {
            setDialog(null);
            go((old) => openSaved(old, query));
          }}
          onInsert={(sql) => {
            // The editor cannot take the focus until the modal dialog has closed.
            flushSync(() => setDialog(null));
            editor.current?.insert(sql);
          }}
          onClose={() => setDialog(null)}
        />
      )}
      {dialog === 'history' && (
        <Dialog label="History" className="history-dialog" onClose={() => setDialog(null)}>
          <div className="card-head">
            <h2 className="grow">History</h2>
            <button type="button" className="btn ghost small" onClick={() => setDialog(null)}>
              Close <kbd>Esc</kbd>
            </button>
          </div>
          <HistoryList
            max={HISTORY_MAX}
            onChoose={(sql) => {
              setDialog(null);
              go((old) => addTab(old, sql));
            }}
          />
        </Dialog>
      )}
    </>
  );
}

interface TabBarProps {
  state: TabsState;
  current: string | undefined;
  onOpen: (id: string) => void;
  onClose: (id: string) => void;
  onNew: () => void;
}

function TabBar({ state, current, onOpen, onClose, onNew }: TabBarProps) {
  const bar = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll whenever the current tab changes.
  useEffect(() => {
    bar.current?.querySelector('.on')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [current]);
  return (
    <nav ref={bar} className="query-tabs" aria-label="Queries">
      {state.tabs.map((tab) => (
        <span key={tab.id} className={tab.id === current ? 'on' : ''}>
          <button
            type="button"
            aria-current={tab.id === current ? 'page' : undefined}
            onClick={() => onOpen(tab.id)}
          >
            <span className="ell">{tab.name}</span>
            <TransactionMark tab={tab.id} />
          </button>
          <button
            type="button"
            className="close"
            aria-label={`Close ${tab.name}`}
            title="Close"
            onClick={() => onClose(tab.id)}
          >
            <X size={12} aria-hidden="true" />
          </button>
        </span>
      ))}
      <button
        type="button"
        className="btn ghost small icon"
        aria-label="New query (t)"
        title="New query (t)"
        onClick={onNew}
      >
        <Plus size={14} aria-hidden="true" />
      </button>
    </nav>
  );
}
