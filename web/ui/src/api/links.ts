import { call } from './client.ts';
import type { LinkRequest } from './schema.ts';
import type { ChartSpec } from './types.ts';

export type ChartLink = NonNullable<ChartSpec['links']>[number];

/** Returns the dashboards that a mark links to, with its values as their filters. */
export const resolveLinks = (slug: string, chart: string, body: LinkRequest) =>
  call('POST /dashboards/{slug}/charts/{chart}/links', { path: { slug, chart }, body });
