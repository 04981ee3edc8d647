import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { checkRole, loadRole, type Role, type RoleRequest, saveRole } from '../../api/admin.ts';
import { WeirError } from '../../api/client.ts';
import type { Catalog } from '../../api/types.ts';
import { draftOf, gapsOf, type RoleDraft, requestOf } from './roleDraft.ts';
import { changesBetween } from './roleMerge.ts';

/** The version of a role that does not exist yet. */
export const NEW_ROLE: Role = { name: '', members: [], grants: [], version: 0, managed: false };

const CHECK_DELAY_MILLIS = 400;

interface Editing {
  /** The version that the draft started from. */
  base: Role;
  name: string;
  draft: RoleDraft;
}

const start = (role: Role, catalog: Catalog): Editing => ({
  base: role,
  name: role.name,
  draft: draftOf(role, catalog),
});

const hasCode = (error: unknown, code: string) => error instanceof WeirError && error.code === code;

/** Checks the role on the server once it has not changed for a moment. A result never outlives its role. */
function useCheck(name: string, request: RoleRequest, enabled: boolean) {
  const json = JSON.stringify(request);
  const [settled, setSettled] = useState(json);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(json), CHECK_DELAY_MILLIS);
    return () => clearTimeout(timer);
  }, [json]);
  return useQuery({
    queryKey: ['role-check', name, request],
    queryFn: ({ signal }) => checkRole(name, request, signal),
    enabled: enabled && settled === json && request.grants.length > 0,
  });
}

/** The state of the role editor. Unsaved changes stay in sessionStorage while the user visits other pages. */
export function useRoleEditor(stored: Role, catalog: Catalog, onSaved: (role: Role) => void) {
  const key = `weir.role.${stored.name}`;
  const [editing, setEditing] = useState<Editing>(
    () => (!stored.managed && JSON.parse(sessionStorage.getItem(key) ?? 'null')) || start(stored, catalog),
  );
  const [theirs, setTheirs] = useState<Role | null>(null);
  const { base, name, draft } = editing;
  const request = requestOf(draft);
  const gaps = draft.grants.map((grant) => gapsOf(grant, catalog));
  const complete = gaps.flat().length === 0;
  const dirty = !complete || name !== base.name || changesBetween(base, request).length > 0;
  const check = useCheck(base.name || 'draft', request, complete);

  useEffect(() => {
    if (dirty) sessionStorage.setItem(key, JSON.stringify(editing));
    else sessionStorage.removeItem(key);
  }, [key, dirty, editing]);

  const resolveConflict = async () => {
    try {
      setTheirs(await loadRole(name));
    } catch (error) {
      if (!hasCode(error, 'RESOURCE_NOT_FOUND')) throw error;
      setEditing((now) => ({ ...now, base: { ...NEW_ROLE, name } }));
      throw new Error('The role was deleted while you edited it. Save again to create it anew.');
    }
  };

  const save = useMutation({
    mutationFn: async () => {
      if (
        !complete ||
        (await check.refetch({ throwOnError: true })).data?.grants.some((g) => g.problems.length)
      ) {
        throw new Error('The role was not saved. Correct the problems that are shown with its grants.');
      }
      try {
        const saved = await saveRole(name, request, base.version);
        sessionStorage.removeItem(key);
        // Keep what was typed during the request.
        setEditing((now) => ({ ...now, base: saved }));
        onSaved(saved);
      } catch (error) {
        if (!hasCode(error, 'COMMIT_CONFLICT')) throw error;
        await resolveConflict();
      }
    },
  });

  const edit = (change: Partial<Editing>) => {
    if (save.isError) save.reset();
    setEditing((now) => ({ ...now, ...change }));
  };
  return {
    ...editing,
    request,
    gaps,
    dirty,
    check: complete ? check : undefined,
    save,
    edit,
    discard: () => edit(start(stored, catalog)),
    conflict: theirs && { base, mine: request, theirs },
    closeConflict: (merged?: RoleRequest) => {
      if (merged && theirs) edit({ base: theirs, draft: draftOf(merged, catalog) });
      setTheirs(null);
    },
  };
}
