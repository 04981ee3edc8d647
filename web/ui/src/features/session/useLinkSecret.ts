import { useSyncExternalStore } from 'react';

function onHashChange(listener: () => void) {
  window.addEventListener('hashchange', listener);
  return () => window.removeEventListener('hashchange', listener);
}

/** Returns the secret of a link, which is the URL's fragment. Browsers never send it to a server. */
export const useLinkSecret = () => useSyncExternalStore(onHashChange, () => window.location.hash.slice(1));
