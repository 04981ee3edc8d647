import { createContext, type RefObject } from 'react';

/** The SQL editor that is open in a cell. */
export interface OpenEditor {
  /** Replaces the selection. */
  insert: (text: string) => void;
  selectedText: () => string;
}

/** Holds the open SQL editor. A notebook has at most one, and it stays open when it loses the focus. */
export const ActiveEditor = createContext<RefObject<OpenEditor | null>>({ current: null });
