import { useState } from 'react';
import { setGuestToken } from '../../api/client.ts';
import { DashboardPage } from '../dashboards/DashboardPage.tsx';

/** A dashboard embedded in another site, authenticated by a guest token. */
export function EmbedPage({ slug, token }: { slug: string; token: string }) {
  // Set the token during the first render, before the dashboard page makes any request.
  useState(() => setGuestToken(token));
  return (
    <main id="main" className="embedded">
      <DashboardPage slug={slug} embedded />
    </main>
  );
}
