import { useQueryClient } from '@tanstack/react-query';
import { useCallback, useEffect, useState } from 'react';
import type { NotebookSpec } from '../../api/types.ts';
import { focusAfterRender } from '../../ui/focus.ts';
import { cellKey } from './cellKeys.ts';
import { openThreads, type Thread } from './comments.ts';

/** Like `useState` for a cell name, but the name is updated when that cell is renamed. */
export function useCell(slug: string, { cells }: NotebookSpec) {
  const client = useQueryClient();
  const [key, setKey] = useState<string | null>(null);
  const set = useCallback(
    (name: string | null) => setKey(name && cellKey(client, slug, name)),
    [client, slug],
  );
  return [cells.find(({ name }) => cellKey(client, slug, name) === key)?.name ?? null, set] as const;
}

/** Returns the cell that the URL fragment names. A cell name has no character that a URL escapes. */
const linkedCell = () => window.location.hash.slice(1);

export const focusCell = (name: string | undefined) =>
  focusAfterRender(() => (name ? document.getElementById(name) : null));

/** Focuses the cell that the URL fragment names. Links from search results and mentions have such a fragment. */
export function useLinkedCell(threadsOf: (name: string) => Thread[], showComments: (name: string) => void) {
  useEffect(() => {
    focusCell(linkedCell());
  }, []);
  const hasOpenThread = openThreads(threadsOf(linkedCell())).length > 0;
  useEffect(() => {
    if (hasOpenThread) showComments(linkedCell());
  }, [hasOpenThread, showComments]);
}
