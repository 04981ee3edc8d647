import type { ActivityQuery } from '../../api/activity.ts';
import { SCOPE } from '../usage/ScopeFilters.tsx';
import type { UrlFilters } from '../usage/useUrlFilters.ts';

export const PAGE_ROWS = 100;

/** The URL parameters that select queries. `hours` applies unless `from` or `to` is set. */
export const FILTERS = [...SCOPE, 'q', 'state', 'minMillis', 'hours', 'from', 'to'] as const;
/** `until` is the time at which the user left the first page, so that new queries do not shift the pages. */
export const PARAMETERS = [...FILTERS, 'sort', 'offset', 'until'] as const;
export type ActivityParameter = (typeof PARAMETERS)[number];
export type ActivityFilters = UrlFilters<ActivityParameter>;

export const ALL_HOURS = 'all';
const DEFAULT_HOURS = 24;
const HOUR_MILLIS = 3_600_000;

/** Converts the page's URL parameters to those of the API. */
export function activityQuery(filters: ActivityFilters, now: number): ActivityQuery {
  const { hours, until, offset, minMillis, ...rest } = filters;
  const end = Number(until) || now;
  const relative = !rest.from && !rest.to && hours !== ALL_HOURS;
  const start = Math.max(0, end - (Number(hours) || DEFAULT_HOURS) * HOUR_MILLIS);
  const pinned = until && !(Date.parse(rest.to ?? '') < end);
  return {
    ...rest,
    ...(relative && { from: new Date(start).toISOString() }),
    ...(pinned && { to: new Date(end).toISOString() }),
    ...(minMillis && { minMillis: Number(minMillis) }),
    offset: Number(offset) || 0,
    limit: PAGE_ROWS,
  };
}

/** Converts a timestamp to the value of a `datetime-local` input; empty if it is invalid. */
export function localInput(timestamp: string | undefined): string {
  const time = new Date(timestamp ?? '');
  return Number.isNaN(time.getTime())
    ? ''
    : new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}
