import { useMutation, useQueryClient } from '@tanstack/react-query';
import { cancelQuery } from '../../api/index.ts';

/** Cancels a running or queued query, and then reloads the lists that show it. */
export function CancelButton({ id }: { id: string }) {
  const client = useQueryClient();
  const cancel = useMutation({
    mutationFn: () => cancelQuery(id),
    onSuccess: () =>
      Promise.all(['activity', 'compute'].map((key) => client.invalidateQueries({ queryKey: [key] }))),
  });
  return (
    <>
      {cancel.error && (
        <span className="bad sm" role="alert">
          {cancel.error.message}{' '}
        </span>
      )}
      <button
        type="button"
        className="btn small danger"
        aria-label={`Cancel query ${id}`}
        disabled={cancel.isPending}
        onClick={() => cancel.mutate()}
      >
        Cancel
      </button>
    </>
  );
}
