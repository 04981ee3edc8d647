import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { Link } from 'wouter';
import { acceptInvitation, type NewToken, previewInvitation } from '../../api/admin.ts';
import { signIn } from '../../api/index.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Logo } from '../../ui/Logo.tsx';
import { SecretField } from '../../ui/SecretField.tsx';
import { saveFile } from '../../ui/saveFile.ts';
import { Warnings } from '../../ui/Warnings.tsx';
import { useSignInLinkSettings } from './session.ts';
import { useLinkSecret } from './useLinkSecret.ts';
import { reloadAllTabs } from './viewAs.ts';
import './login.css';

/** The page of an invitation link, whose secret is the URL's fragment. */
export function InvitePage() {
  const secret = useLinkSecret();
  useEffect(() => {
    document.title = 'Invitation · Weir';
  }, []);
  return (
    <main className="login">
      <Invitation key={secret} secret={secret} />
    </main>
  );
}

/** Only the button uses the invitation up, so a link preview or a mail scanner does not. */
function Invitation({ secret }: { secret: string }) {
  const preview = useQuery({
    queryKey: ['invitation', secret],
    queryFn: () => previewInvitation(secret),
    staleTime: Infinity,
    gcTime: 0,
  });
  const accept = useMutation({ mutationFn: () => acceptInvitation(secret) });
  if (accept.data) return <PersonalToken token={accept.data} />;
  const error = accept.error ?? preview.error;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        accept.mutate();
      }}
    >
      <Logo size={28} />
      <h1>Invitation to Weir</h1>
      {preview.isPending && <Loading lines={2} />}
      {preview.data && (
        <>
          <p>
            {preview.data.invitedBy} has invited you as <b>{preview.data.displayName}</b> ({preview.data.user}
            ). The link works once, until {dateTime(preview.data.expiresEpochMillis)}.
          </p>
          <button type="submit" className="btn primary" disabled={accept.isPending}>
            Accept invitation
          </button>
        </>
      )}
      {error && <ErrorNote error={error} />}
      {error && <Link href="/login">Go to the sign-in page</Link>}
    </form>
  );
}

function PersonalToken({ token }: { token: NewToken }) {
  const enter = useMutation({
    mutationFn: () => signIn(token.token),
    // Other tabs may hold the data of the user who was signed in before.
    onSuccess: () => reloadAllTabs('/'),
  });
  const mailed = useSignInLinkSettings()?.enabled;
  const note = `Weir: ${window.location.origin}/login\nUser: ${token.user}\nToken: ${token.token}\n`;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        enter.mutate();
      }}
    >
      <Logo size={28} />
      <h1>Save your sign-in token</h1>
      <p>
        Weir has no passwords. You sign in with this token, so store it in your password manager. It is shown
        only now, and is valid until {dateTime(token.expiresEpochMillis)}.
      </p>
      <Warnings warnings={token.warnings} />
      <SecretField label="Your sign-in token" value={token.token} />
      <button type="button" className="btn" onClick={() => saveFile('weir-token.txt', note, 'text/plain')}>
        Download as a file
      </button>
      <button type="submit" className="btn primary" disabled={enter.isPending}>
        Continue to Weir
      </button>
      <p className="sm mut">
        If you lose the token, an administrator can send you a new link.
        {mailed && ' If Weir has your email address, you can also request a link on the sign-in page.'}
      </p>
      {enter.error && <ErrorNote error={enter.error} />}
    </form>
  );
}
