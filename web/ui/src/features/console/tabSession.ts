import { useSyncExternalStore } from 'react';
import { loadRows, submitOnUnload } from '../../api/index.ts';
import type { QueryStatus } from '../../api/types.ts';

/** The session of a console tab. It lasts until the tab is closed or the page is unloaded. */
export interface TabSession {
  id: string;
  /** The ID that BEGIN returned. It is retained after a timeout, so that later statements fail. */
  transaction?: string | undefined;
  /** Whether the server has rolled the transaction back. */
  expired?: boolean;
  temporaryTables?: boolean;
}

const sessions = new Map<string, TabSession>();
const listeners = new Set<() => void>();

// Not crypto.randomUUID, which is unavailable on pages that are served without TLS.
const randomId = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join(
    '',
  );

export function sessionOf(tab: string): TabSession {
  const session = sessions.get(tab) ?? { id: randomId() };
  sessions.set(tab, session);
  return session;
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
  };
}

export const useTabSession = (tab: string) => useSyncExternalStore(subscribe, () => sessionOf(tab));

export const isTransactionOpen = (session: TabSession) =>
  session.transaction !== undefined && !session.expired;

/** Whether statements may see data that no other session, and so no background job, can see. */
export const hasPrivateData = (session: TabSession) =>
  session.transaction !== undefined || session.temporaryTables === true;

/** The request fields that run a statement in the session. */
export const sessionFields = ({ id, transaction }: TabSession) => ({
  session: id,
  ...(transaction && { transaction }),
});

const confirmUnload = (event: BeforeUnloadEvent) => event.preventDefault();

function change(tab: string, changes: Partial<TabSession>) {
  // The tab may have been closed while its statement ran.
  if (sessions.has(tab)) sessions.set(tab, { ...sessionOf(tab), ...changes });
  notify();
}

function notify() {
  if ([...sessions.values()].some(isTransactionOpen)) window.addEventListener('beforeunload', confirmUnload);
  else window.removeEventListener('beforeunload', confirmUnload);
  for (const listener of listeners) listener();
}

/** Updates a tab's session after one of its statements has finished. */
export async function trackStatement(tab: string, statement: string, status: QueryStatus) {
  const kind = status.statementKind ?? '';
  if (kind === 'COMMIT' || kind === 'ROLLBACK') change(tab, { transaction: undefined, expired: false });
  else if (status.error?.code === 'TRANSACTION_NOT_FOUND') change(tab, { expired: true });
  else if (status.state !== 'SUCCEEDED') return;
  else if (kind === 'BEGIN') {
    const { rows } = await loadRows(status.id, 0, 1);
    change(tab, { transaction: String(rows[0]?.[0]), expired: false });
  } else if (kind === 'DISCARD TEMP') change(tab, { temporaryTables: false });
  else if (kind.startsWith('CREATE') && /\bTEMP(ORARY)?\s+(TABLE|VIEW)\b/i.test(statement))
    change(tab, { temporaryTables: true });
}

/** Rolls back and drops the temporary tables. If a request is lost, the server's idle timeout does so. */
function release(session: TabSession) {
  if (isTransactionOpen(session)) submitOnUnload({ sql: 'ROLLBACK', ...sessionFields(session) });
  if (session.temporaryTables) submitOnUnload({ sql: 'DISCARD TEMP', session: session.id });
}

export function closeSession(tab: string) {
  release(sessionOf(tab));
  sessions.delete(tab);
  notify();
}

window.addEventListener('pagehide', () => {
  for (const [tab, session] of sessions) {
    release(session);
    // The browser may restore the page from its cache.
    if (isTransactionOpen(session)) change(tab, { expired: true });
  }
});
