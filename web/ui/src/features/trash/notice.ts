import { useSyncExternalStore } from 'react';
import type { RestoredObject, TrashItem } from '../../api/sharing.ts';

/** The outcome of the last trash operation, which a toast shows. It outlives the page that caused it. */
export type Notice = { trashed: TrashItem } | { restored: RestoredObject } | { error: unknown };

let current: Notice | null = null;
const listeners = new Set<() => void>();

export function showNotice(notice: Notice | null) {
  current = notice;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
  };
}

export const useNotice = () => useSyncExternalStore(subscribe, () => current);
