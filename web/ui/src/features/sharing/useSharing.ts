import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { loadSharing, type SharedKind, type SharingRequest, saveSharing } from '../../api/sharing.ts';

/**
 * Loads the sharing of an object, and saves each change at once. Changes are sent in order, and `wanted`
 * already includes those in flight, so the controls never need to be disabled.
 */
export function useSharing(kind: SharedKind, slug: string) {
  const client = useQueryClient();
  const queryKey = ['sharing', kind, slug];
  const stored = useQuery({ queryKey, queryFn: () => loadSharing(kind, slug), gcTime: 0 });
  const save = useMutation({
    scope: { id: queryKey.join('/') },
    mutationFn: (request: SharingRequest) => saveSharing(kind, slug, request),
    onSuccess: (response) => {
      client.setQueryData(queryKey, response);
      void client.invalidateQueries({ queryKey: kind === 'query' ? ['saved-queries'] : [kind, slug] });
      void client.invalidateQueries({ queryKey: ['home'] });
    },
  });
  const saved = stored.data && {
    visibility: stored.data.visibility,
    grants: stored.data.recipients.map((recipient) => recipient.grant),
  };
  return { stored, save, wanted: save.isPending ? save.variables : saved };
}
