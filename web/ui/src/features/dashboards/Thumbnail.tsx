import { useEffect, useState } from 'react';
import { thumbnailUrl } from '../../api/index.ts';
import type { DashboardSummary } from '../../api/types.ts';

/** The server renders a thumbnail after the first request for it, so a missing image is retried. */
const RETRY_MILLIS = 3000;
const ATTEMPTS_MAX = 5;

/** The thumbnail of a dashboard, or an empty frame if there is none. */
export function Thumbnail({ dashboard }: { dashboard: DashboardSummary }) {
  const [attempts, setAttempts] = useState(0);
  const [missing, setMissing] = useState(false);
  useEffect(() => {
    if (!missing || attempts >= ATTEMPTS_MAX) return;
    const timer = setTimeout(() => {
      setAttempts(attempts + 1);
      setMissing(false);
    }, RETRY_MILLIS);
    return () => clearTimeout(timer);
  }, [missing, attempts]);
  const version = `${dashboard.updatedEpochMillis}.${attempts}`;
  return (
    <span className="thumbnail">
      {!missing && (
        <img
          src={thumbnailUrl(dashboard.slug, version)}
          alt=""
          loading="lazy"
          onError={() => setMissing(true)}
        />
      )}
    </span>
  );
}
