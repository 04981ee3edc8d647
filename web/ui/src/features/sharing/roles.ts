import { useQuery } from '@tanstack/react-query';
import { listRoles } from '../../api/index.ts';
import { useSession } from '../session/session.ts';

/** Returns the selectable roles: all roles for an administrator, otherwise the user's own. */
export function useRoles(): string[] {
  const session = useSession();
  const admin = session.data?.admin === true;
  const all = useQuery({ queryKey: ['roles'], queryFn: listRoles, enabled: admin });
  return admin ? (all.data ?? []).map((role) => role.name) : (session.data?.roles ?? []);
}

/** Whether the current user can change sharing, which requires being the owner or an administrator. */
export function useCanShare(owner: string): boolean {
  const session = useSession();
  return session.data?.admin === true || session.data?.principal === owner;
}
