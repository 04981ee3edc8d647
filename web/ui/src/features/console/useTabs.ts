import { useEffect, useRef, useState } from 'react';
import { useLocation, useSearchParams } from 'wouter';
import { deleteConsoleTab, listConsoleTabs, putConsoleTab } from '../../api/index.ts';
import { closeSession } from './tabSession.ts';
import {
  addTab,
  closeTab,
  loadTabs,
  markSent,
  mergeTabs,
  type QueryTab,
  saveTabs,
  type TabsState,
} from './tabs.ts';

/** Debounce delay before changed tabs are sent to the server. */
const DEBOUNCE_MILLIS = 800;

type Change = (old: TabsState) => TabsState;

/** Activates the tab that already has this SQL, or opens one, so that following a link twice adds one tab. */
const openText = (state: TabsState, sql: string): TabsState => {
  const same = state.tabs.find((tab) => tab.sql === sql);
  return same ? { ...state, last: same.id } : addTab(state, sql);
};

/** Returns the user's tabs, synchronized across browsers, and the tab in the URL. */
export function useTabs(user: string, id: string | undefined) {
  const [state, setState] = useState(() => loadTabs(user));
  const now = useRef(state);
  const change = (next: Change) => {
    const before = now.current;
    now.current = next(before);
    saveTabs(user, now.current);
    setState(now.current);
    // If the deletion fails, the tab reappears on the next visit.
    for (const { id: closedId } of before.tabs.filter(
      (old) => !now.current.tabs.some((t) => t.id === old.id),
    )) {
      closeSession(closedId);
      deleteConsoleTab(closedId).catch(() => undefined);
    }
  };
  const ready = useServerSync(state, change);
  const [search] = useSearchParams();
  const [, navigate] = useLocation();
  const changeAndNavigate = (next: Change) => {
    change(next);
    navigate(`/sql/${now.current.last}`, { replace: true });
  };
  const close = (closed: string) => changeAndNavigate((old) => closeTab(old, closed));
  const tab = state.tabs.find((t) => t.id === id);
  const linkedSql = search.get('sql') ?? '';
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a URL change switches tabs.
  useEffect(() => {
    if (!ready || id === undefined) return;
    if (id === 'new') changeAndNavigate((old) => openText(old, linkedSql));
    else if (!tab) navigate(`/sql/${state.last}`, { replace: true });
    else if (state.last !== tab.id) change((old) => ({ ...old, last: tab.id }));
  }, [ready, id, linkedSql]);
  return { state, tab: ready ? tab : undefined, ready, change, go: changeAndNavigate, close };
}

/**
 * Loads the server's tabs once, then sends local changes. Returns true when the initial load has finished.
 */
function useServerSync(state: TabsState, change: (next: Change) => void): boolean {
  const [ready, setReady] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: load once, when the console opens.
  useEffect(() => {
    listConsoleTabs()
      .then((stored) => change((old) => mergeTabs(old, stored)))
      // If the server is unavailable, continue with the local tabs.
      .catch(() => undefined)
      .finally(() => setReady(true));
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `change` is recreated but always equivalent.
  useEffect(() => {
    const unsent = state.tabs.filter((tab) => state.unsent?.includes(tab.id));
    if (!ready || unsent.length === 0) return;
    const send = async (tab: QueryTab) => {
      const { name, sql, savedQuery, parameters } = tab;
      await putConsoleTab(tab.id, {
        name,
        sql,
        ...(savedQuery && { savedQuery }),
        ...(parameters?.length && { parameters }),
      });
      change((old) => markSent(old, tab));
    };
    // A tab that fails to save is sent again with the next change.
    const timer = setTimeout(
      () => unsent.forEach((tab) => void send(tab).catch(() => undefined)),
      DEBOUNCE_MILLIS,
    );
    return () => clearTimeout(timer);
  }, [ready, state]);
  return ready;
}
