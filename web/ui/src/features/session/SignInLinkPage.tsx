import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { Link } from 'wouter';
import { acceptSignInLink, previewSignInLink } from '../../api/index.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { Logo } from '../../ui/Logo.tsx';
import { useLinkSecret } from './useLinkSecret.ts';
import { reloadAllTabs } from './viewAs.ts';
import './login.css';

/** The page of a mailed sign-in link. */
export function SignInLinkPage() {
  const secret = useLinkSecret();
  useEffect(() => {
    document.title = 'Sign in · Weir';
  }, []);
  return (
    <main className="login">
      <SignInLink key={secret} secret={secret} />
    </main>
  );
}

/** Only the button uses the link up, so a link preview or a mail scanner does not. */
function SignInLink({ secret }: { secret: string }) {
  const preview = useQuery({
    queryKey: ['sign-in-link', secret],
    queryFn: () => previewSignInLink(secret),
    staleTime: Infinity,
    gcTime: 0,
  });
  const accept = useMutation({
    mutationFn: () => acceptSignInLink(secret),
    // Other tabs may hold the data of the user who was signed in before.
    onSuccess: () => reloadAllTabs('/'),
  });
  const error = accept.error ?? preview.error;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        accept.mutate();
      }}
    >
      <Logo size={28} />
      <h1>Sign in to Weir</h1>
      {preview.isPending && <Loading lines={2} />}
      {preview.data && (
        <>
          <p>
            This link signs you in as <b>{preview.data.displayName}</b> ({preview.data.user}).
          </p>
          <button type="submit" className="btn primary" disabled={accept.isPending || accept.isSuccess}>
            Sign in
          </button>
        </>
      )}
      {error && <ErrorNote error={error} />}
      {error && <Link href="/login">Go to the sign-in page</Link>}
    </form>
  );
}
