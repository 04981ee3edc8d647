import { useMutation } from '@tanstack/react-query';
import { Dialog } from './Dialog.tsx';
import { ErrorNote } from './ErrorNote.tsx';

interface DeleteDialogProps {
  /** The kind of object, such as `dashboard` or `notebook`. */
  kind: string;
  title: string;
  /** Explains the consequences or how to recover. */
  hint?: string;
  remove: () => Promise<unknown>;
  onDeleted: () => unknown;
  onClose: () => void;
}

/** Asks for confirmation before an object is deleted. */
export function DeleteDialog({
  kind,
  title,
  hint = 'To be able to restore this object, download its YAML first.',
  remove,
  onDeleted,
  onClose,
}: DeleteDialogProps) {
  const removal = useMutation({ mutationFn: remove, onSuccess: onDeleted });
  return (
    <Dialog label={`Delete this ${kind}`} onClose={onClose}>
      <div className="confirm">
        <h2>Delete “{title}”?</h2>
        <p className="t2">It will be deleted for all users. {hint}</p>
        {removal.error && <ErrorNote error={removal.error} />}
        <div className="row">
          <span className="grow" />
          <button type="button" className="btn" onClick={onClose}>
            Cancel
          </button>
          <button
            type="button"
            className="btn danger"
            disabled={removal.isPending}
            onClick={() => removal.mutate()}
          >
            Delete
          </button>
        </div>
      </div>
    </Dialog>
  );
}
