import type { NotebookSpec } from '../../api/types.ts';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { focusCell } from './cellFocus.ts';
import type { DraftHandle } from './NotebookHeader.tsx';
import type { CellController } from './useCellActions.ts';

/** Registers the keyboard shortcuts that act on the selected cell. */
export function useCellHotkeys(spec: NotebookSpec, editor: DraftHandle | null, controller: CellController) {
  const { actions, add, indexOf, selected } = controller;
  const at = indexOf(selected);
  const focusNeighbor = (by: number) => focusCell(spec.cells[at + by]?.name);
  useHotkeys([
    { keys: 'j', description: 'Next cell', run: () => focusNeighbor(1) },
    { keys: 'k', description: 'Previous cell', run: () => focusNeighbor(at < 0 ? 1 : -1) },
    { keys: 'c', description: 'Comment on the cell', run: () => selected && actions.comment(selected) },
    { keys: 'ctrl+Enter', description: 'Run the cell', run: () => selected && actions.run(selected) },
    ...(editor
      ? [
          { keys: 'a', description: 'New cell above', run: () => add('Query', Math.max(at, 0)) },
          { keys: 'b', description: 'New cell below', run: () => add('Query', at + 1) },
          {
            keys: 'd d',
            description: 'Remove the cell',
            run: () => selected && actions.remove(selected),
          },
          { keys: 'ctrl+z', description: 'Undo', run: () => editor.view.undo?.() },
          { keys: 'ctrl+y', description: 'Redo', run: () => editor.view.redo?.() },
          // Changes are saved automatically; this only suppresses the browser's save dialog.
          { keys: 'ctrl+s', description: 'Save now', run: () => {}, inInputs: true },
        ]
      : []),
  ]);
}
