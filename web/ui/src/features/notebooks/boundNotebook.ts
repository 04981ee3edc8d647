import { createContext, useMemo } from 'react';
import { useSearchParams } from 'wouter';
import type { NotebookSpec } from '../../api/types.ts';
import { withValues } from './notebook.ts';

/**
 * Provides the notebook with the user's parameter values. It is a React context rather than a prop, so that
 * typing in one cell does not re-render all cells.
 */
export const BoundNotebook = createContext<NotebookSpec | null>(null);

/** Binds parameter values from the URL (`?p.late_from=30`), so that a link shows what its sender sees. */
export function useBoundNotebook(spec: NotebookSpec): [NotebookSpec, (name: string, value: string) => void] {
  const [search, setSearch] = useSearchParams();
  const bound = useMemo(
    () =>
      withValues(spec, ({ name, type }) => {
        const value = search.get(`p.${name}`);
        return value === '' && type !== 'Text' ? null : (value ?? undefined);
      }),
    [spec, search],
  );
  const set = (name: string, value: string) =>
    setSearch(
      (old) => {
        const next = new URLSearchParams(old);
        const initial = spec.parameters?.find((parameter) => parameter.name === name)?.default ?? '';
        if (value === initial) next.delete(`p.${name}`);
        else next.set(`p.${name}`, value);
        return next;
      },
      { replace: true },
    );
  return [bound, set];
}
