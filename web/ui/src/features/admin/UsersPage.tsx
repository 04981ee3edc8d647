import { useState } from 'react';
import { Link, useLocation } from 'wouter';
import type { User } from '../../api/admin.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime } from '../../ui/format.ts';
import { Ellipsis, Plus } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Menu } from '../../ui/Menu.tsx';
import { useSession } from '../session/session.ts';
import { AdminLayout } from './AdminLayout.tsx';
import { AdminTable } from './AdminTable.tsx';
import { type Confirmation, ConfirmDialog } from './ConfirmDialog.tsx';
import { InvitationDialog } from './InvitationDialog.tsx';
import { rolePath, useUsers, useViewAs } from './queries.ts';
import { RevokedIssuers } from './RevokedIssuers.tsx';
import { UserDialog } from './UserDialog.tsx';
import { useRequestedDialog } from './useRequestedDialog.ts';
import { confirmationsFor, statusOf } from './users.ts';

/** The number of rows that are rendered. The search covers all users. */
const SHOWN_MAX = 200;

type Open =
  { dialog: 'new' } | { dialog: 'edit' | 'invite'; user: User } | { dialog: 'confirm'; change: Confirmation };

/** Lists the users, and invites, changes and removes them. */
export function UsersPage() {
  const users = useUsers();
  const viewAs = useViewAs();
  const [search, setSearch] = useState('');
  const [open, setOpen] = useState<Open | null>(null);
  useRequestedDialog(setOpen);
  const close = () => setOpen(null);
  const wanted = search.trim().toLowerCase();
  const found = (users.data ?? []).filter((user) =>
    [user.name, user.displayName, user.email ?? '', ...user.roles, ...user.groupRoles].some((text) =>
      text.toLowerCase().includes(wanted),
    ),
  );
  const invite = (
    <button type="button" className="btn primary" onClick={() => setOpen({ dialog: 'new' })}>
      <Plus size={14} aria-hidden="true" />
      Invite user
    </button>
  );
  return (
    <AdminLayout section="users" actions={invite}>
      <input
        className="field admin-search"
        type="search"
        aria-label="Search users"
        placeholder="Search by name, email or role"
        value={search}
        onChange={(event) => setSearch(event.target.value)}
      />
      {(users.error ?? viewAs.error) && <ErrorNote error={users.error ?? viewAs.error} />}
      {users.isPending && <Loading />}
      {users.data && found.length === 0 && <p className="mut">No user matches the search.</p>}
      {found.length > 0 && (
        <AdminTable label="Users" columns={['User', 'Email', 'Roles', 'Status']}>
          {found.slice(0, SHOWN_MAX).map((user) => (
            <UserRow
              key={user.name}
              user={user}
              onOpen={setOpen}
              onViewAs={() => viewAs.mutate({ user: user.name })}
            />
          ))}
        </AdminTable>
      )}
      {found.length > SHOWN_MAX && (
        <p className="mut">
          The first {SHOWN_MAX} of {found.length} users are shown. Search to find the others.
        </p>
      )}
      {open?.dialog === 'new' && <UserDialog user={null} onClose={close} />}
      {open?.dialog === 'edit' && <UserDialog user={open.user} onClose={close} />}
      {open?.dialog === 'invite' && <InvitationDialog user={open.user} onClose={close} />}
      {open?.dialog === 'confirm' && <ConfirmDialog change={open.change} onClose={close} />}
    </AdminLayout>
  );
}

interface UserRowProps {
  user: User;
  onOpen: (open: Open) => void;
  onViewAs: () => void;
}

function UserRow({ user, onOpen, onViewAs }: UserRowProps) {
  const [, navigate] = useLocation();
  const isSelf = useSession().data?.principal === user.name;
  const admin = user.admin || user.groupAdmin;
  const status = statusOf(user, Date.now());
  const link = (label: string, path: string) => ({
    label,
    run: () => navigate(`${path}?user=${encodeURIComponent(user.name)}`),
  });
  const items = [
    ...(admin || user.disabled ? [] : [{ label: 'View as this user', run: onViewAs }]),
    ...(user.disabled || user.singleSignOn
      ? []
      : [{ label: 'New sign-in link', run: () => onOpen({ dialog: 'invite', user }) }]),
    link('Tokens', '/settings'),
    link('Queries', '/activity/queries'),
    link('Usage', '/usage'),
    link('Audit entries', '/admin/audit'),
    ...confirmationsFor(user, isSelf).map((change) => ({
      label: change.verb,
      run: () => onOpen({ dialog: 'confirm', change }),
    })),
  ];
  return (
    <tr>
      <td>
        <b>{user.displayName}</b> {user.displayName !== user.name && <span className="t2">{user.name}</span>}{' '}
        {isSelf && <span className="t2">(you)</span>}
      </td>
      <td className="t2">{user.email}</td>
      <td className="wrap">
        <span className="admin-list">
          {admin && <span className="tag accent">administrator</span>}
          {[...user.roles, ...user.groupRoles].map((role) => (
            <Link key={role} href={rolePath(role)}>
              {role}
            </Link>
          ))}
        </span>
      </td>
      <td>
        <span className={`tag ${status.tone}`}>{status.label}</span>{' '}
        <RevokedIssuers names={user.revokedIssuers} />{' '}
        {status.until !== undefined && <span className="t2">link valid until {dateTime(status.until)}</span>}
      </td>
      <td>
        <div className="admin-actions">
          <button type="button" className="btn small" onClick={() => onOpen({ dialog: 'edit', user })}>
            Edit<span className="sr"> {user.name}</span>
          </button>
          <Menu
            label={`More actions for ${user.name}`}
            button={<Ellipsis size={14} aria-hidden="true" />}
            buttonClass="btn ghost small icon"
            items={items}
          />
        </div>
      </td>
    </tr>
  );
}
