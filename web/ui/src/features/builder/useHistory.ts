import { useCallback, useState } from 'react';

const STEPS_MAX = 100;

interface Steps<T> {
  past: T[];
  now: T;
  next: T[];
  /** The text that the last change edited, if any. */
  typing?: string | undefined;
  /** The number of undo and redo steps taken. */
  jumps: number;
}

/** A value with undo and redo. */
export function useHistory<T>(initial: () => T) {
  const [steps, setSteps] = useState<Steps<T>>(() => ({ past: [], now: initial(), next: [], jumps: 0 }));
  /** Records a step. Consecutive changes with the same `typing` form one step. */
  const change = useCallback(
    (edit: (old: T) => T, typing?: string) =>
      setSteps((old) => ({
        past: typing && typing === old.typing ? old.past : [...old.past, old.now].slice(-STEPS_MAX),
        now: edit(old.now),
        next: [],
        typing,
        jumps: old.jumps,
      })),
    [],
  );
  /** Changes the value as part of the last step. */
  const amend = useCallback((edit: (old: T) => T) => setSteps((old) => ({ ...old, now: edit(old.now) })), []);
  const { past, now, next, jumps } = steps;
  const [previous, following] = [past.at(-1), next[0]];
  return {
    value: now,
    jumps,
    change,
    amend,
    undo:
      previous &&
      (() => setSteps({ past: past.slice(0, -1), now: previous, next: [now, ...next], jumps: jumps + 1 })),
    redo:
      following &&
      (() => setSteps({ past: [...past, now], now: following, next: next.slice(1), jumps: jumps + 1 })),
  };
}
