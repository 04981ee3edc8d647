import { useMutation } from '@tanstack/react-query';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';

/** Reports the failure of an action that has no place of its own on the page. */
export function FailureDialog({
  title,
  error,
  onClose,
}: {
  title: string;
  error: unknown;
  onClose: () => void;
}) {
  return (
    <Dialog label={title} className="confirm" onClose={onClose}>
      <h2>{title}</h2>
      <ErrorNote error={error} />
      <button type="button" className="btn" onClick={onClose}>
        Close
      </button>
    </Dialog>
  );
}

/** Returns `start`, which runs a download, and `failure`, an error dialog that the caller must render. */
export function useDownload() {
  const { mutate, error, reset, isPending } = useMutation({
    mutationFn: (save: () => Promise<void>) => save(),
  });
  const failure = error && <FailureDialog title="Download failed" error={error} onClose={reset} />;
  return { start: mutate, pending: isPending, failure };
}
