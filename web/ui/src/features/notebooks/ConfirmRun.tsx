import type { NotebookCell } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';

/** Cells that are about to run, of which some may modify data. */
export interface PendingRun {
  cells: string[];
  writers: string[];
}

interface ConfirmRunProps {
  pending: PendingRun;
  /** The notebook's current cells. */
  cells: NotebookCell[];
  onRun: (cells: NotebookCell[]) => void;
  onClose: () => void;
}

/** Asks before cells that the user has not chosen individually modify data. */
export function ConfirmRun({ pending, cells, onRun, onClose }: ConfirmRunProps) {
  const run = (skipped: string[]) => {
    onClose();
    onRun(cells.filter(({ name }) => pending.cells.includes(name) && !skipped.includes(name)));
  };
  return (
    <Dialog label="Run cells that modify data" onClose={onClose}>
      <div className="confirm">
        <h2>Run cells that modify data?</h2>
        <p>
          Running these cells again repeats their changes:{' '}
          <span className="mono">{pending.writers.join(', ')}</span>
        </p>
        <div className="row">
          <span className="grow" />
          <button type="button" className="btn" onClick={onClose}>
            Cancel
          </button>
          {pending.cells.length > pending.writers.length && (
            <button type="button" className="btn" onClick={() => run(pending.writers)}>
              Skip them
            </button>
          )}
          <button type="button" className="btn primary" onClick={() => run([])}>
            Run them
          </button>
        </div>
      </div>
    </Dialog>
  );
}
