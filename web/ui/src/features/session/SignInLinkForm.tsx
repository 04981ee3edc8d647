import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { requestSignInLink } from '../../api/index.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useSignInLinkSettings } from './session.ts';

/** Requests a sign-in link by email, if the warehouse has a mail server. */
export function SignInLinkForm({ primary }: { primary: boolean }) {
  const settings = useSignInLinkSettings();
  const [email, setEmail] = useState('');
  const request = useMutation({ mutationFn: requestSignInLink });
  if (!settings?.enabled) return null;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        request.mutate(email);
      }}
    >
      <label htmlFor="email">Email address</label>
      <input
        id="email"
        className="field tall"
        type="email"
        autoComplete="email"
        required
        value={email}
        onChange={(event) => setEmail(event.target.value)}
      />
      <button type="submit" className={primary ? 'btn primary' : 'btn'} disabled={request.isPending}>
        Email me a link
      </button>
      {request.isSuccess && (
        <p role="status">
          If {request.variables} belongs to a user without single sign-on, a link is on its way. It works
          once, for {settings.lifetimeMinutes} minutes.
        </p>
      )}
      {request.error && <ErrorNote error={request.error} />}
      <p className="or sm mut">or</p>
    </form>
  );
}
