import { useEffect, useState } from 'react';
import type { DashboardSpec } from '../../api/types.ts';
import { isSame } from '../resources/changes.ts';

const STEPS_MAX = 100;
const KEY = 'weir.draft';

interface StoredDraft {
  spec: DashboardSpec;
  /** The saved version that the draft is based on; 0 for a new dashboard. */
  version: number;
  at: number;
}

/**
 * Returns the localStorage key of a draft. It includes the user, so that users who share a browser do not see
 * each other's drafts.
 */
const keyOf = (user: string, slug: string) => `${KEY}.${user}.${slug}`;

function read(key: string): StoredDraft | null {
  try {
    const stored = JSON.parse(localStorage.getItem(key) ?? 'null') as StoredDraft | null;
    return stored && Array.isArray(stored.spec?.charts) ? stored : null;
  } catch {
    return null;
  }
}

interface DraftOptions {
  user: string;
  /** The dashboard's slug; empty for a new dashboard. */
  slug: string;
  spec: DashboardSpec;
  version: number;
}

/**
 * The draft of a dashboard, with undo and redo. Unsaved changes are stored in localStorage, so they survive a
 * closed tab or an expired session.
 */
export function useDashboardDraft({ user, slug, spec: stored, version }: DraftOptions) {
  const key = keyOf(user, slug);
  const [found] = useState(() => read(key));
  const [steps, setSteps] = useState({
    past: [] as DashboardSpec[],
    now: found?.spec ?? stored,
    next: [] as DashboardSpec[],
  });
  const [base, setBase] = useState({ spec: stored, version: found?.version ?? version });
  const dirty = !isSame(steps.now, base.spec);

  useEffect(() => {
    try {
      if (dirty) {
        localStorage.setItem(key, JSON.stringify({ spec: steps.now, version: base.version, at: Date.now() }));
      } else localStorage.removeItem(key);
    } catch {
      // Storage is full: the draft lasts only as long as this page.
    }
  }, [dirty, key, steps.now, base.version]);

  return {
    spec: steps.now,
    dirty,
    /** The version that a save expects to replace. */
    version: base.version,
    /** When the restored draft was last changed; null if editing started from the saved dashboard. */
    restoredAt: found?.at ?? null,
    change: (next: DashboardSpec) =>
      setSteps(({ past, now }) => ({ past: [...past, now].slice(-STEPS_MAX), now: next, next: [] })),
    undo:
      steps.past.length > 0
        ? () =>
            setSteps(({ past, now, next }) => ({
              past: past.slice(0, -1),
              now: past.at(-1) ?? now,
              next: [now, ...next],
            }))
        : null,
    redo:
      steps.next.length > 0
        ? () =>
            setSteps(({ past, now, next }) => ({
              past: [...past, now],
              now: next[0] ?? now,
              next: next.slice(1),
            }))
        : null,
    /**
     * Bases the draft on another saved version of the dashboard. With `keep`, the draft's content is
     * retained; otherwise it is replaced by that version.
     */
    rebase: (other: { spec: DashboardSpec; version: number }, keep: boolean) => {
      setBase(other);
      if (!keep) setSteps({ past: [], now: other.spec, next: [] });
    },
    discard: () => localStorage.removeItem(key),
  };
}

export type DashboardDraft = ReturnType<typeof useDashboardDraft>;
