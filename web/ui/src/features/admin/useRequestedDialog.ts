import { useEffect } from 'react';
import { useSearchParams } from 'wouter';

/** Opens a page's creation dialog when the URL has `?new`, as links from other pages do. */
export function useRequestedDialog(setOpen: (open: { dialog: 'new' }) => void) {
  const [search, setSearch] = useSearchParams();
  const requested = search.has('new');
  useEffect(() => {
    if (!requested) return;
    setOpen({ dialog: 'new' });
    setSearch({}, { replace: true });
  }, [requested, setOpen, setSearch]);
}
