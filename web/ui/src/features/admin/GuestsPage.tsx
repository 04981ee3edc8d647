import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'wouter';
import { type GuestEntry, listAllGuests, revokeGuest } from '../../api/admin.ts';
import { describeAttributes } from '../../ui/attributes.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { AdminLayout } from './AdminLayout.tsx';
import { AdminTable } from './AdminTable.tsx';
import { type Confirmation, ConfirmDialog } from './ConfirmDialog.tsx';

/** The number of rows that are rendered. The search covers all listed tokens. */
const SHOWN_MAX = 200;

const revocationOf = (guest: GuestEntry): Confirmation => ({
  title: `Revoke this guest token of ${guest.dashboard}?`,
  text: `The dashboard stops loading in the frames on ${guest.sites.join(', ')} that use this token.`,
  verb: 'Revoke',
  run: () => revokeGuest(guest.dashboard, guest.id),
});

/** Lists and revokes the guest tokens of all embedded dashboards. */
export function GuestsPage() {
  const guests = useQuery({ queryKey: ['admin', 'guests'], queryFn: listAllGuests, staleTime: 0 });
  const [search, setSearch] = useState('');
  const [revoking, setRevoking] = useState<GuestEntry | null>(null);
  const all = guests.data?.tokens ?? [];
  const found = all.filter(({ dashboard, role, createdBy, sites, attributes }) =>
    [dashboard, role, createdBy, ...sites, describeAttributes(attributes)]
      .join(' ')
      .toLowerCase()
      .includes(search.trim().toLowerCase()),
  );
  return (
    <AdminLayout section="guests">
      {guests.error && <ErrorNote error={guests.error} />}
      {guests.isPending && <Loading />}
      {guests.data && all.length === 0 && (
        <p className="mut">No dashboard is embedded. To embed one, open it and choose Share.</p>
      )}
      {all.length > 0 && (
        <input
          className="field admin-search"
          type="search"
          aria-label="Search guest tokens"
          placeholder="Search by dashboard, role, site or user"
          value={search}
          onChange={(event) => setSearch(event.target.value)}
        />
      )}
      {all.length > 0 && found.length === 0 && <p className="mut">No guest token matches the search.</p>}
      {found.length > 0 && (
        <AdminTable
          label="Guest tokens"
          columns={['Dashboard', 'Role', 'Sites', 'Created by', 'Expires', 'Status']}
        >
          {found.slice(0, SHOWN_MAX).map((guest) => (
            <GuestRow key={guest.id} guest={guest} onRevoke={() => setRevoking(guest)} />
          ))}
        </AdminTable>
      )}
      {found.length > SHOWN_MAX && (
        <p className="mut">
          The first {SHOWN_MAX} of {found.length} tokens are shown. Search to find the others.
        </p>
      )}
      {guests.data?.truncated && (
        <p className="admin-note">
          There are more than {all.length} tokens, and the search covers only these. Revoke the others in the
          Share dialog of their dashboards.
        </p>
      )}
      {revoking && <ConfirmDialog change={revocationOf(revoking)} onClose={() => setRevoking(null)} />}
    </AdminLayout>
  );
}

function GuestRow({ guest, onRevoke }: { guest: GuestEntry; onRevoke: () => void }) {
  return (
    <tr>
      <td>
        <Link href={`/d/${encodeURIComponent(guest.dashboard)}`}>{guest.dashboard}</Link>
      </td>
      <td className="wrap">
        {guest.role}
        <div className="sm t2">{describeAttributes(guest.attributes)}</div>
      </td>
      <td className="wrap">{guest.sites.join(', ')}</td>
      <td>{guest.createdBy}</td>
      <td className="tn">{dateTime(guest.expiresEpochMillis)}</td>
      <td>
        <span className={`tag ${guest.active ? 'ok' : 'warn'}`}>
          {guest.active ? 'active' : 'creator or role has no access'}
        </span>
      </td>
      <td className="r">
        <button type="button" className="btn small danger" onClick={onRevoke}>
          Revoke<span className="sr"> the token of {guest.dashboard}</span>
        </button>
      </td>
    </tr>
  );
}
