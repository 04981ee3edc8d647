import type { NotebookCell } from '../../api/types.ts';
import { Plus } from '../../ui/icons.ts';
import { CELLS_MAX } from './notebook.ts';

interface AddCellProps {
  full: boolean;
  last: boolean;
  canChart: boolean;
  onAdd: (type: NotebookCell['type']) => void;
  onParameter: () => void;
}

/** The buttons that insert a cell below another. */
export function AddCell({ full, last, canChart, onAdd, onParameter }: AddCellProps) {
  if (full) {
    return last ? <p className="add-cell last note mut">A notebook has at most {CELLS_MAX} cells.</p> : null;
  }
  const button = (text: string, run: () => void, disabled = false) => (
    <button
      type="button"
      className="btn small"
      disabled={disabled}
      title={disabled ? 'A chart requires a query cell above it' : `Add ${text} here`}
      onClick={run}
    >
      <Plus size={12} aria-hidden="true" />
      {text}
    </button>
  );
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would add a border.
    <div className={`add-cell ${last ? 'last' : ''}`} role="group" aria-label="Add a cell">
      {button('SQL', () => onAdd('Query'))}
      {button('Text', () => onAdd('Text'))}
      {button('Chart', () => onAdd('Chart'), !canChart)}
      {last && button('Parameter', onParameter)}
    </div>
  );
}
