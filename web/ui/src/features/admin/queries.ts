import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { listUsers, startViewAs } from '../../api/admin.ts';
import { listRoles } from '../../api/index.ts';
import { exact } from '../../ui/format.ts';
import { reloadAllTabs } from '../session/viewAs.ts';

// Other administrators change users and roles too, so every page loads them again.
export const useUsers = () => useQuery({ queryKey: ['admin', 'users'], queryFn: listUsers, staleTime: 0 });
export const useRoles = () => useQuery({ queryKey: ['admin', 'roles'], queryFn: listRoles, staleTime: 0 });

/** Returns a function that reloads everything that a change of users, roles or tokens may affect. */
export function useReload() {
  const client = useQueryClient();
  return () => client.invalidateQueries();
}

/** Starts a read-only view as a user or role, on the home page. */
export const useViewAs = () => useMutation({ mutationFn: startViewAs, onSuccess: () => reloadAllTabs('/') });

export const rolePath = (name: string) => `/admin/roles/${encodeURIComponent(name)}`;

/** Returns a count with its noun, such as `1 table` or `3 tables`. */
export const counted = (count: number, noun: string) => `${exact(count)} ${noun}${count === 1 ? '' : 's'}`;

export const DAY_SECONDS = 86_400;
