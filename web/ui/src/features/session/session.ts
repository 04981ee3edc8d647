import { useQuery } from '@tanstack/react-query';
import { loadSession, loadSignInLinkSettings } from '../../api/index.ts';

export const SESSION_KEY = ['session'];

/** Loads the session of the current user. */
export const useSession = () =>
  useQuery({ queryKey: SESSION_KEY, queryFn: loadSession, staleTime: Infinity });

/** Returns the session if the page has loaded one, which the page of a guest never does. */
export const useLoadedSession = () =>
  useQuery({ queryKey: SESSION_KEY, queryFn: loadSession, enabled: false }).data;

/** Loads whether the warehouse can mail links. */
export const useSignInLinkSettings = () =>
  useQuery({ queryKey: ['sign-in-links'], queryFn: loadSignInLinkSettings }).data;

/** Extracts the token from a sign-in link's fragment, which browsers never send to a server. */
export const tokenOf = (hash: string): string | null =>
  new URLSearchParams(hash.replace(/^#/, '')).get('token');

/** Returns the redirect target after sign-in. Only paths within this app are accepted. */
export function nextOf(search: string): string {
  const next = new URLSearchParams(search).get('next') ?? '/';
  return /^\/(?![/\\])/.test(next) && !next.startsWith('/login') ? next : '/';
}
