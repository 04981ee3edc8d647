import { type QueryClient, useQueryClient } from '@tanstack/react-query';
import { createContext, useEffect, useState, useSyncExternalStore } from 'react';
import type { Session } from '../../api/types.ts';
import { hearRun } from './background.ts';
import { followCells } from './cellKeys.ts';
import { commentsKey } from './comments.ts';
import { Draft, type Surroundings, type Unsaved } from './draft.ts';
import { keptResultsKey } from './results.ts';

export const notebookKey = (slug: string) => ['notebook', slug];

/** The draft that editors of cells type into. */
export const OpenDraft = createContext<Draft | null>(null);

/** Of one person, so that nobody finds what somebody else typed at the same browser. */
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
    // No room: what is not saved lives as long as this page.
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

/** A notebook as everybody who has it open writes it, and what it is now. */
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
    // A page that the browser has kept while another one was shown.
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
