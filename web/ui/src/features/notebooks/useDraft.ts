import { type QueryClient, useQueryClient } from '@tanstack/react-query';
import { createContext, useEffect, useState, useSyncExternalStore } from 'react';
import type { Session } from '../../api/types.ts';
import { hearRun } from './background.ts';
import { followCells } from './cellKeys.ts';
import { commentsKey } from './comments.ts';
import { Draft, type Surroundings, type Unsaved } from './draft.ts';
import { keptResultsKey } from './results.ts';

export const notebookKey = (slug: string) => ['notebook', slug];

/** The draft that the cell editors are bound to. */
export const OpenDraft = createContext<Draft | null>(null);

/** Changes are stored per user, so that users who share a browser do not see each other's. */
const keptKey = (person: string, slug: string) => `weir.notebook.${person}.${slug}`;

function readKept(key: string): Unsaved | null {
  try {
    const kept = JSON.parse(localStorage.getItem(key) ?? 'null') as Unsaved | null;
    return Array.isArray(kept?.spec?.cells) && Array.isArray(kept?.base?.cells) ? kept : null;
  } catch {
    return null;
  }
}

function writeKept(key: string, kept: Unsaved | null) {
  try {
    if (kept) localStorage.setItem(key, JSON.stringify(kept));
    else localStorage.removeItem(key);
    return true;
  } catch {
    // Storage is full: unsaved changes last only as long as this page.
    return false;
  }
}

function surroundingsOf(client: QueryClient, slug: string, key: string): Surroundings {
  return {
    connect: () => new WebSocket(`${window.location.origin.replace(/^http/, 'ws')}/api/v1/live`),
    kept: () => readKept(key),
    keep: (unsaved) => writeKept(key, unsaved),
    identified: (ids) => followCells(client, slug, ids),
    stored: () => {
      for (const queryKey of [['notebooks'], ['home']]) {
        void client.invalidateQueries({ queryKey, refetchType: 'none' });
      }
    },
    ran: (run) => hearRun(client, slug, run),
    commented: () => void client.invalidateQueries({ queryKey: commentsKey(slug) }),
    missed: () => {
      for (const queryKey of [keptResultsKey(slug), commentsKey(slug)]) {
        void client.invalidateQueries({ queryKey });
      }
    },
  };
}

/** Opens the collaborative editing session of a notebook, and returns it with its current state. */
export function useDraft(slug: string, { principal, displayName }: Session) {
  const client = useQueryClient();
  const [draft] = useState(
    () => new Draft(slug, displayName || principal, surroundingsOf(client, slug, keptKey(principal, slug))),
  );
  const view = useSyncExternalStore(draft.subscribe, draft.read);
  useEffect(() => {
    draft.open();
    const ask = (event: BeforeUnloadEvent) => {
      if (!draft.isSaved()) event.preventDefault();
    };
    // Reconnect when the page is restored from the back/forward cache.
    const comeBack = ({ persisted }: PageTransitionEvent) => persisted && draft.open();
    window.addEventListener('beforeunload', ask);
    window.addEventListener('pagehide', draft.close);
    window.addEventListener('pageshow', comeBack);
    return () => {
      window.removeEventListener('pageshow', comeBack);
      window.removeEventListener('beforeunload', ask);
      window.removeEventListener('pagehide', draft.close);
      draft.close();
    };
  }, [draft]);
  return { draft, view };
}
