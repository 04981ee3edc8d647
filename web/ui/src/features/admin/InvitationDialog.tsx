import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { createInvitation, type NewInvitation, type User } from '../../api/admin.ts';
import { dateTime } from '../../ui/format.ts';
import { SecretField } from '../../ui/SecretField.tsx';
import { Warnings } from '../../ui/Warnings.tsx';
import { useSignInLinkSettings } from '../session/session.ts';
import { Checkbox, Field, FormDialog } from './FormDialog.tsx';
import { counted, DAY_SECONDS, useReload } from './queries.ts';

const LIFETIME_DAYS = [1, 7, 30];
const LOOPBACK = /^(localhost|127\.[\d.]+|\[::1\])$/;

/** Creates a link with which a user signs in once, mails it if possible, and shows it. */
export function InvitationDialog({ user, onClose }: { user: User; onClose: () => void }) {
  const reload = useReload();
  const [days, setDays] = useState(7);
  const [mail, setMail] = useState(true);
  const mailable = useSignInLinkSettings()?.enabled && user.email;
  const invite = useMutation({
    mutationFn: () => createInvitation(user.name, days * DAY_SECONDS, mail),
    onSuccess: () => void reload(),
    gcTime: 0,
  });
  const title = `Sign-in link for ${user.displayName}`;
  if (invite.data) return <LinkDialog title={title} invitation={invite.data} onClose={onClose} />;
  return (
    <FormDialog
      title={title}
      submit={{ label: 'Create link', run: invite.mutate, pending: invite.isPending }}
      error={invite.error}
      onClose={onClose}
    >
      <p className="t2">
        The link works once and gives <b>{user.name}</b> a personal token for signing in.
        {user.invitationExpiresEpochMillis != null && ' It replaces the earlier link.'}
        {user.tokens > 0 && ' Existing tokens stay valid; revoke them if one was lost.'}
      </p>
      <Field label="Link expires after">
        <select className="field tall" value={days} onChange={(event) => setDays(Number(event.target.value))}>
          {LIFETIME_DAYS.map((count) => (
            <option key={count} value={count}>
              {counted(count, 'day')}
            </option>
          ))}
        </select>
      </Field>
      {mailable && (
        <Checkbox checked={mail} onChange={setMail}>
          Email the link to {user.email}
        </Checkbox>
      )}
    </FormDialog>
  );
}

function LinkDialog(props: { title: string; invitation: NewInvitation; onClose: () => void }) {
  const { url, expiresEpochMillis, warnings, mailedTo, mailProblem } = props.invitation;
  // This browser's address is known to work, whereas the server may not know its external one.
  const link = `${window.location.origin}/invite${new URL(url).hash}`;
  const local = LOOPBACK.test(window.location.hostname)
    ? [`${window.location.hostname} is this computer. For a colleague elsewhere, change the link's host.`]
    : [];
  const { origin } = new URL(url);
  const mailed =
    mailedTo && origin !== window.location.origin
      ? [
          `The emailed link starts with ${origin}. If your colleague cannot reach that address, send this link.`,
        ]
      : [];
  return (
    <FormDialog title={props.title} onClose={props.onClose}>
      {mailedTo && (
        <p role="status">
          <span className="tag ok">sent</span> The invitation was emailed to {mailedTo}.
        </p>
      )}
      {mailProblem && (
        <p role="status">
          <span className="tag warn">not sent</span> {mailProblem}
        </p>
      )}
      <p className="t2">
        {mailedTo ? 'You can also pass this link on' : 'Send this link'} privately: anyone who opens it first
        can sign in as the user. It is shown only now, and expires on {dateTime(expiresEpochMillis)}.
      </p>
      <SecretField label="Invitation link" value={link} />
      <Warnings warnings={[...warnings, ...mailed, ...local]} />
    </FormDialog>
  );
}
