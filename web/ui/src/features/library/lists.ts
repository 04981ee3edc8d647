import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ContentList, listLists } from '../../api/library.ts';
import { useSession } from '../session/session.ts';

/** The key of one list extends this key with its ID. */
export const LISTS_KEY = ['list'];

export const useLists = () => useQuery({ queryKey: LISTS_KEY, queryFn: listLists, staleTime: 0 });

/** Runs changes of lists in order, and shows each result. */
export function useListChange() {
  const client = useQueryClient();
  return useMutation({
    scope: { id: 'lists' },
    mutationFn: (change: () => Promise<ContentList>) => change(),
    onSuccess: (list) => client.setQueryData([...LISTS_KEY, list.id], list),
    onSettled: () => client.invalidateQueries({ queryKey: LISTS_KEY, exact: true }),
  });
}

/** Returns a function that names the owner of another user's list, or else the audience. */
export function useListAudience() {
  const user = useSession().data?.principal;
  return ({ owner, visibility, recipients }: ContentList) => {
    if (owner !== user) return `by ${owner}`;
    if (visibility === 'Everyone') return 'visible to everyone';
    return recipients > 0 ? 'shared' : 'private';
  };
}
