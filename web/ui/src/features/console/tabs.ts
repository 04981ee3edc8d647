import type { Parameter } from './parameters.ts';

/** A console tab. Stored on the server, and in localStorage until the server has it. */
export interface QueryTab {
  id: string;
  name: string;
  sql: string;
  /** The ID of the saved query that the tab was opened from. */
  savedQuery?: string | null;
  /** The inputs of the named parameters. */
  parameters?: Parameter[];
}

export interface TabsState {
  tabs: QueryTab[];
  /** The ID of the most recently active tab. */
  last: string;
  /** The IDs of tabs with changes that the server has not stored yet. */
  unsent?: string[];
}

const KEY = 'weir.console';
/**
 * Returns the localStorage key of the tabs. It includes the user, so that users who share a browser do not
 * see each other's tabs.
 */
const keyOf = (user: string) => `${KEY}.${user}`;
const TABS_MAX = 40;
const NAME_MAX = 32;

const newId = () => Math.random().toString(36).slice(2, 8);

/** Derives a tab name from the leading comment or the first table of the SQL. */
export function nameOf(sql: string, fallback: string): string {
  const comment = /^\s*--\s*(.+)$/m.exec(sql.split('\n')[0] ?? '')?.[1];
  const table = /\b(?:from|into|update|table)\s+([\w."]+)/i.exec(sql)?.[1];
  return (comment ?? table ?? fallback).trim().slice(0, NAME_MAX);
}

export function emptyState(): TabsState {
  const tab = { id: newId(), name: 'Query 1', sql: '' };
  return { tabs: [tab], last: tab.id, unsent: [] };
}

const withUnsent = (state: TabsState, id: string): TabsState => ({
  ...state,
  unsent: [...new Set([...(state.unsent ?? []), id])],
});

export function addTab(
  state: TabsState,
  sql: string,
  saved?: { id: string; title: string; parameters?: Parameter[] },
): TabsState {
  const name = saved?.title ?? nameOf(sql, `Query ${state.tabs.length + 1}`);
  const tab: QueryTab = {
    id: newId(),
    name,
    sql,
    ...(saved && { savedQuery: saved.id }),
    ...(saved?.parameters && { parameters: saved.parameters }),
  };
  const next = { ...state, tabs: [...state.tabs, tab].slice(-TABS_MAX), last: tab.id };
  return sql === '' ? next : withUnsent(next, tab.id);
}

/** Merges the server's tabs with the local ones. Unsent local changes take precedence. */
export function mergeTabs(local: TabsState, stored: QueryTab[]): TabsState {
  // A stored state without `unsent` comes from a release that kept tabs only in the browser, so all its tabs
  // must be sent to the server.
  const unsent = local.unsent ?? local.tabs.filter((tab) => tab.sql !== '').map((tab) => tab.id);
  const own = new Map(local.tabs.map((tab) => [tab.id, tab]));
  const known = new Set(stored.map((tab) => tab.id));
  const tabs = [
    ...stored.map((tab) => (unsent.includes(tab.id) ? (own.get(tab.id) ?? tab) : tab)),
    ...local.tabs.filter((tab) => !known.has(tab.id) && (unsent.includes(tab.id) || tab.sql === '')),
  ];
  if (tabs.length === 0) return emptyState();
  const last = tabs.find((tab) => tab.id === local.last) ?? tabs.at(-1);
  return { tabs, last: last?.id ?? '', unsent: unsent.filter((id) => tabs.some((tab) => tab.id === id)) };
}

/** Marks a tab as stored on the server, unless it was edited in the meantime. */
export const markSent = (state: TabsState, sent: QueryTab): TabsState =>
  state.tabs.some((tab) => tab.id === sent.id && tab !== sent)
    ? state
    : { ...state, unsent: (state.unsent ?? []).filter((id) => id !== sent.id) };

/** Links a tab to a saved query. */
export const linkTab = (state: TabsState, id: string, saved: { id: string; title: string }): TabsState =>
  withUnsent(
    {
      ...state,
      tabs: state.tabs.map((tab) =>
        tab.id === id ? { ...tab, name: saved.title.slice(0, NAME_MAX), savedQuery: saved.id } : tab,
      ),
    },
    id,
  );

/** Closes a tab and activates its neighbor. Closing the only tab leaves an empty one. */
export function closeTab(state: TabsState, id: string): TabsState {
  const at = state.tabs.findIndex((tab) => tab.id === id);
  const tabs = state.tabs.filter((tab) => tab.id !== id);
  if (tabs.length === 0) return emptyState();
  return { ...state, tabs, last: state.last === id ? (tabs[Math.max(0, at - 1)]?.id ?? '') : state.last };
}

export function editTab(state: TabsState, id: string, sql: string): TabsState {
  const name = (tab: QueryTab) => (tab.savedQuery ? tab.name : nameOf(sql, tab.name));
  const tabs = state.tabs.map((tab) => (tab.id === id ? { ...tab, sql, name: name(tab) } : tab));
  return withUnsent({ ...state, tabs }, id);
}

export const setParameters = (state: TabsState, id: string, parameters: Parameter[]): TabsState =>
  withUnsent({ ...state, tabs: state.tabs.map((tab) => (tab.id === id ? { ...tab, parameters } : tab)) }, id);

export function loadTabs(user: string): TabsState {
  try {
    // Tabs under the legacy key have no user: the first user to open the console adopts them.
    const old = localStorage.getItem(KEY);
    localStorage.removeItem(KEY);
    const stored = JSON.parse(localStorage.getItem(keyOf(user)) ?? old ?? '') as TabsState;
    if (Array.isArray(stored.tabs) && stored.tabs.length > 0) {
      if (old !== null) saveTabs(user, stored);
      return stored;
    }
  } catch {
    // Missing or invalid state: start with an empty tab.
  }
  return emptyState();
}

export function saveTabs(user: string, state: TabsState) {
  try {
    localStorage.setItem(keyOf(user), JSON.stringify(state));
  } catch {
    // Storage is full or disabled; the tabs last as long as the page.
  }
}
