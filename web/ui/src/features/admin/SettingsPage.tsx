import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link, useSearch } from 'wouter';
import { listTokens, revokeToken, type Token } from '../../api/admin.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime } from '../../ui/format.ts';
import { Plus } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { WarehouseCalendar } from '../calendar/WarehouseCalendar.tsx';
import { useSession } from '../session/session.ts';
import { AdminTable } from './AdminTable.tsx';
import { type Confirmation, ConfirmDialog } from './ConfirmDialog.tsx';
import { NewTokenDialog } from './NewTokenDialog.tsx';
import { RevokedIssuers } from './RevokedIssuers.tsx';

const revocationOf = (token: Token): Confirmation => ({
  title: `Revoke “${token.label || token.id}”?`,
  text: `The token, the tokens created with it and their browser sessions stop working. If you signed in with one of them, you are signed out.${
    token.expiresEpochMillis == null
      ? ' Weir may apply resources with this permanent token: rotate it instead of revoking it here.'
      : ''
  }`,
  verb: 'Revoke',
  ...(token.expiresEpochMillis == null && { typedName: token.user }),
  run: () => revokeToken(token.id),
});

/** The current user's account and tokens, and the warehouse's calendar. With `?user=`, an administrator manages another user's tokens. */
export function SettingsPage() {
  const session = useSession().data;
  const requested = new URLSearchParams(useSearch()).get('user');
  const [creating, setCreating] = useState(false);
  useEffect(() => {
    document.title = 'Settings · Weir';
  }, []);
  if (!session) return <Loading />;
  const user = (session.admin && requested) || session.principal;
  const own = user === session.principal;
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          {!own && <Link href="/admin/users">Users</Link>}
          {!own && <span className="sep">/</span>}
          <h1>{own ? 'Settings' : `Tokens of ${user}`}</h1>
        </div>
        <span className="grow" />
        {!session.viewAs && (
          <button type="button" className="btn primary" onClick={() => setCreating(true)}>
            <Plus size={14} aria-hidden="true" />
            New token
          </button>
        )}
      </header>
      <div className="page-body scroll admin">
        {own && (
          <>
            <h2>Account</h2>
            <dl className="facts">
              <dt>Name</dt>
              <dd>{session.displayName}</dd>
              <dt>User name</dt>
              <dd>{session.principal}</dd>
              <dt>Roles</dt>
              <dd>{[...(session.admin ? ['administrator'] : []), ...session.roles].join(', ') || 'none'}</dd>
            </dl>
            <h2>Calendar</h2>
            <WarehouseCalendar admin={session.admin && !session.viewAs} />
            <h2>Tokens</h2>
          </>
        )}
        <p className="t2">A token signs a user in, in the browser, the CLI, JDBC and the REST API.</p>
        <Tokens user={user} readOnly={Boolean(session.viewAs)} />
      </div>
      {creating && <NewTokenDialog user={user} onClose={() => setCreating(false)} />}
    </>
  );
}

function Tokens({ user, readOnly }: { user: string; readOnly: boolean }) {
  const tokens = useQuery({ queryKey: ['tokens'], queryFn: listTokens, staleTime: 0 });
  const [revoking, setRevoking] = useState<Token | null>(null);
  if (tokens.error) return <ErrorNote error={tokens.error} />;
  if (!tokens.data) return <Loading />;
  const rows = tokens.data.filter((token) => token.user === user);
  if (rows.length === 0) return <p className="mut">No tokens.</p>;
  return (
    <>
      <AdminTable label="Tokens" columns={['Label', 'ID', 'Created', 'Expires']} actions={!readOnly}>
        {rows.map((token) => (
          <tr key={token.id}>
            <td className="wrap">
              {token.label || <span className="t2">no label</span>}{' '}
              <RevokedIssuers names={token.revokedIssuers} />
            </td>
            <td className="mono t2">{token.id}</td>
            <td className="tn">{dateTime(token.createdEpochMillis)}</td>
            <td className="tn">
              {token.expiresEpochMillis == null ? 'never' : dateTime(token.expiresEpochMillis)}{' '}
              {(token.expiresEpochMillis ?? Infinity) <= Date.now() && (
                <span className="tag warn">expired</span>
              )}
            </td>
            {!readOnly && (
              <td className="r">
                <button type="button" className="btn small danger" onClick={() => setRevoking(token)}>
                  Revoke<span className="sr"> {token.label || token.id}</span>
                </button>
              </td>
            )}
          </tr>
        ))}
      </AdminTable>
      {revoking && <ConfirmDialog change={revocationOf(revoking)} onClose={() => setRevoking(null)} />}
    </>
  );
}
