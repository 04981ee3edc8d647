import { type QueryClient, useMutation, useQueryClient } from '@tanstack/react-query';
import { moveToTrash, restoreFromTrash, type TrashRequest } from '../../api/sharing.ts';
import { showNotice } from './notice.ts';

const LISTS = ['dashboards', 'notebooks', 'reports', 'models', 'saved-queries', 'home', 'search', 'trash'];

function refresh(client: QueryClient, slug: string) {
  // The queries of one object have its slug as their second key.
  client.removeQueries({ predicate: ({ queryKey }) => queryKey[1] === slug });
  for (const list of LISTS) void client.invalidateQueries({ queryKey: [list] });
}

/** Returns a function that moves an object to the trash. A toast then offers to undo it, or shows the error. */
export function useMoveToTrash() {
  const client = useQueryClient();
  return (target: TrashRequest, onMoved?: () => void) =>
    void moveToTrash(target).then(
      (trashed) => {
        onMoved?.();
        refresh(client, target.slug);
        showNotice({ trashed });
      },
      (error: unknown) => showNotice({ error }),
    );
}

/** Returns a mutation that restores an item by its ID. A toast shows the outcome. */
export function useRestore() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: restoreFromTrash,
    onSuccess: (restored) => {
      refresh(client, restored.slug);
      showNotice({ restored });
    },
    onError: (error) => {
      void client.invalidateQueries({ queryKey: ['trash'] });
      showNotice({ error });
    },
  });
}
