import { useSyncExternalStore } from 'react';
import tokens from './tokens.json';

export type ThemeChoice = 'light' | 'dark' | 'system';
export type Theme = 'light' | 'dark';
/** The colors of a theme. `cat`, `seq` and `div` are the categorical, sequential and diverging palettes. */
export type Tokens = typeof tokens.light;

const KEY = 'weir.theme';
const system = window.matchMedia('(prefers-color-scheme: dark)');
const listeners = new Set<() => void>();

function storedChoice(): ThemeChoice {
  try {
    const value = localStorage.getItem(KEY);
    return value === 'light' || value === 'dark' ? value : 'system';
  } catch {
    return 'system';
  }
}

let choice = storedChoice();
// Read only once: Chromium sends no change event if `matches` is read between a change and the next frame.
let systemIsDark = system.matches;
const resolve = (): Theme => (choice === 'system' ? (systemIsDark ? 'dark' : 'light') : choice);

function apply() {
  document.documentElement.classList.toggle('dark', resolve() === 'dark');
  document.documentElement.classList.toggle('light', resolve() === 'light');
  for (const listener of listeners) listener();
}
system.addEventListener('change', ({ matches }) => {
  systemIsDark = matches;
  apply();
});

export function chooseTheme(next: ThemeChoice) {
  choice = next;
  try {
    localStorage.setItem(KEY, next);
  } catch {
    // Storage is unavailable; the choice lasts as long as the page.
  }
  apply();
}

const subscribe = (listener: () => void) => {
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
  };
};

export const useTheme = (): Theme => useSyncExternalStore(subscribe, resolve);
export const useThemeChoice = (): ThemeChoice => useSyncExternalStore(subscribe, () => choice);
export const tokensOf = (theme: Theme): Tokens => tokens[theme];
