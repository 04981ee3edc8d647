import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { deleteRole, loadRole, type Role } from '../../api/admin.ts';
import { loadCatalog } from '../../api/index.ts';
import type { Catalog } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { YamlView } from '../resources/YamlView.tsx';
import { AdminLayout } from './AdminLayout.tsx';
import { type Confirmation, ConfirmDialog } from './ConfirmDialog.tsx';
import { rolePath, useReload, useViewAs } from './queries.ts';
import { RoleConflictDialog } from './RoleConflictDialog.tsx';
import { RoleForm } from './RoleForm.tsx';
import { resourceOf } from './roleDraft.ts';
import { NEW_ROLE, useRoleEditor } from './useRoleEditor.ts';

/** Edits the role with this name, or a new role if `name` is null. */
export function RolePage({ name }: { name: string | null }) {
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog, staleTime: 0 });
  const role = useQuery({
    queryKey: ['admin', 'role', name],
    queryFn: () => (name === null ? NEW_ROLE : loadRole(name)),
    gcTime: 0,
  });
  const error = role.error ?? catalog.error;
  return (
    <AdminLayout section="roles">
      {role.data && catalog.data ? (
        <RoleEditor stored={role.data} catalog={catalog.data} />
      ) : error ? (
        <ErrorNote error={error} />
      ) : (
        <Loading />
      )}
    </AdminLayout>
  );
}

function RoleEditor({ stored, catalog }: { stored: Role; catalog: Catalog }) {
  const [, navigate] = useLocation();
  const reload = useReload();
  const viewAs = useViewAs();
  const [open, setOpen] = useState<'yaml' | 'delete' | null>(null);
  const isNew = stored.version === 0;
  const editor = useRoleEditor(stored, catalog, (saved) => {
    void reload();
    if (isNew) navigate(rolePath(saved.name), { replace: true });
  });
  const { name, dirty, save } = editor;
  const deletion: Confirmation = {
    title: `Delete the role ${name}?`,
    text: 'Its members lose its privileges, and its guest tokens and sharing settings stop working. To be able to restore the role, download its YAML first.',
    verb: 'Delete',
    typedName: name,
    run: () => deleteRole(name).then(() => navigate('/admin/roles')),
  };
  const button = (label: string, run: () => void, tone = '') => (
    <button type="button" className={`btn ${tone}`} onClick={run}>
      {label}
    </button>
  );
  return (
    <>
      <form
        className="role-editor"
        onSubmit={(event) => {
          event.preventDefault();
          if (!save.isPending) save.mutate();
        }}
      >
        <div className="admin-list role-bar">
          <h2>{isNew ? 'New role' : name}</h2>
          <span role="status" className={dirty ? 'tag warn' : 'mut'}>
            {dirty ? 'Unsaved changes' : !isNew && !stored.managed && 'Saved'}
          </span>
          <span className="grow" />
          {dirty && button('Discard changes', editor.discard, 'ghost')}
          {!isNew && !dirty && button('View as', () => viewAs.mutate({ role: name }))}
          {button('YAML', () => setOpen('yaml'))}
          {!isNew && !stored.managed && button('Delete', () => setOpen('delete'), 'danger')}
          {!stored.managed && (
            <button type="submit" className="btn primary" disabled={save.isPending}>
              {save.isPending ? 'Checking' : 'Save'}
            </button>
          )}
        </div>
        {stored.managed && (
          <p className="admin-note">
            A WarehouseRole resource defines this role, and would overwrite changes made here. Change the
            resource in its file, in Git or in Kubernetes.
          </p>
        )}
        {stored.closedTables?.map(({ table, reason }) => (
          <p key={table} className="admin-note" role="alert">
            <b>{table}</b> is closed to this role: {reason}. Change the row filter or masks to reopen it.
          </p>
        ))}
        {(save.error ?? viewAs.error) && <ErrorNote error={save.error ?? viewAs.error} />}
        <fieldset className="role-editor" disabled={stored.managed}>
          <RoleForm editor={editor} catalog={catalog} isNew={isNew} />
        </fieldset>
      </form>
      {editor.conflict && (
        <RoleConflictDialog
          conflict={editor.conflict}
          onMerge={editor.closeConflict}
          onClose={() => editor.closeConflict()}
        />
      )}
      {open === 'yaml' && (
        <YamlView resource={resourceOf(name, editor.request)} onClose={() => setOpen(null)} />
      )}
      {open === 'delete' && <ConfirmDialog change={deletion} onClose={() => setOpen(null)} />}
    </>
  );
}
