import { useSyncExternalStore } from 'react';

const KEY = 'weir.cluster';
const listeners = new Set<() => void>();

function load(): string {
  try {
    return localStorage.getItem(KEY) ?? '';
  } catch {
    return '';
  }
}

// The selected cluster is module state rather than React state, so that a USE CLUSTER statement in a running
// script can change it.
let selected = load();

/** The ComputeCluster that runs the console's statements; empty for the default cluster. */
export const selectedCluster = () => selected;

export function selectCluster(name: string) {
  selected = name;
  try {
    localStorage.setItem(KEY, name);
  } catch {
    // Storage is full or disabled; the selection lasts as long as the page.
  }
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
  };
}

export const useSelectedCluster = () => useSyncExternalStore(subscribe, selectedCluster);
