import { useLayoutEffect, useRef } from 'react';

/** A keyboard shortcut of the current page, listed in the `?` dialog. */
export interface Hotkey {
  /**
   * A `KeyboardEvent.key`, a two-key sequence (`g d`), or a combination (`mod+k`, `ctrl+.`, `ctrl+Enter`).
   */
  keys: string;
  description: string;
  run: () => void;
  /** Whether the shortcut also works in text fields. Only for keys with a modifier. */
  inInputs?: boolean;
}

const SEQUENCE_WINDOW_MILLIS = 900;
const active = new Set<{ current: Hotkey[] }>();
let first = '';
let firstAt = 0;

const SINGLES_KEY = 'weir.single-keys';
/** Whether single-key shortcuts are enabled. WCAG 2.1.4 requires that users can turn them off. */
export const singleKeysOn = () => localStorage.getItem(SINGLES_KEY) !== 'off';
export const setSingleKeys = (on: boolean) => localStorage.setItem(SINGLES_KEY, on ? 'on' : 'off');

const typing = (target: EventTarget | null) =>
  target instanceof HTMLElement &&
  (target.isContentEditable ||
    /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName) ||
    !!target.closest('.cm-editor'));

/** Returns the name of a keyboard event in the syntax of `Hotkey.keys`. */
export function keyName(event: KeyboardEvent): string {
  if (!event.ctrlKey && !event.metaKey) return event.key;
  const mod = event.key === 'k' ? 'mod' : 'ctrl';
  return `${mod}+${event.key}`;
}

function find(name: string): Hotkey | undefined {
  for (const keys of [...active].reverse()) {
    const match = keys.current.find((key) => key.keys === name);
    if (match) return match;
  }
  return undefined;
}

export function handleKey(event: KeyboardEvent) {
  if (event.defaultPrevented || event.altKey) return;
  const name = keyName(event);
  const modified = name.includes('+') && name.length > 1;
  // A busy page handles a key long after it was pressed.
  const now = event.timeStamp;
  const sequence = now - firstAt < SEQUENCE_WINDOW_MILLIS ? `${first} ${name}` : '';
  const hotkey = (sequence && find(sequence)) || find(name);
  const single = !modified && name.length === 1 && name !== '?';
  if (!modified && (typing(event.target) || document.querySelector('dialog[open]'))) return;
  if (single && !singleKeysOn()) return;
  first = name;
  firstAt = now;
  if (!hotkey) return;
  if (typing(event.target) && !hotkey.inInputs) return;
  first = '';
  event.preventDefault();
  hotkey.run();
}

if (typeof window !== 'undefined') window.addEventListener('keydown', handleKey);

/** Registers shortcuts while the component is mounted. */
export function useHotkeys(keys: Hotkey[]) {
  const holder = useRef(keys);
  holder.current = keys;
  useLayoutEffect(() => {
    active.add(holder);
    return () => {
      active.delete(holder);
    };
  }, []);
}

/** Returns all registered shortcuts. */
export const activeHotkeys = (): Hotkey[] => [...active].flatMap((keys) => keys.current);
