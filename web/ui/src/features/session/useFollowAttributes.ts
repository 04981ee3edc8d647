import { useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { loadSession } from '../../api/index.ts';
import { SESSION_KEY, useSession } from './session.ts';

const EVERY_MILLIS = 30_000;

/** Discards the cached rows of dashboards, which never expire, when the user's attributes change. */
export function useFollowAttributes() {
  const client = useQueryClient();
  const session = useSession().data;
  useEffect(() => {
    if (!session || session.admin) return;
    const timer = setInterval(async () => {
      const current = document.hidden ? null : await loadSession().catch(() => null);
      if (!current || current.attributesDigest === session.attributesDigest) return;
      client.setQueryData(SESSION_KEY, current);
      // Other results load again on their next use. A refetch now could replace an editor's draft.
      await client.invalidateQueries({ refetchType: 'none' });
      await client.resetQueries({ queryKey: ['chart'] });
    }, EVERY_MILLIS);
    return () => clearInterval(timer);
  }, [client, session]);
}
