import { useQuery, useQueryClient } from '@tanstack/react-query';
import { type FormEvent, useCallback, useEffect, useRef, useState } from 'react';
import { useLocation } from 'wouter';
import { WeirError } from '../../api/client.ts';
import { loadOidcStatus, oidcStartUrl, signIn } from '../../api/index.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Logo } from '../../ui/Logo.tsx';
import { SignInLinkForm } from './SignInLinkForm.tsx';
import { nextOf, SESSION_KEY, tokenOf, useSignInLinkSettings } from './session.ts';
import './login.css';

/** Signs in through the identity provider, by email, with the token of a sign-in link, or with a pasted token. */
export function LoginPage() {
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const [token, setToken] = useState('');
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<unknown>(null);
  const mailed = useSignInLinkSettings()?.enabled;
  const started = useRef(false);
  // The server reports a failed sign-in only once, so a refetch would hide it.
  const { data: oidc } = useQuery({
    queryKey: ['oidc'],
    queryFn: loadOidcStatus,
    staleTime: Infinity,
    gcTime: 0,
  });

  const signInWith = useCallback(
    async (secret: string) => {
      setBusy(true);
      setError(null);
      try {
        client.setQueryData(SESSION_KEY, await signIn(secret));
        navigate(nextOf(window.location.search), { replace: true });
      } catch (failure) {
        setError(failure);
        setBusy(false);
      }
    },
    [client, navigate],
  );

  useEffect(() => {
    document.title = 'Sign in · Weir';
    const linked = tokenOf(window.location.hash);
    if (!linked || started.current) return;
    started.current = true;
    // Remove the token from the address bar and the history first.
    window.history.replaceState(null, '', window.location.pathname + window.location.search);
    void signInWith(linked);
  }, [signInWith]);

  const submit = (event: FormEvent) => {
    event.preventDefault();
    const mailedLink = /\/(sign-in|invite)#\S+$/.exec(token.trim())?.[0];
    if (mailedLink) return navigate(mailedLink);
    const secret = tokenOf(token.slice(token.indexOf('#') + 1)) ?? token.trim();
    if (secret) void signInWith(secret);
  };

  return (
    <main className="login">
      <div>
        <Logo size={28} />
        <h1>Sign in to Weir</h1>
        {oidc?.enabled && (
          <a className="btn primary" href={oidcStartUrl(nextOf(window.location.search))}>
            Sign in with single sign-on
          </a>
        )}
        {oidc?.failure && error === null && <ErrorNote error={new WeirError(401, oidc.failure)} />}
        {oidc?.enabled && <p className="or sm mut">or</p>}
      </div>
      <SignInLinkForm primary={!oidc?.enabled} />
      <form onSubmit={submit}>
        <label htmlFor="token">Token or sign-in link</label>
        <input
          id="token"
          className="field tall"
          type="password"
          autoComplete="current-password"
          value={token}
          onChange={(event) => setToken(event.target.value)}
          required
          aria-describedby="token-hint"
        />
        <button className={oidc?.enabled || mailed ? 'btn' : 'btn primary'} type="submit" disabled={busy}>
          {busy ? 'Signing in' : 'Sign in'}
        </button>
        <p id="token-hint" className="sm mut">
          Use the token from your invitation, or ask an administrator for a new link. On the server,{' '}
          <code className="mono">./weir token</code> prints the administrator's token.
        </p>
        {error !== null && <ErrorNote error={error} />}
      </form>
    </main>
  );
}
