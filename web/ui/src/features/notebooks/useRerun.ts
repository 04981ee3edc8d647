import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { listDependentCells } from '../../api/notebooks.ts';
import type { NotebookSpec } from '../../api/types.ts';
import { summariesOf } from './notebook.ts';
import { cancelCell, runCell, withCellsFor } from './results.ts';

/** The pause in typing after which a new value is used. */
const DEBOUNCE_MILLIS = 500;

/**
 * Runs the queries that use a parameter after the user has changed its value. Statements that modify data
 * never run this way, and neither does a change that another user makes.
 */
export function useRerun(slug: string, bound: NotebookSpec) {
  const client = useQueryClient();
  const latest = useRef(bound);
  latest.current = bound;
  // Names stay in this set until their cells have run, so that a superseded change is not lost.
  const changed = useRef(new Set<string>());
  const [changes, setChanges] = useState(0);
  const [note, setNote] = useState<string | null>(null);

  useEffect(() => {
    if (changes === 0) return;
    let superseded = false;
    const rerun = async () => {
      // Run exactly the statements that the server has classified, even if a cell is edited meanwhile.
      const spec = latest.current;
      const last = spec.cells.findLast((cell) => cell.type === 'Query');
      if (!last) return;
      const { queries, others } = await listDependentCells(
        slug,
        [...changed.current],
        withCellsFor(slug, spec, last.name),
      );
      if (superseded) return;
      setNote(
        others.length > 0
          ? `Not run automatically, because they modify data or have an error: ${others.join(', ')}.`
          : null,
      );
      const withCharts = queries.flatMap((name) => [
        name,
        ...summariesOf(spec, name).map((cell) => cell.name),
      ]);
      for (const name of withCharts) {
        await cancelCell(client, slug, name);
        if (superseded) return;
        // A failure is shown in its cell.
        await runCell(client, slug, spec, name).catch(() => {});
        if (superseded) return;
      }
      changed.current.clear();
    };
    const timer = setTimeout(
      () => rerun().catch((error: Error) => setNote(`The cells did not run again. ${error.message}`)),
      DEBOUNCE_MILLIS,
    );
    return () => {
      superseded = true;
      clearTimeout(timer);
    };
  }, [changes, client, slug]);

  const onChanged = (parameter: string) => {
    changed.current.add(parameter);
    setChanges((count) => count + 1);
  };
  return { onChanged, note };
}
