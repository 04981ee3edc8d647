import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { addGuest, removeGuests } from '../../api/index.ts';
import type { DashboardResponse } from '../../api/types.ts';
import { AttributesEditor } from '../../ui/AttributesEditor.tsx';
import { type AttributeDraft, changedAttributes } from '../../ui/attributes.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime } from '../../ui/format.ts';
import { folderOf } from '../sharing/folders.ts';
import { useCanShare, useRoles } from '../sharing/roles.ts';
import { SharingDialog } from '../sharing/SharingDialog.tsx';

/** Edits who can view or edit a dashboard, and embeds it in other sites. */
export function ShareDialog({ dashboard, onClose }: { dashboard: DashboardResponse; onClose: () => void }) {
  const roles = useRoles();
  const own = useCanShare(dashboard.owner);
  return (
    <SharingDialog
      kind="dashboard"
      folder={folderOf(dashboard.resource)}
      slug={dashboard.slug}
      title={dashboard.resource.spec.title}
      onClose={onClose}
    >
      {own && <EmbedForm dashboard={dashboard} roles={roles} />}
    </SharingDialog>
  );
}

interface EmbedFormProps {
  dashboard: DashboardResponse;
  roles: string[];
}

const LIFETIMES: [number, string][] = [
  [3600, '1 hour'],
  [86_400, '1 day'],
  [30 * 86_400, '30 days'],
  [365 * 86_400, '1 year'],
];

/** Returns the iframe HTML to paste into the embedding site. */
const embedCode = (url: string, title: string) =>
  `<iframe src="${url}" title="${title.replace(/[<>"&]/g, '')}" width="100%" height="800" style="border:0"></iframe>`;

function EmbedForm({ dashboard, roles }: EmbedFormProps) {
  const [role, setRole] = useState('');
  const [sites, setSites] = useState('');
  const [lifetimeSeconds, setLifetime] = useState(86_400);
  const [allowHistory, setAllowHistory] = useState(false);
  const [attributes, setAttributes] = useState<AttributeDraft[]>([]);
  const add = useMutation({
    mutationFn: () =>
      addGuest(dashboard.slug, {
        role: role || (roles[0] ?? ''),
        sites: sites.split(/[\s,]+/).filter(Boolean),
        lifetimeSeconds,
        ...(allowHistory && { allowHistory }),
        ...(attributes.length > 0 && { attributes: changedAttributes([], attributes) }),
      }),
  });
  const revoke = useMutation({
    mutationFn: () => removeGuests(dashboard.slug),
    onSuccess: () => add.reset(),
  });
  if (roles.length === 0) return null;
  const html = add.data && embedCode(add.data.url, dashboard.resource.spec.title);
  return (
    <section aria-label="Embedding">
      <h3>Embed in another site</h3>
      <p className="t2">
        Embeds only this dashboard in an iframe on the sites that you list. All visitors see the rows that the
        selected role can read. A private dashboard must be shared with that role.
      </p>
      <form
        className="save-form"
        onSubmit={(event) => {
          event.preventDefault();
          add.mutate();
        }}
      >
        <label>
          <span className="sm t2">Sites</span>
          <input
            className="field"
            required
            placeholder="https://intranet.example"
            value={sites}
            onChange={(event) => setSites(event.target.value)}
          />
        </label>
        <div className="row">
          <label className="grow">
            <span className="sm t2">Role</span>
            <select
              className="field"
              value={role || roles[0]}
              onChange={(event) => setRole(event.target.value)}
            >
              {roles.map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </label>
          <label className="grow">
            <span className="sm t2">Expires after</span>
            <select
              className="field"
              value={lifetimeSeconds}
              onChange={(event) => setLifetime(Number(event.target.value))}
            >
              {LIFETIMES.map(([seconds, label]) => (
                <option key={seconds} value={seconds}>
                  {label}
                </option>
              ))}
            </select>
          </label>
        </div>
        <AttributesEditor
          drafts={attributes}
          hint="For row filters that read user attributes. Visitors see only rows that you and the dashboard's authors can see."
          onChange={setAttributes}
        />
        <label>
          <span className="row">
            <input type="checkbox" checked={allowHistory} onChange={() => setAllowHistory(!allowHistory)} />
            Allow time travel, which shows deleted rows
          </span>
        </label>
        <div className="row">
          <button type="submit" className="btn" disabled={add.isPending}>
            Embed
          </button>
          <button type="button" className="btn" disabled={revoke.isPending} onClick={() => revoke.mutate()}>
            Revoke all embeds
          </button>
          {revoke.isSuccess && <span role="status">All embeds were revoked.</span>}
        </div>
      </form>
      {add.error && <ErrorNote error={add.error} />}
      {revoke.error && <ErrorNote error={revoke.error} />}
      {add.data && html && (
        <div className="frame-code">
          <code className="mono">{html}</code>
          <CopyButton text={html} label="Copy embed code" />
          <span className="sm mut">expires {dateTime(add.data.expiresEpochMillis)}</span>
        </div>
      )}
    </section>
  );
}
