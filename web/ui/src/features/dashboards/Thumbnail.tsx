import { useEffect, useState } from 'react';
import type { DashboardSummary } from '../../api/types.ts';

/** The server renders a thumbnail after the first request for it, so a missing image is retried. */
const RETRY_MILLIS = 3000;
const TRIES_MAX = 5;

/** The thumbnail of a dashboard, or an empty frame if there is none. */
export function Thumbnail({ dashboard }: { dashboard: DashboardSummary }) {
  const [tries, setTries] = useState(0);
  const [missing, setMissing] = useState(false);
  useEffect(() => {
    if (!missing || tries >= TRIES_MAX) return;
    const timer = setTimeout(() => {
      setTries(tries + 1);
      setMissing(false);
    }, RETRY_MILLIS);
    return () => clearTimeout(timer);
  }, [missing, tries]);
  const version = `${dashboard.updatedEpochMillis}.${tries}`;
  return (
    <span className="thumbnail">
      {!missing && (
        <img
          src={`/api/v1/dashboards/${encodeURIComponent(dashboard.slug)}/thumbnail?of=${version}`}
          alt=""
          loading="lazy"
          onError={() => setMissing(true)}
        />
      )}
    </span>
  );
}
