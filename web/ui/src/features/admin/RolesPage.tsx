import { Link } from 'wouter';
import type { Role } from '../../api/admin.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Plus } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { AdminLayout } from './AdminLayout.tsx';
import { AdminTable } from './AdminTable.tsx';
import { counted, rolePath, useRoles, useViewAs } from './queries.ts';

const NAMES_MAX = 5;

const abridged = (names: string[]) =>
  names.slice(0, NAMES_MAX).join(', ') +
  (names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '');

/** Lists the roles. */
export function RolesPage() {
  const roles = useRoles();
  const viewAs = useViewAs();
  const add = (
    <Link className="btn primary" href="/admin/new-role">
      <Plus size={14} aria-hidden="true" />
      New role
    </Link>
  );
  return (
    <AdminLayout section="roles" actions={add}>
      {(roles.error ?? viewAs.error) && <ErrorNote error={roles.error ?? viewAs.error} />}
      {roles.isPending && <Loading />}
      {roles.data?.length === 0 && (
        <p className="mut">
          No roles yet. A role gives its members access to tables, optionally with row filters and column
          masks.
        </p>
      )}
      {roles.data && roles.data.length > 0 && (
        <AdminTable label="Roles" columns={['Role', 'Members', 'Access to', 'Restrictions']}>
          {roles.data.map((role) => (
            <RoleRow key={role.name} role={role} onViewAs={() => viewAs.mutate({ role: role.name })} />
          ))}
        </AdminTable>
      )}
    </AdminLayout>
  );
}

function RoleRow({ role, onViewAs }: { role: Role; onViewAs: () => void }) {
  const filters = role.grants.filter((grant) => grant.rowFilter).length;
  const closed = role.closedTables?.length ?? 0;
  const masks = role.grants.flatMap((grant) => Object.keys(grant.columnMasks ?? {})).length;
  return (
    <tr>
      <td>
        <span className="admin-list">
          <Link href={rolePath(role.name)}>
            <b>{role.name}</b>
          </Link>
          {role.managed && <span className="tag">managed by a resource</span>}
          {closed > 0 && <span className="tag warn">{counted(closed, 'closed table')}</span>}
        </span>
      </td>
      <td className="wrap">{abridged(role.members)}</td>
      <td className="wrap">
        {abridged(role.grants.map(({ object }) => (object === '*' ? 'all tables' : object)))}
      </td>
      <td className="t2">
        {[filters && counted(filters, 'row filter'), masks && counted(masks, 'mask')]
          .filter(Boolean)
          .join(', ')}
      </td>
      <td className="r">
        <button type="button" className="btn small" onClick={onViewAs}>
          View as<span className="sr"> {role.name}</span>
        </button>
      </td>
    </tr>
  );
}
