import { useMutation } from '@tanstack/react-query';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';

/** Returns `start`, which runs a download, and `failure`, an error dialog that the caller must render. */
export function useDownload() {
  const { mutate, error, reset, isPending } = useMutation({
    mutationFn: (save: () => Promise<void>) => save(),
  });
  const failure = error && (
    <Dialog label="Download failed" className="confirm" onClose={reset}>
      <h2>Download failed</h2>
      <ErrorNote error={error} />
      <button type="button" className="btn" onClick={reset}>
        Close
      </button>
    </Dialog>
  );
  return { start: mutate, pending: isPending, failure };
}
