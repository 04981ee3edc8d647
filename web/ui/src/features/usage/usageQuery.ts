import type { Usage, UsageGroup, UsageQuery } from '../../api/activity.ts';
import type { ScopeName } from './ScopeFilters.tsx';
import { pathWith, type UrlFilters } from './useUrlFilters.ts';

export const GROUPINGS = {
  user: 'User',
  dashboard: 'Dashboard',
  report: 'Report',
  notebook: 'Notebook',
  cluster: 'Cluster',
  origin: 'Origin',
  day: 'Day',
};
export type Grouping = keyof typeof GROUPINGS;
export type UsageFilters = UrlFilters<ScopeName | 'by' | 'days' | 'from' | 'to'>;

const DAY_MILLIS = 86_400_000;
const DAYS_MAX = 10_000;

export const groupingOf = ({ by }: UsageFilters): Grouping =>
  by && Object.hasOwn(GROUPINGS, by) ? (by as Grouping) : 'user';

/** Returns the origin whose objects are the groups, or undefined if the groups are not objects. */
export const originOf = (by: Grouping) =>
  by === 'dashboard' || by === 'report' || by === 'notebook' ? by.toUpperCase() : undefined;

/** Converts the page's URL parameters to those of the API, where `days` becomes a first day. */
export function usageQuery(filters: UsageFilters, now: number): UsageQuery {
  const { days, ...rest } = filters;
  const count = Math.min(Math.trunc(Number(days)), DAYS_MAX);
  const from = count >= 1 && new Date(now - (count - 1) * DAY_MILLIS).toISOString().slice(0, 10);
  return { ...(from && { from }), ...rest, by: groupingOf(filters) };
}

/** Returns the activity page with the queries of a group, or with those of all groups. */
export function queriesPath(
  filters: UsageFilters,
  range: Pick<Usage, 'from' | 'to'>,
  group?: UsageGroup,
): string {
  const by = groupingOf(filters);
  const { user, cluster, origin = originOf(by), name } = filters;
  const [first, last] = group && by === 'day' ? [group.key, group.key] : [range.from, range.to];
  // The history lists the queries of a deleted object under the name that it had.
  const selected = (key: string) =>
    originOf(by) ? { name: key.replace(/ \(deleted \w+\)$/, '') } : { [by]: key };
  return pathWith('/activity/queries', {
    user,
    cluster,
    origin,
    name,
    ...(group && by !== 'day' && selected(group.key)),
    from: new Date(first).toISOString(),
    to: new Date(Date.parse(last) + DAY_MILLIS).toISOString(),
  });
}
